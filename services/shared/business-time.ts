/**
 * Calculates with business time, which passes only during a building's opening hours. The calculations use the
 * building's time zone, and take daylight saving time into account.
 */

import Type, { type Static } from "typebox";
import { DAY_MS } from "#backbone/basics";
import { toLocalDay, toTimestamp } from "./days.ts";
import { patterned } from "./fields.ts";

const ClockTime = patterned(
  "^([01][0-9]|2[0-3]):[0-5][0-9]$|^24:00$",
  "must be a time from 00:00 to 24:00, such as 08:00",
  { examples: ["08:00"], description: "A time of day as HH:MM, from 00:00 to 24:00." },
);

export const BusinessHoursSchema = Type.Object(
  {
    days: Type.Array(Type.Integer({ minimum: 1, maximum: 7 }), {
      minItems: 1,
      maxItems: 7,
      uniqueItems: true,
      description: "The days of the week, from 1 (Monday) to 7 (Sunday).",
    }),
    from: ClockTime,
    to: ClockTime,
  },
  { additionalProperties: false },
);
export type BusinessHours = Static<typeof BusinessHoursSchema>;

/** One period of opening hours within a day, such as from `08:00` to `12:00`. */
export interface OpeningHours {
  from: string;
  to: string;
}

export interface Calendar {
  /** The IANA name of the time zone, such as `Europe/Berlin`. */
  timeZone: string;
  hours: BusinessHours;
  /**
   * Replaces `hours` if the opening hours differ between weekdays. Several entries may list the same weekday, for
   * example for a lunch break. Such entries must be in order and must not overlap.
   */
  week?: readonly BusinessHours[] | undefined;
  /**
   * The opening hours of exceptional dates, such as holidays, by date (YYYY-MM-DD). An empty list means closed all day.
   */
  special?: Readonly<Record<string, readonly OpeningHours[]>> | undefined;
}

export const DEFAULT_HOURS: BusinessHours = {
  days: [1, 2, 3, 4, 5],
  from: "08:00",
  to: "18:00",
};

/** Returns the opening hours of a date, in order. */
function getOpeningHours(
  date: Date,
  { hours, week = [hours], special = {} }: Calendar,
): readonly OpeningHours[] {
  const weekday = date.getUTCDay() || 7;
  return (
    special[date.toISOString().slice(0, 10)] ??
    week.filter(({ days }) => days.includes(weekday))
  );
}

interface OpenPeriod {
  start: number;
  end: number;
}

/** The maximum number of days that are searched for opening hours, which is about ten years. */
const MAX_SEARCH_DAYS = 3_660;

/** Yields the periods in which the building is open, starting at the time `from`. */
function* iterateOpenPeriods(from: Date, calendar: Calendar): Generator<OpenPeriod> {
  const firstDay = Date.parse(toLocalDay(from, calendar.timeZone));
  for (let index = 0; index < MAX_SEARCH_DAYS; index++) {
    // UTC only serves to represent a calendar date here. `toOpenPeriod` applies the building's time zone.
    const date = new Date(firstDay + index * DAY_MS);
    for (const span of getOpeningHours(date, calendar)) {
      const { start, end } = toOpenPeriod(date, calendar.timeZone, span);
      if (end > from.getTime() && end > start)
        yield { start: Math.max(start, from.getTime()), end };
    }
  }
}

/**
 * Caches the opening periods, because all tickets of a building need the same days, and time zone calculations are
 * slow.
 */
const periodCache = new Map<string, OpenPeriod>();
const MAX_CACHED_PERIODS = 10_000;

function toOpenPeriod(date: Date, timeZone: string, hours: OpeningHours): OpenPeriod {
  const key = `${timeZone} ${hours.from} ${hours.to} ${date.getTime()}`;
  const cachedPeriod = periodCache.get(key);
  if (cachedPeriod) return cachedPeriod;
  const day = toLocalDay(date, "UTC");
  const period = {
    start: toTimestamp(day, timeZone, hours.from),
    end: toTimestamp(day, timeZone, hours.to),
  };
  if (periodCache.size >= MAX_CACHED_PERIODS) periodCache.clear();
  periodCache.set(key, period);
  return period;
}

/**
 * Returns the time at which `ms` milliseconds of business time have passed since `from`. For example, with hours from
 * 08:00 to 18:00, two hours after Monday 17:00 is Tuesday 09:00. Returns `from` if `ms` is 0.
 */
export function addBusinessTime(from: Date, ms: number, calendar: Calendar): Date {
  let remainingMs = ms;
  if (remainingMs <= 0) return from;
  for (const { start, end } of iterateOpenPeriods(from, calendar)) {
    if (remainingMs <= end - start) return new Date(start + remainingMs);
    remainingMs -= end - start;
  }
  return new Date(from.getTime() + MAX_SEARCH_DAYS * DAY_MS);
}

/** Returns the business time between `from` and `to` in milliseconds, or 0 if `to` is not later than `from`. */
export function businessTimeBetween(from: Date, to: Date, calendar: Calendar): number {
  let sum = 0;
  for (const { start, end } of iterateOpenPeriods(from, calendar)) {
    if (start >= to.getTime()) break;
    sum += Math.min(end, to.getTime()) - start;
  }
  return sum;
}
