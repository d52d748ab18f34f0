/**
 * Dates (`2026-01-31`) and periods (`2026-01`, `2026-Q1`, `2026`) in a building's calendar, as strings. This file does
 * not access the database.
 */
import { DateTime } from "luxon";
import { DAY_MS } from "#backbone/basics";
import { computeShare } from "../../documents/basics/money.ts";

export type Interval = "month" | "quarter" | "year";

/** A date range; both ends are inclusive. */
export interface Span {
  from: string;
  to: string;
}

const PERIOD_PATTERNS: Readonly<Record<Interval, RegExp>> = {
  month: /^\d{4}-(0[1-9]|1[0-2])$/,
  quarter: /^\d{4}-Q[1-4]$/,
  year: /^\d{4}$/,
};
export const PERIOD_EXAMPLES: Readonly<Record<Interval, string>> = {
  month: "2026-01",
  quarter: "2026-Q1",
  year: "2026",
};

const parseDay = (text: string): DateTime => DateTime.fromISO(text, { zone: "UTC" });
const formatDay = (day: DateTime): string => day.toISODate() ?? "";

/**
 * Returns the first and last day of a period such as `2026-Q1`, or undefined if its format doesn't match the interval.
 */
export function periodToSpan(interval: Interval, period: string): Span | undefined {
  if (!PERIOD_PATTERNS[interval].test(period)) return undefined;
  const quarter = /^(\d{4})-Q(\d)$/.exec(period);
  const firstMonth = quarter
    ? `${quarter[1]}-${String(Number(quarter[2]) * 3 - 2).padStart(2, "0")}`
    : period;
  const from = parseDay(firstMonth);
  return { from: formatDay(from), to: formatDay(from.endOf(interval)) };
}

const PERIOD_FORMATS: Readonly<Record<Interval, string>> = {
  month: "yyyy-MM",
  quarter: "yyyy-'Q'q",
  year: "yyyy",
};
export const dayToPeriod = (interval: Interval, day: string): string =>
  parseDay(day).toFormat(PERIOD_FORMATS[interval]);
/** Returns the first day of the period after the one that contains `day`. */
export const getNextPeriodStart = (interval: Interval, day: string): string =>
  formatDay(
    parseDay(day)
      .startOf(interval)
      .plus({ [interval]: 1 }),
  );

/** Returns the days that two spans have in common, or undefined if there are none. ISO dates can be sorted as strings. */
export function intersect(a: Span, b: Span): Span | undefined {
  const { from } = a.from > b.from ? a : b;
  const { to } = a.to < b.to ? a : b;
  return from > to ? undefined : { from, to };
}

/** Returns the parts of `span` that none of the excluded spans covers, in chronological order. */
export const subtractSpans = (span: Span, excludedSpans: readonly Span[]): Span[] =>
  excludedSpans.reduce(
    (remainingSpans, excluded) =>
      remainingSpans.flatMap((part) =>
        intersect(part, excluded)
          ? [
              ...(part.from < excluded.from
                ? [{ from: part.from, to: dayBefore(excluded.from) }]
                : []),
              ...(part.to > excluded.to
                ? [{ from: dayAfter(excluded.to), to: part.to }]
                : []),
            ]
          : [part],
      ),
    [span],
  );

// Counts the days of a span without using Luxon, which is too slow to call for every invoice of a large building.
export const countDays = ({ from, to }: Span): number =>
  (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;

const shiftDay = (day: string, days: number): string =>
  new Date(Date.parse(day) + days * DAY_MS)
    .toISOString()
    .slice(0, -"T00:00:00.000Z".length);
export const dayAfter = (day: string): string => shiftDay(day, 1);
export const dayBefore = (day: string): string => shiftDay(day, -1);

/**
 * Returns the part of a period's `amount` that falls on `days`. For example, 10 of 31 days of €310 cost €100. The
 * result is the difference of two rounded running totals, so the parts add up exactly, however the period is divided.
 */
export function prorate(amount: number, periodSpan: Span, days: Span): number {
  const amountForFirstDays = (count: number): number =>
    computeShare(amount, count, countDays(periodSpan));
  const lastDayNumber = countDays({ from: periodSpan.from, to: days.to });
  return (
    amountForFirstDays(lastDayNumber) -
    amountForFirstDays(lastDayNumber - countDays(days))
  );
}

/** Returns the date of an ISO timestamp in the given time zone. */
export const timestampToDay = (time: string, timeZone: string): string =>
  formatDay(DateTime.fromISO(time, { zone: "UTC" }).setZone(timeZone));

/** Returns 06:00 on the given day in the given time zone. */
export const toMorning = (day: string, timeZone: string): Date =>
  DateTime.fromISO(day, { zone: timeZone }).set({ hour: 6 }).toJSDate();

/** Returns the time at which a fee is due: the end of day number `day` in the month in which the span begins. */
export const computeDueTime = ({ from }: Span, day: number, timeZone: string): Date =>
  DateTime.fromISO(from, { zone: timeZone }).set({ day }).endOf("day").toJSDate();
