/** Parses dates as people write them, such as `2026-03-31`, `1.4.21`, `31/03/2026` or `1. April 2021`. */

import { isValidDay } from "../days.ts";
import { lazy } from "../flow/lazy.ts";
import { fold } from "../text/fold.ts";
import type { CellResult } from "./columns.ts";
import type { DateOrder } from "./conventions.ts";
import { createFinding } from "./findings.ts";

const MAX_LENGTH = 60;
/**
 * A two-digit year is read so that it lies at most this many years in the future. In 2027, `30` is 2030 and `61` is
 * 1961.
 */
const MAX_YEARS_AHEAD = 20;
/**
 * Matches a time and time zone after a date. They are removed, so the date is used as it is written, without converting
 * the zone.
 */
const TRAILING_TIME =
  /[t ]\d\d?:\d\d(?::\d\d(?:[.,]\d{1,9})?)?(?: ?[ap]m)?(?: ?[a-z]{1,4})?(?: ?[+-]\d\d?(?::?\d\d)?)?(?: ?[([]?[a-z][a-z_/]+[)\]]?)?$/;
const YEAR_FIRST = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$|^(\d{4})(\d\d)(\d\d)$/;
const DOTTED_DATE = /^(\d\d?)\. ?(\d\d?)\. ?(\d{4}|\d\d)$/;
const SLASHED_DATE = /^(\d\d?)[/-](\d\d?)[/-](\d{4}|\d\d)$/;
const DAY_THEN_MONTH_NAME =
  /^(\d\d?)(?:st|nd|rd|th)?[-. ]{1,2}(\p{L}+)[-., ]{1,2}(\d{4}|\d\d)$/u;
const MONTH_NAME_THEN_DAY = /^(\p{L}+)\.? (\d\d?)(?:st|nd|rd|th)?,? (\d{4})$/u;

const getMonthNumbers = lazy(() => {
  const names = new Map([["mrz", 3]]);
  for (const locale of ["en", "en-GB", "de", "de-AT", "uk"])
    for (const month of ["long", "short"] as const) {
      const format = new Intl.DateTimeFormat(locale, {
        day: "numeric",
        month,
        timeZone: "UTC",
      });
      for (let monthIndex = 0; monthIndex < 12; monthIndex++)
        names.set(
          fold(format.format(Date.UTC(2001, monthIndex))).replace(/\P{L}/gu, ""),
          monthIndex + 1,
        );
    }
  return names;
});

const normalizeDateText = (text: string): string =>
  text.length > MAX_LENGTH
    ? ""
    : fold(text)
        .replace(TRAILING_TIME, "")
        .replace(/,$| ?р\.?$/, "");

/**
 * Returns the order of day and month if the date allows only one order. For example, `31/03/2026` must have the day
 * first, but `04/05/2026` gives undefined.
 */
export function detectDateOrder(text: string): DateOrder | undefined {
  const [, first, second] = SLASHED_DATE.exec(normalizeDateText(text)) ?? [];
  if (Number(first) > 12) return Number(second) > 12 ? undefined : "dmy";
  return Number(second) > 12 ? "mdy" : undefined;
}

/**
 * Parses a date, and returns it as `YYYY-MM-DD` or returns an error.
 * @param order the order of day and month in dates with slashes, if it is known
 */
export function readDate(text: string, now: Date, order?: DateOrder): CellResult<string> {
  const dateText = normalizeDateText(text);
  const [, first, second] = SLASHED_DATE.exec(dateText) ?? [];
  const resolvedOrder = order ?? detectDateOrder(text);
  if (Number(first) !== Number(second) && first && !resolvedOrder)
    return {
      fault: createFinding(
        "DATE_AMBIGUOUS",
        "must be a date that can be read in one way only, such as 2026-03-31; or send dateOrder=dmy or dateOrder=mdy",
      ),
    };
  const [yearText = "", month, day] = splitDate(dateText, resolvedOrder);
  const latestYear = now.getUTCFullYear() + MAX_YEARS_AHEAD;
  const year = Number(yearText);
  const fullYear =
    yearText.length === 2 ? latestYear - ((latestYear - year) % 100) : year;
  const value = [
    String(fullYear).padStart(4, "0"),
    month?.padStart(2, "0"),
    day?.padStart(2, "0"),
  ].join("-");
  return fullYear && isValidDay(value)
    ? { value }
    : {
        fault: createFinding(
          "DATE_INVALID",
          "must be a date, such as 2026-03-31 or 31.3.2026",
        ),
      };
}

/** Splits a date into its year, month and day, in that order. A month's name is converted to its number. */
function splitDate(text: string, order: DateOrder | undefined): (string | undefined)[] {
  const iso = YEAR_FIRST.exec(text);
  if (iso) return iso.slice(1).filter(Boolean);
  const slashMatch = SLASHED_DATE.exec(text);
  const monthFirst = (order === "mdy" && slashMatch) || MONTH_NAME_THEN_DAY.exec(text);
  const [, a, b, year] =
    monthFirst ??
    slashMatch ??
    DOTTED_DATE.exec(text) ??
    DAY_THEN_MONTH_NAME.exec(text) ??
    [];
  const [month = "", day] = monthFirst ? [a, b] : [b, a];
  return [year, /^\d/.test(month) ? month : String(getMonthNumbers().get(month)), day];
}
