/** Reads days as people write them: `2026-03-31`, `1.4.21`, `31/03/2026`, `1. April 2021`. */

import { DateTime } from "luxon";
import { lazy } from "../flow/lazy.ts";
import { fold } from "../text/fold.ts";
import type { Read } from "./columns.ts";
import type { DateOrder } from "./conventions.ts";
import { finding } from "./findings.ts";

const MAX_LENGTH = 60;
/** A year of two digits lies at most this far ahead. */
const YEARS_AHEAD = 20;
/** The day counts as it is written, whatever the zone. */
const TIME =
  /[t ]\d\d?:\d\d(?::\d\d(?:[.,]\d{1,9})?)?(?: ?[ap]m)?(?: ?[a-z]{1,4})?(?: ?[+-]\d\d?(?::?\d\d)?)?(?: ?[([]?[a-z][a-z_/]+[)\]]?)?$/;
const YEAR_FIRST = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$|^(\d{4})(\d\d)(\d\d)$/;
const DOTTED = /^(\d\d?)\. ?(\d\d?)\. ?(\d{4}|\d\d)$/;
const SLASHED = /^(\d\d?)[/-](\d\d?)[/-](\d{4}|\d\d)$/;
const DAY_NAME = /^(\d\d?)(?:st|nd|rd|th)?[-. ]{1,2}(\p{L}+)[-., ]{1,2}(\d{4}|\d\d)$/u;
const NAME_DAY = /^(\p{L}+)\.? (\d\d?)(?:st|nd|rd|th)?,? (\d{4})$/u;

const months = lazy(() => {
  const names = new Map([["mrz", 3]]);
  for (const locale of ["en", "en-GB", "de", "de-AT", "uk"])
    for (const month of ["long", "short"] as const) {
      const format = new Intl.DateTimeFormat(locale, {
        day: "numeric",
        month,
        timeZone: "UTC",
      });
      for (let at = 0; at < 12; at++)
        names.set(fold(format.format(Date.UTC(2001, at))).replace(/\P{L}/gu, ""), at + 1);
    }
  return names;
});

const plainOf = (text: string): string =>
  text.length > MAX_LENGTH
    ? ""
    : fold(text)
        .replace(TIME, "")
        .replace(/,$| ?р\.?$/, "");

/** The order that this date proves: `31/03/2026` has the day first. */
export function orderOf(text: string): DateOrder | undefined {
  const [, first, second] = SLASHED.exec(plainOf(text)) ?? [];
  if (Number(first) > 12) return Number(second) > 12 ? undefined : "dmy";
  return Number(second) > 12 ? "mdy" : undefined;
}

/** @param order of dates with slashes; undefined: unknown */
export function readDate(text: string, now: Date, order?: DateOrder): Read<string> {
  const plain = plainOf(text);
  const [, first, second] = SLASHED.exec(plain) ?? [];
  const known = order ?? orderOf(text);
  if (Number(first) !== Number(second) && first && !known)
    return {
      fault: finding(
        "DATE_AMBIGUOUS",
        "must be a date that can be read in one way only, such as 2026-03-31; or send dateOrder=dmy or dateOrder=mdy",
      ),
    };
  const [written = "", month, day] = partsOf(plain, known);
  const latest = now.getUTCFullYear() + YEARS_AHEAD;
  const year = Number(written);
  const parts = {
    year: written.length === 2 ? latest - ((latest - year) % 100) : year,
    month: Number(month),
    day: Number(day),
  };
  const value =
    Object.values(parts).every(Boolean) &&
    DateTime.utc(parts.year, parts.month, parts.day).toISODate();
  return value
    ? { value }
    : {
        fault: finding("DATE_INVALID", "must be a date, such as 2026-03-31 or 31.3.2026"),
      };
}

/** @returns year, month and day */
function partsOf(text: string, order: DateOrder | undefined): (string | undefined)[] {
  const iso = YEAR_FIRST.exec(text);
  if (iso) return iso.slice(1).filter(Boolean);
  const slashed = SLASHED.exec(text);
  const monthFirst = (order === "mdy" && slashed) || NAME_DAY.exec(text);
  const [, a, b, year] =
    monthFirst ?? slashed ?? DOTTED.exec(text) ?? DAY_NAME.exec(text) ?? [];
  const [month = "", day] = monthFirst ? [a, b] : [b, a];
  return [year, /^\d/.test(month) ? month : String(months().get(month)), day];
}
