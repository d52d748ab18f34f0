/** Dates (`2026-01-31`) and periods (`2026-01`, `2026-Q1`, `2026`) in a building's calendar, as strings. Pure. */
import { DateTime } from "luxon";
import { DAY_MS } from "#backbone/basics";
import { shareOf } from "../basics/money.ts";

export type Interval = "month" | "quarter" | "year";

/** A date range; both ends are inclusive. */
export interface Span {
  from: string;
  to: string;
}

const FORMS: Readonly<Record<Interval, RegExp>> = {
  month: /^\d{4}-(0[1-9]|1[0-2])$/,
  quarter: /^\d{4}-Q[1-4]$/,
  year: /^\d{4}$/,
};
export const EXAMPLES: Readonly<Record<Interval, string>> = {
  month: "2026-01",
  quarter: "2026-Q1",
  year: "2026",
};

const dayOf = (text: string): DateTime => DateTime.fromISO(text, { zone: "UTC" });
const isoDay = (day: DateTime): string => day.toISODate() ?? "";

/** @returns undefined if the period's format doesn't match the interval */
export function spanOf(interval: Interval, period: string): Span | undefined {
  if (!FORMS[interval].test(period)) return undefined;
  const quarter = /^(\d{4})-Q(\d)$/.exec(period);
  const first = quarter
    ? `${quarter[1]}-${String(Number(quarter[2]) * 3 - 2).padStart(2, "0")}`
    : period;
  const from = dayOf(first);
  return { from: isoDay(from), to: isoDay(from.endOf(interval)) };
}

const NAMES: Readonly<Record<Interval, string>> = {
  month: "yyyy-MM",
  quarter: "yyyy-'Q'q",
  year: "yyyy",
};
export const periodOf = (interval: Interval, day: string): string =>
  dayOf(day).toFormat(NAMES[interval]);
/** The first day of the next period. */
export const nextBegin = (interval: Interval, day: string): string =>
  isoDay(
    dayOf(day)
      .startOf(interval)
      .plus({ [interval]: 1 }),
  );

/** The intersection of two spans, or undefined if it is empty. ISO dates sort chronologically. */
export function common(one: Span, other: Span): Span | undefined {
  const [, from = one.from] = [one.from, other.from].toSorted();
  const [to = one.to] = [one.to, other.to].toSorted();
  return from > to ? undefined : { from, to };
}

/** The days of a span that none of the others has, in their order. */
export const without = (span: Span, others: readonly Span[]): Span[] =>
  others.reduce(
    (rest, other) =>
      rest.flatMap((one) =>
        common(one, other)
          ? [
              ...(one.from < other.from
                ? [{ from: one.from, to: dayBefore(other.from) }]
                : []),
              ...(one.to > other.to ? [{ from: dayAfter(other.to), to: one.to }] : []),
            ]
          : [one],
      ),
    [span],
  );

// Without Luxon, which is too slow for every invoice of a large building.
export const daysOf = ({ from, to }: Span): number =>
  (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;

const shifted = (day: string, days: number): string =>
  new Date(Date.parse(day) + days * DAY_MS)
    .toISOString()
    .slice(0, -"T00:00:00.000Z".length);
export const dayAfter = (day: string): string => shifted(day, 1);
export const dayBefore = (day: string): string => shifted(day, -1);

/**
 * The part of an amount for `whole` that falls on `days`. It is the difference of two running totals, so the parts add
 * up exactly, however and whenever the days are divided.
 */
export function prorated(amount: number, whole: Span, days: Span): number {
  const upTo = (count: number): number => shareOf(amount, count, daysOf(whole));
  const last = daysOf({ from: whole.from, to: days.to });
  return upTo(last) - upTo(last - daysOf(days));
}

/** The date of a timestamp in the building's time zone. */
export const localDay = (time: string, timeZone: string): string =>
  isoDay(DateTime.fromISO(time, { zone: "UTC" }).setZone(timeZone));

/** 06:00 on that day in the building's time zone. */
export const morningOf = (day: string, timeZone: string): Date =>
  DateTime.fromISO(day, { zone: timeZone }).set({ hour: 6 }).toJSDate();

/** The end of the given day of the period's first month, in the building's time zone. */
export const dueOn = ({ from }: Span, day: number, timeZone: string): Date =>
  DateTime.fromISO(from, { zone: timeZone }).set({ day }).endOf("day").toJSDate();
