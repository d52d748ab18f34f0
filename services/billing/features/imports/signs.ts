/**
 * Handles spreadsheet columns that say whether an amount is a debt or credit. A recognised column determines the
 * amount's sign. An unrecognised column that looks like one is a question that the import must answer. The functions are pure.
 */
import { excerpt, InvalidInputError } from "#backbone/basics";
import { isBlankMarker } from "#shared/tables/cells";
import type { ColumnDef } from "#shared/tables/columns";
import { createFinding } from "#shared/tables/findings";
import { toColumnIndex } from "#shared/tables/grid";
import type { SignWords } from "#shared/tables/layout";
import { nameKey } from "#shared/text/name-key";
import { MAX_SIGN_WORD } from "./schemas.ts";
import type { BuildingInfo, OpenedSheet, Sheet } from "./unit-sheet.ts";

const DEBT_WORDS =
  /^(?:\+|s|d|dr|soll|debit|debt|charge|arrears|rückstand|forderung|nachzahlung|belastung|борг|дебет)$/i;
const CREDIT_WORDS =
  /^(?:[-–−]|h|c|cr|haben|credit|credit note|refund|guthaben|gutschrift|(?:rück)?erstattung|переплата|повернення|кредит)$/i;

/** Returns 1 if the text means a debt, -1 if it means credit, and 0 for any other text. */
export const parseSign = (text = ""): number =>
  Number(DEBT_WORDS.test(text)) - Number(CREDIT_WORDS.test(text));

export const DIRECTION_COLUMN = {
  type: "text",
  headings: "S/H, Soll/Haben, D/C, Dr/Cr, debit/credit, Vorzeichen",
  keepsDash: true,
} as const satisfies ColumnDef;
export const UNKNOWN_SIDE = createFinding(
  "BALANCE_SIDE_INVALID",
  "must be debt or credit",
);

const isBlank = (text = ""): boolean => text === "" || isBlankMarker({ text });

/**
 * Replaces the user's own word for a debt or for credit with "debt" or "credit". If the user has given a word for only
 * one side, an empty cell means the other side.
 */
function translateSign(
  text: string | undefined,
  { debtWord, creditWord }: SignWords,
): string | undefined {
  const matchesWord = (word = ""): boolean =>
    text === undefined ? isBlank(word) : nameKey(word) === nameKey(text);
  if (matchesWord(debtWord)) return "debt";
  return matchesWord(creditWord) ? "credit" : text;
}

/**
 * Translates the column `direction` with the user's own words for debt and credit. The words come from this request, or
 * else from an earlier import with the same headings. They are added to the layout, so that they are remembered.
 */
export function applySignWords<R extends { values: object }>(
  sheet: OpenedSheet<R>,
  { debtWord, creditWord }: SignWords,
  { layouts = [] }: BuildingInfo,
): OpenedSheet<R> {
  const { rows, table, layout } = sheet;
  const signWords =
    (debtWord ?? creditWord)
      ? { ...(debtWord && { debtWord }), ...(creditWord && { creditWord }) }
      : layouts.find(({ headings }) => headings === layout?.headings)?.signWords;
  const hasColumn = table?.columns.some(({ readAs }) => readAs === "direction");
  if (!signWords || !layout || !hasColumn) return sheet;
  // Some files mark credit rows with a word and put a dash in all other rows. So if any row has the user's word for
  // credit, a dash counts as an empty cell and not as a minus.
  const hasCreditWord = rows.some(({ values }) => {
    const { direction } = values as UnsignedRow["values"];
    return (
      !isBlank(direction) &&
      nameKey(direction ?? "") === nameKey(signWords.creditWord ?? "")
    );
  });
  const translate = ({ direction, ...otherValues }: UnsignedRow["values"]) => ({
    ...otherValues,
    direction: translateSign(
      hasCreditWord && isBlank(direction) ? undefined : direction,
      signWords,
    ),
  });
  return {
    ...sheet,
    rows: rows.map((row) => ({ ...row, values: translate(row.values) })),
    layout: { ...layout, signWords },
  };
}

/**
 * Gives an amount the sign that its direction cell states. Without a direction, the amount keeps its own sign.
 * @returns undefined if the direction is unknown, or if it says "debt" for a negative amount
 */
export function applySign(
  amount: number,
  direction: string | undefined,
): number | undefined {
  if (amount === 0 || direction === undefined) return amount;
  const sign = parseSign(direction);
  return sign === 0 || (amount < 0 && sign > 0) ? undefined : Math.abs(amount) * sign;
}

/**
 * Returns the sign that each cell of a column states: 1 for a debt, -1 for credit, or 0 for none. A short text such as
 * "C" or "-" counts only if every filled cell of the column is a sign. Otherwise "C" could be a staircase, and "-" an
 * empty cell.
 */
function parseColumnSigns(texts: readonly (string | undefined)[]): number[] {
  const filledTexts = texts.filter((text) => text !== undefined);
  const hasOnlySigns =
    filledTexts.every(parseSign) && filledTexts.some((text) => /[+\p{L}]/u.test(text));
  return texts.map((text = "") =>
    hasOnlySigns || text.length > 2 ? parseSign(text) : 0,
  );
}

/**
 * Rejects a sheet without a `direction` column if an unrecognised column contradicts the sign of an amount.
 * @param rows the rows with their parsed amounts
 * @throws InvalidInputError
 */
export function checkSigns(
  { table, lines }: OpenedSheet<unknown>,
  rows: readonly { line: number; amount: number | null }[],
): void {
  if (!table || table.columns.some(({ readAs }) => readAs === "direction")) return;
  const cellsByLine = new Map(lines.map(({ line, cells }) => [line, cells]));
  for (const { column, heading, readAs, code } of table.columns) {
    if (readAs !== null || code === "COLUMN_IGNORED") continue;
    const columnIndex = toColumnIndex(column);
    const signs = parseColumnSigns(
      rows.map(({ line }) => cellsByLine.get(line)?.[columnIndex]?.text),
    );
    const row = rows.find(({ amount }, index) => (amount ?? 0) * (signs[index] ?? 0) < 0);
    if (!row) continue;
    const columns = `${column} (${excerpt(heading, 40)})`;
    const fault = createFinding(
      "SIGNS_UNDECIDED",
      `may have the other sign, as column ${columns} says; send columns=direction:${column} or columns=ignore:${column}`,
      { columns },
    );
    throw new InvalidInputError(`The amount in line ${row.line} ${fault.message}.`, {
      errors: [{ path: `line ${row.line}`, ...fault }],
      table,
    });
  }
}

interface UnsignedRow {
  line: number;
  values: { amount?: number; debt?: number; direction?: string };
}

/**
 * Finds the columns that may mark some amounts as credit with words that the import doesn't recognise. If no amount is
 * negative, an unrecognised column with exactly two distinct values, such as "yes" and "no", is one, unless the user has
 * ignored the column or explained its words.
 */
function findSignQuestions({
  table,
  lines,
  rows,
}: OpenedSheet<UnsignedRow>): Sheet<unknown>["faults"] {
  const getAmount = ({ values }: UnsignedRow): number =>
    values.amount ?? values.debt ?? 0;
  const rowsWithAmount = rows.filter(getAmount);
  const hasColumnReadAs = (name: string) =>
    table?.columns.some(({ readAs }) => readAs === name);
  if (
    !table ||
    hasColumnReadAs("credit") ||
    rowsWithAmount.some((row) => getAmount(row) < 0)
  )
    return [];
  const cellsByLine = new Map(lines.map(({ line, cells }) => [line, cells]));
  return table.columns.flatMap(({ column, heading, readAs, code }) => {
    const isCandidate = hasColumnReadAs("direction")
      ? readAs === "direction"
      : readAs === null && code !== "COLUMN_IGNORED";
    const columnIndex = toColumnIndex(column);
    const texts = rowsWithAmount.map(
      ({ line }) => cellsByLine.get(line)?.[columnIndex]?.text ?? "",
    );
    const textsByKey = Map.groupBy(isCandidate ? texts : [], nameKey);
    const distinctTexts = [...textsByKey.values()].map(([text = ""]) => text);
    // Look for exactly two distinct values. If there are more, try again without empty cells, and then without dashes
    // too.
    const words = [
      distinctTexts,
      distinctTexts.filter(Boolean),
      distinctTexts.filter((text) => !isBlank(text)),
    ].find(({ length }) => length === 2);
    if (!words || words.some(({ length }) => length > MAX_SIGN_WORD)) return [];
    const isUnderstood = (word: string) =>
      parseSign(rowsWithAmount[texts.indexOf(word)]?.values.direction);
    if (words.every(isUnderstood)) return [];
    return {
      path: `line ${table.headerLine}, column ${column}`,
      ...createFinding(
        "SIGNS_POSSIBLE",
        `has only ${words.map((word) => (word ? `"${word}"` : "blanks")).join(" and ")}, and no amount has a minus. If that tells debts from credit, send columns=direction:${column} with debtWord and creditWord; if not, columns=ignore:${column}`,
        { column, heading, words },
      ),
    };
  });
}

/**
 * Rejects a sheet with a column that may say which amounts are credit.
 * @returns the questions about such columns in a dry run, which shows them as warnings
 * @throws InvalidInputError
 */
export function askAboutSigns(
  sheet: OpenedSheet<UnsignedRow>,
  dryRun = false,
): Sheet<unknown>["faults"] {
  const errors = findSignQuestions(sheet);
  if (dryRun || !errors[0]) return errors;
  throw new InvalidInputError(`The table's ${errors[0].path} ${errors[0].message}.`, {
    errors,
    table: sheet.table,
  });
}
