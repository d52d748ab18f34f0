/**
 * Dates (`2026-01-31`) and periods (`2026-01`, `2026-Q1`, `2026`) in a building's calendar, as strings. This file does
 * not access the database.
 */

import { DAY_MS } from "#backbone/basics";
import { addDays, toLocalDay, toTimestamp } from "#shared/days";
import { endOfDay } from "../../documents/basics/days.ts";
import { computeShare } from "../../documents/basics/money.ts";

export type Interval = "month" | "quarter" | "year";

/** A date range; both ends are inclusive. */
export interface Span {
  from: string;
  to: string;
}

export const ALL_TIME: Span = { from: "0001-01-01", to: "9999-12-31" };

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

const MONTHS: Readonly<Record<Interval, number>> = { month: 1, quarter: 3, year: 12 };

/**
 * Returns the first and last day of a period such as `2026-Q1`, or undefined if its format doesn't match the interval.
 */
export function periodToSpan(interval: Interval, period: string): Span | undefined {
  if (!PERIOD_PATTERNS[interval].test(period)) return undefined;
  const [year = 0, number = 1] = period.split(/-Q?/).map(Number);
  const from = new Temporal.PlainDate(
    year,
    (number - 1) * MONTHS[interval] + 1,
    1,
  ).toString();
  return { from, to: dayBefore(getNextPeriodStart(interval, from)) };
}

export function dayToPeriod(interval: Interval, day: string): string {
  const [year = "", month] = day.split("-");
  const quarter = Math.ceil(Number(month) / MONTHS.quarter);
  return { month: `${year}-${month}`, quarter: `${year}-Q${quarter}`, year }[interval];
}

/** Returns the first day of the period after the one that contains `day`. */
export function getNextPeriodStart(interval: Interval, day: string): string {
  const { year, month } = Temporal.PlainDate.from(day);
  const months = Math.ceil(month / MONTHS[interval]) * MONTHS[interval];
  return new Temporal.PlainDate(year, 1, 1).add({ months }).toString();
}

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

export const countDays = ({ from, to }: Span): number =>
  (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;

export const dayAfter = (day: string): string => addDays(day, 1);
export const dayBefore = (day: string): string => addDays(day, -1);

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
  toLocalDay(new Date(time), timeZone);

/** Returns 06:00 on the given day in the given time zone. */
export const toMorning = (day: string, timeZone: string): Date =>
  new Date(toTimestamp(day, timeZone, "06:00"));

/** Returns the time at which a fee is due: the end of day number `day` in the month in which the span begins. */
export const computeDueTime = ({ from }: Span, day: number, timeZone: string): Date =>
  endOfDay(Temporal.PlainDate.from(from).with({ day }), timeZone);
