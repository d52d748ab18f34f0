/** Calculates time that passes only during business hours, in a building's time zone, including daylight saving time. */
import { DateTime } from "luxon";
import Type, { type Static } from "typebox";
import { patterned } from "./fields.ts";

const ClockTime = patterned(
  "^([01][0-9]|2[0-3]):[0-5][0-9]$|^24:00$",
  "must be a time from 00:00 to 24:00, such as 08:00",
  { examples: ["08:00"], description: "HH:MM, up to 24:00." },
);

export const BusinessHoursSchema = Type.Object(
  {
    days: Type.Array(Type.Integer({ minimum: 1, maximum: 7 }), {
      minItems: 1,
      maxItems: 7,
      uniqueItems: true,
      description: "1 is Monday.",
    }),
    from: ClockTime,
    to: ClockTime,
  },
  { additionalProperties: false },
);
export type BusinessHours = Static<typeof BusinessHoursSchema>;

/** Opening hours within one day. */
export interface OpenSpan {
  from: string;
  to: string;
}

export interface Calendar {
  /** IANA name. */
  timeZone: string;
  hours: BusinessHours;
  /** Replaces `hours` if the days differ. Each day has all entries that name it, in order and without overlaps. */
  week?: readonly BusinessHours[] | undefined;
  /** Dates (YYYY-MM-DD) with other hours than their weekday. Empty: closed. */
  special?: Readonly<Record<string, readonly OpenSpan[]>> | undefined;
}

export const DEFAULT_HOURS: BusinessHours = {
  days: [1, 2, 3, 4, 5],
  from: "08:00",
  to: "18:00",
};

/** The opening hours of a date, in order. */
function spansOn(
  date: Date,
  { hours, week = [hours], special = {} }: Calendar,
): readonly OpenSpan[] {
  const weekday = date.getUTCDay() || 7;
  return (
    special[date.toISOString().slice(0, 10)] ??
    week.filter(({ days }) => days.includes(weekday))
  );
}

interface Window {
  start: number;
  end: number;
}

/** Limit for the search. */
const MAX_DAYS = 3_660;

/** Yields opening periods, beginning with the one that contains or follows `from`. */
function* windows(from: Date, calendar: Calendar): Generator<Window> {
  const { year, month, day } = DateTime.fromJSDate(from, { zone: calendar.timeZone });
  for (let index = 0; index < MAX_DAYS; index++) {
    // A date without a time zone.
    const date = new Date(Date.UTC(year, month - 1, day + index));
    for (const span of spansOn(date, calendar)) {
      const { start, end } = windowOn(date, calendar.timeZone, span);
      if (end > from.getTime() && end > start)
        yield { start: Math.max(start, from.getTime()), end };
    }
  }
}

/** Cached, because every ticket of a building needs the same days, and time zone calculations are slow. */
const kept = new Map<string, Window>();
const MOST_KEPT = 10_000;

function windowOn(date: Date, timeZone: string, hours: OpenSpan): Window {
  const key = `${timeZone} ${hours.from} ${hours.to} ${date.getTime()}`;
  const known = kept.get(key);
  if (known) return known;
  const [year, month, number] = [
    date.getUTCFullYear(),
    date.getUTCMonth() + 1,
    date.getUTCDate(),
  ];
  const day = DateTime.fromObject({ year, month, day: number }, { zone: timeZone });
  const window = { start: momentOf(day, hours.from), end: momentOf(day, hours.to) };
  if (kept.size >= MOST_KEPT) kept.clear();
  kept.set(key, window);
  return window;
}

/**
 * The start of the day `days` later. Where daylight saving time skips midnight (Cairo, Santiago), a day starts at one
 * o'clock, and luxon would use that hour for all following days.
 */
export const daysLater = (day: DateTime, days: number): DateTime =>
  day.plus({ days }).startOf("day");

/**
 * Converts `HH:MM` (up to 24:00) of a day to a timestamp. A time skipped by daylight saving time becomes the first one
 * after the gap.
 */
export function momentOf(day: DateTime, time: string): number {
  const [hour = 0, minute = 0] = time.split(":").map(Number);
  return (hour === 24 ? daysLater(day, 1) : day.set({ hour, minute })).toMillis();
}

/** The time at which `ms` of business time have passed since `from`. Returns `from` if `ms` is 0. */
export function addOpenTime(from: Date, ms: number, calendar: Calendar): Date {
  let left = ms;
  if (left <= 0) return from;
  for (const { start, end } of windows(from, calendar)) {
    if (left <= end - start) return new Date(start + left);
    left -= end - start;
  }
  return DateTime.fromJSDate(from).plus({ days: MAX_DAYS }).toJSDate();
}

/** Business time between two timestamps in milliseconds. 0 if the second is not later. */
export function openTimeBetween(from: Date, to: Date, calendar: Calendar): number {
  let sum = 0;
  for (const { start, end } of windows(from, calendar)) {
    if (start >= to.getTime()) break;
    sum += Math.min(end, to.getTime()) - start;
  }
  return sum;
}
