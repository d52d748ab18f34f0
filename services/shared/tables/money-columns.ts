/**
 * Keeps an import from taking its amounts from the wrong column. An amount column is trusted if the user has chosen it,
 * if its heading is exactly the field's name, or if a file with the same headings was imported before. Otherwise the
 * file is searched for further columns whose cells look like money. If there are any, the user must choose the column.
 */
import { excerpt } from "#backbone/basics";
import { isBlankMarker } from "./cells.ts";
import { createFinding, type Finding } from "./findings.ts";
import { type Cell, type Line, toColumnLetter } from "./grid.ts";
import type { Header } from "./header.ts";
import { detectDecimalMark, parseNumberText, toDecimal } from "./numbers.ts";

export interface MoneyRule {
  /** The names of the fields from which the import takes its amounts. */
  names: readonly string[];
  /**
   * The name of a field that lets the import verify the amounts, such as a running balance. If the file has that field,
   * the user never has to choose a column.
   */
  verifiedBy?: string;
  /**
   * Makes a column count as money only if its numbers have cents or a currency sign. Set it for files with many other
   * numbers, such as account numbers.
   */
  needsCents?: boolean;
}

const CURRENCY =
  /^(?:|\p{L}{0,2}\p{Sc}|[a-z]{3}|euro|грн\.?|zł|kč|kr\.?|fr\.?|[sh]|[dc]r)$/u;
/** The maximum length of an amount. A longer number is taken to be an account number or a reference. */
const MAX_DIGITS = 13;
/**
 * A column whose numbers are all at most this large is taken to count something, such as floors, rooms, people or
 * months.
 */
const MAX_SMALL_COUNT = 12;
/**
 * If the file's amounts have cents or a currency sign, a column of much larger whole numbers is taken to hold ids. All
 * its numbers must exceed the largest amount by more than this factor. The factor is above 12, so that a yearly total
 * next to monthly amounts still counts as money.
 */
const MAX_AMOUNT_RATIO = 20;

interface CellNumber {
  magnitude: number;
  /** Whether the number has a currency sign, or one or two decimal places that could be cents. */
  looksLikeMoney: boolean;
}

/** Returns the number in a cell, or undefined if the cell can't be an amount of money. */
function parseCellNumber({ text, number, day }: Cell): CellNumber | undefined {
  const numberText = day ? undefined : parseNumberText(number ?? text);
  if (!numberText) return undefined;
  const { digits, unit } = numberText;
  const value = toDecimal(
    numberText,
    detectDecimalMark(numberText) ?? (digits.includes(",") ? "point" : "comma"),
  );
  if (!value || digits.length > MAX_DIGITS || /^0\d/.test(digits)) return undefined;
  if (!CURRENCY.test(unit) || unit === "kwh") return undefined;
  const looksLikeMoney = /[.,](?:\d\d|[1-9])$/.test(digits) || /\p{Sc}/u.test(unit);
  return { magnitude: Math.abs(Number(value)), looksLikeMoney };
}

/** Returns the non-zero numbers in a column. Returns an empty list unless most of its filled cells could be amounts. */
function listColumnNumbers(data: readonly Line[], columnIndex: number): CellNumber[] {
  const cells = data
    .flatMap(({ cells }) => cells[columnIndex] ?? [])
    .filter((cell) => !isBlankMarker(cell));
  const numbers = cells.flatMap((cell) => parseCellNumber(cell) ?? []);
  return numbers.length > cells.length / 2
    ? numbers.filter(({ magnitude }) => magnitude > 0)
    : [];
}

/**
 * Returns whether a column of whole numbers holds counts or identifiers instead of money, such as floors, row numbers,
 * a year or customer numbers.
 */
function areIdsOrCounts(
  numbers: readonly CellNumber[],
  amounts: readonly CellNumber[],
): boolean {
  const firstValue = numbers[0]?.magnitude ?? 0;
  const increaseBy = (step: number): boolean =>
    numbers.length > 1 &&
    numbers.every(
      ({ magnitude }, rowIndex) => magnitude === firstValue + rowIndex * step,
    );
  const largestAmount = amounts.reduce(
    (max, { magnitude }) => Math.max(max, magnitude),
    0,
  );
  return (
    numbers.every(({ magnitude }) => magnitude <= MAX_SMALL_COUNT) ||
    increaseBy(1) ||
    // A column with the same number in every row counts as an identifier if that number looks like a year, or is more
    // than twice the largest amount. Otherwise it may be money, such as an advance that everybody has paid.
    (increaseBy(0) &&
      ((firstValue > 2000 && firstValue < 2100) || firstValue > 2 * largestAmount)) ||
    (amounts.some(({ looksLikeMoney }) => looksLikeMoney) &&
      numbers.every(({ magnitude }) => magnitude > largestAmount * MAX_AMOUNT_RATIO))
  );
}

/**
 * Returns the indexes of the columns that look like money, but that the import neither reads nor was told to ignore.
 * Returns an empty list if the amount column is certain, for example because the user has chosen it.
 */
export function findUnreadMoneyColumns(
  {
    columnsByField,
    skipReasons,
    cells: headings,
    mappedFields,
    exactlyNamedFields,
    isKnownLayout,
  }: Header,
  data: readonly Line[],
  { names, verifiedBy = "", needsCents }: MoneyRule,
): number[] {
  const isDecided =
    isKnownLayout ||
    names.some((name) => mappedFields.has(name) || exactlyNamedFields.has(name));
  if (isDecided || columnsByField.has(verifiedBy)) return [];
  const readColumns = new Set([...columnsByField.values()].flat());
  const amountColumns = names.flatMap((name) => columnsByField.get(name) ?? []);
  const amounts = amountColumns.flatMap((columnIndex) =>
    listColumnNumbers(data, columnIndex),
  );
  return [...headings.keys()].filter((columnIndex) => {
    if (
      readColumns.has(columnIndex) ||
      skipReasons.get(columnIndex)?.code === "COLUMN_IGNORED"
    )
      return false;
    const numbers = listColumnNumbers(data, columnIndex);
    const holdsAmounts =
      numbers.some(({ looksLikeMoney }) => looksLikeMoney) ||
      (!needsCents &&
        headings[columnIndex] !== undefined &&
        !areIdsOrCounts(numbers, amounts));
    const isCopyOf = (otherColumn: number): boolean =>
      data.every(({ cells }) => cells[columnIndex]?.text === cells[otherColumn]?.text);
    return holdsAmounts && ![...readColumns].some(isCopyOf);
  });
}

export function describeUnreadMoney(
  { cells, columnsByField }: Header,
  unreadColumns: readonly number[],
  { names: [name] }: MoneyRule,
): Finding {
  const columns = unreadColumns
    .slice(0, 10)
    .map(
      (columnIndex) =>
        `${toColumnLetter(columnIndex)} (${excerpt(cells[columnIndex]?.text ?? "", 40)})`,
    );
  const letter = toColumnLetter(unreadColumns[0] ?? 0);
  const [debtColumn] = columnsByField.has("credit")
    ? []
    : (columnsByField.get("debt") ?? []);
  const paidHint =
    debtColumn === undefined
      ? ""
      : `; if it holds what was paid, subtract it with columns=debt:${toColumnLetter(debtColumn)},credit:${letter}`;
  return createFinding(
    "COLUMN_UNDECIDED",
    `has amounts that are not understood in ${columns.join(" and ")}; name the column that counts with columns=${name}:${letter}, or leave the others out with columns=ignore:${letter}${paidHint}`,
    { columns: columns.join(", ") },
  );
}
