/**
 * A column of amounts is chosen by what was said: a mapping, its own name, or an earlier import of the layout. One that
 * only a synonym names is doubted if another column holds amounts too. Only cells decide that, never a heading.
 */
import { excerpt } from "#backbone/basics";
import { isNothing } from "./cells.ts";
import { type Finding, finding } from "./findings.ts";
import { type Cell, type Line, letterOf } from "./grid.ts";
import type { Header } from "./header.ts";
import { decimalOf, markOf, writtenOf } from "./numbers.ts";

export interface MoneyRule {
  /** The columns from which the import takes its amounts. */
  names: readonly string[];
  /** If this column is read, it proves the amounts. */
  provenBy?: string;
  /** The table has many numbers that identify something, so only those with cents or a currency count. */
  needsCents?: boolean;
}

const CURRENCY =
  /^(?:|\p{L}{0,2}\p{Sc}|[a-z]{3}|euro|грн\.?|zł|kč|kr\.?|fr\.?|[sh]|[dc]r)$/u;
/** More digits make an account or a reference. */
const MAX_DIGITS = 13;
/** Floors, rooms, people and months are counted up to here. */
const MAX_COUNT = 12;
/** A year's sum and a month's lie closer together than this factor. */
const FAR = 20;

interface Figure {
  size: number;
  /** It has decimal places as cents do, or a currency. */
  isLikeMoney: boolean;
}

/** @returns undefined if it can't be an amount */
function parseFigure({ text, number, day }: Cell): Figure | undefined {
  const written = day ? undefined : writtenOf(number ?? text);
  if (!written) return undefined;
  const { digits, unit } = written;
  const value = decimalOf(
    written,
    markOf(written) ?? (digits.includes(",") ? "point" : "comma"),
  );
  if (!value || digits.length > MAX_DIGITS || /^0\d/.test(digits)) return undefined;
  if (!CURRENCY.test(unit) || unit === "kwh") return undefined;
  const isLikeMoney = /[.,](?:\d\d|[1-9])$/.test(digits) || /\p{Sc}/u.test(unit);
  return { size: Math.abs(Number(value)), isLikeMoney };
}

/** @returns the figures that are not 0; none if most cells are something else */
function listFigures(data: readonly Line[], at: number): Figure[] {
  const cells = data
    .flatMap(({ cells }) => cells[at] ?? [])
    .filter((one) => !isNothing(one));
  const figures = cells.flatMap((cell) => parseFigure(cell) ?? []);
  return figures.length > cells.length / 2 ? figures.filter(({ size }) => size > 0) : [];
}

/** Whether whole numbers count or name something: a floor, a running number, a year, a customer. */
function areLabels(figures: readonly Figure[], amounts: readonly Figure[]): boolean {
  const first = figures[0]?.size ?? 0;
  const goUpBy = (step: number): boolean =>
    figures.length > 1 && figures.every(({ size }, at) => size === first + at * step);
  const largest = amounts.reduce((most, { size }) => Math.max(most, size), 0);
  return (
    figures.every(({ size }) => size <= MAX_COUNT) ||
    goUpBy(1) ||
    // One number in all rows is a year or an account. Near the amounts, it may be an advance that everybody has paid.
    (goUpBy(0) && ((first > 2000 && first < 2100) || first > 2 * largest)) ||
    (amounts.some(({ isLikeMoney }) => isLikeMoney) &&
      figures.every(({ size }) => size > largest * FAR))
  );
}

/** @returns the places of the columns of money that nobody has decided about */
export function findUnreadMoney(
  { places, reasons, cells: headings, mapped, ownNamed, isKnown }: Header,
  data: readonly Line[],
  { names, provenBy = "", needsCents }: MoneyRule,
): number[] {
  const isSaid = isKnown || names.some((name) => mapped.has(name) || ownNamed.has(name));
  if (isSaid || places.has(provenBy)) return [];
  const read = new Set([...places.values()].flat());
  const chosen = names.flatMap((name) => places.get(name) ?? []);
  const amounts = chosen.flatMap((at) => listFigures(data, at));
  return [...headings.keys()].filter((at) => {
    if (read.has(at) || reasons.get(at)?.code === "COLUMN_IGNORED") return false;
    const figures = listFigures(data, at);
    const holdsAmounts =
      figures.some(({ isLikeMoney }) => isLikeMoney) ||
      (!needsCents && headings[at] !== undefined && !areLabels(figures, amounts));
    const isCopyOf = (other: number): boolean =>
      data.every(({ cells }) => cells[at]?.text === cells[other]?.text);
    return holdsAmounts && ![...read].some(isCopyOf);
  });
}

export function askAboutMoney(
  { cells, places }: Header,
  unread: readonly number[],
  { names: [name] }: MoneyRule,
): Finding {
  const columns = unread
    .slice(0, 10)
    .map((at) => `${letterOf(at)} (${excerpt(cells[at]?.text ?? "", 40)})`);
  const letter = letterOf(unread[0] ?? 0);
  const [debt] = places.has("credit") ? [] : (places.get("debt") ?? []);
  const asPaid =
    debt === undefined
      ? ""
      : `; if it holds what was paid, subtract it with columns=debt:${letterOf(debt)},credit:${letter}`;
  return finding(
    "COLUMN_UNDECIDED",
    `has amounts that are not understood in ${columns.join(" and ")}; name the column that counts with columns=${name}:${letter}, or leave the others out with columns=ignore:${letter}${asPaid}`,
    { columns: columns.join(", ") },
  );
}
