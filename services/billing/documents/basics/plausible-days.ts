/**
 * Rejects dates that can only be typing mistakes, such as a date in the year 0226. This file does not access the
 * database.
 */
import { DayImplausibleError } from "./errors.ts";

const MAX_YEARS_BACK = 30;
const MAX_YEARS_AHEAD = 5;
/**
 * The earliest year that is accepted for the start of a fee plan or of a unit's ownership. It lies far back, because
 * somebody may have owned a unit for a lifetime.
 */
const MIN_TERM_YEAR = 1900;
const MAX_TERM_YEAR = 9999;

type YearRange = readonly [first: number, last: number];

/** Returns the range of years that is accepted for the date of a payment or for a due date. */
export const plausibleYears = (now: Date): YearRange => [
  now.getUTCFullYear() - MAX_YEARS_BACK,
  now.getUTCFullYear() + MAX_YEARS_AHEAD,
];

function isInYearRange(day: string, [firstYear, lastYear]: YearRange): boolean {
  const year = Number.parseInt(day, 10);
  return year >= firstYear && year <= lastYear;
}

function checkYear(path: string, day: string, years: YearRange): void {
  if (!isInYearRange(day, years)) throw new DayImplausibleError(path, day, ...years);
}

export const isPlausibleDay = (day: string, now: Date): boolean =>
  isInYearRange(day, plausibleYears(now));

/**
 * Checks that a date is in one of the accepted years around `now`.
 * @param day a date, or a period such as 2026-Q1
 * @throws DayImplausibleError
 */
export const checkPlausibleDay = (path: string, day: string, now: Date): void =>
  checkYear(path, day, plausibleYears(now));

/**
 * Checks the first and last day of a fee plan or of a unit's ownership. The limits are wide, because either may have
 * begun long ago, and people enter a distant last day to mean "until further notice".
 * @throws DayImplausibleError
 */
export function checkPlausibleTerm(
  path: string,
  { from, to }: { from?: string | null; to?: string | null },
  now: Date,
): void {
  const [, lastYear] = plausibleYears(now);
  if (from) checkYear(`${path}/from`, from, [MIN_TERM_YEAR, lastYear]);
  if (to) checkYear(`${path}/to`, to, [MIN_TERM_YEAR, MAX_TERM_YEAR]);
}
