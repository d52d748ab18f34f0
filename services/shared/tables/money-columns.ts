/** A column of money that is not understood may be the one that matters, so the sender is asked instead of guessing. */
import { excerpt } from "#backbone/basics";
import { fold } from "../text/fold.ts";
import { isNothing } from "./cells.ts";
import { type Finding, finding } from "./findings.ts";
import { type Cell, type Line, letterOf } from "./grid.ts";
import type { Header } from "./header.ts";
import { writtenOf } from "./numbers.ts";

export interface MoneyRule {
  /** The columns from which the import takes its amounts. */
  names: readonly string[];
  /** If this column is read, it proves the amounts. */
  provenBy?: string;
  /** The table has many numbers that identify something, so only those with cents or a currency count. */
  needsCents?: boolean;
}

/** Headings of numbers that are no money. */
const OTHER_NUMBERS =
  /(?:^|\P{L})(?:id|no|nr|lfd|pos|number|nummer|номер|floor|etage|stock|og|поверх|area|m2|qm|м2|площа|shares?|mea|частка|year|jahr|рік|zip|postcode|plz|індекс|rooms|zimmer|persons|people|personen|count|quantity|anzahl|menge|кількість|kwh|m3|tel|phone|telefon|handy|mobil|телефон|iban|blz|konto|staircase|aufgang|stiege|під'їзд|kurs|rate|курс|mcc)(?:$|\P{L})|(?:nummer|nr|flache|anteile?|verbrauch|zahlerstand)(?:$|\P{L})|[%‰№#]/u;
const MEASURE = /^(?:%|‰|m2|qm|м2|\/10.*|kwh|m3)$/;
const MAX_UNIT = 4;
/** More digits make an account or a reference. */
const MAX_DIGITS = 13;

/** @returns undefined if it is no amount */
function classify({ text, number, day }: Cell): "zero" | "whole" | "cents" | undefined {
  const written = day ? undefined : writtenOf(number ?? text);
  if (!written) return undefined;
  const { digits, unit } = written;
  const isDate = /^\d\d?\.\d\d?\.\d+$/.test(digits);
  if (isDate || digits.length > MAX_DIGITS || unit.length > MAX_UNIT) return undefined;
  if (MEASURE.test(unit) || /\d/.test(unit) || /^0\d/.test(digits)) return undefined;
  if (!/[1-9]/.test(digits)) return "zero";
  if (
    /\p{L}/u.test(unit) &&
    !/^(?:[a-z]{3}|euro|грн\.?|zł|kč|kr\.?|fr\.?|[sh]|[dc]r)$/.test(unit)
  )
    return undefined;
  return /[.,]\d\d?$/.test(digits) || /\p{Sc}/u.test(unit) ? "cents" : "whole";
}

/** @returns the places of the columns of money that nobody has decided about */
export function findUnreadMoney(
  { places, reasons, cells: headings, mapped }: Header,
  data: readonly Line[],
  { names, provenBy = "", needsCents }: MoneyRule,
): number[] {
  if (places.has(provenBy) || names.some((name) => mapped.has(name))) return [];
  const read = new Set([...places.values()].flat());
  const amounts = names.flatMap((name) => places.get(name) ?? []);
  return [...headings.keys()].filter((at) => {
    if (read.has(at) || reasons.get(at)?.code === "COLUMN_IGNORED") return false;
    const heading = fold(headings[at]?.text.slice(0, 100) ?? "");
    const kinds = data.flatMap(({ cells }) => {
      const cell = cells[at];
      return cell && !isNothing(cell) ? [classify(cell)] : [];
    });
    const counts =
      kinds.includes("cents") ||
      (!needsCents && heading !== "" && kinds.includes("whole"));
    if (!counts || kinds.filter(Boolean).length <= kinds.length / 2) return false;
    const isCopy = amounts.some((other) =>
      data.every(({ cells }) => cells[at]?.text === cells[other]?.text),
    );
    return !isCopy && !OTHER_NUMBERS.test(heading);
  });
}

export function askAboutMoney(
  { cells }: Header,
  unread: readonly number[],
  { names: [name] }: MoneyRule,
): Finding {
  const columns = unread
    .slice(0, 10)
    .map((at) => `${letterOf(at)} (${excerpt(cells[at]?.text ?? "", 40)})`);
  const letter = letterOf(unread[0] ?? 0);
  return finding(
    "COLUMN_UNDECIDED",
    `has amounts that are not understood in ${columns.join(" and ")}; name the column that counts with columns=${name}:${letter}, or leave the others out with columns=ignore:${letter}`,
    { columns: columns.join(", ") },
  );
}
