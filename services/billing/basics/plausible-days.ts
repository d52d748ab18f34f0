/** Refuses days that can only be slips of the hand, such as the year 0226. Pure. */
import { DayImplausibleError } from "./errors.ts";

const YEARS_BACK = 30;
const YEARS_AHEAD = 5;
/** Somebody may have owned a flat for a lifetime. */
const FIRST_YEAR_OF_TERMS = 1900;
const LAST_YEAR = 9999;

type Years = readonly [first: number, last: number];

/** The years in which money can move or fall due. */
export const plausibleYears = (now: Date): Years => [
  now.getUTCFullYear() - YEARS_BACK,
  now.getUTCFullYear() + YEARS_AHEAD,
];

function isWithin(day: string, [first, last]: Years): boolean {
  const year = Number.parseInt(day, 10);
  return year >= first && year <= last;
}

function check(path: string, day: string, years: Years): void {
  if (!isWithin(day, years)) throw new DayImplausibleError(path, day, ...years);
}

export const isPlausibleDay = (day: string, now: Date): boolean =>
  isWithin(day, plausibleYears(now));

/** @param day or a period, such as 2026-Q1 @throws DayImplausibleError */
export const checkPlausibleDay = (path: string, day: string, now: Date): void =>
  check(path, day, plausibleYears(now));

/** A plan or an ownership may have begun long ago, and a distant end means "until further notice". @throws DayImplausibleError */
export function checkPlausibleTerm(
  path: string,
  { from, to }: { from?: string | null; to?: string | null },
  now: Date,
): void {
  const [, last] = plausibleYears(now);
  if (from) check(`${path}/from`, from, [FIRST_YEAR_OF_TERMS, last]);
  if (to) check(`${path}/to`, to, [FIRST_YEAR_OF_TERMS, LAST_YEAR]);
}
