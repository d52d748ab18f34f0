/** Calculates the dates of a series, at the same local time in the building's time zone. */

import type { Static } from "typebox";
import { AppError } from "#backbone/basics";
import { toLocalTime, toTimestamp } from "#shared/days";
import { type BookedSpan, checkSpan, parseTime, type Span } from "../bookings/period.ts";
import { TimeInGapError } from "../errors.ts";
import type { BookableResourceDoc } from "../resources/resource.ts";
import type { SeriesConflictSchema } from "./contract.ts";

export interface Recurrence {
  from: string;
  to: string;
  every: "day" | "week";
  /** The number of days or weeks between two dates. For example, 2 with `every: "week"` means every second week. */
  interval?: number;
  count: number;
}
/** A date of a series that can't be booked, with the reason. */
export type Conflict = Static<typeof SeriesConflictSchema>;
export interface SeriesDate {
  from: string;
  to: string;
}

/**
 * Returns the local start and end of each date of the series. The local time stays the same when daylight saving time
 * begins or ends.
 * @throws TimeInvalidError, TimeInGapError or TimeAmbiguousError if the first date is invalid
 */
export function listSeriesDates(
  { from, to, every, interval = 1, count }: Recurrence,
  timeZone: string,
): SeriesDate[] {
  const start = parseTime(from, timeZone, "from");
  const end = parseTime(to, timeZone, "to");
  const days = interval * (every === "week" ? 7 : 1);
  const formatOccurrence = (time: Date, index: number): string =>
    toLocalTime(time, timeZone)
      .toPlainDateTime()
      .add({ days: index * days })
      .toString({ smallestUnit: "minute" });
  return Array.from({ length: count }, (_, index) => ({
    from: formatOccurrence(start, index),
    to: formatOccurrence(end, index),
  }));
}

export const toConflict = (date: SeriesDate, error: unknown): Conflict => {
  if (!(error instanceof AppError)) throw error;
  return { ...date, code: error.code, detail: error.message };
};

/**
 * Converts one date of a series from local times to a time span. A request can't give a UTC offset for each date, so
 * the clock changes of daylight saving time are resolved by fixed rules. A time that occurs twice means its first
 * occurrence. An end at 02:00 that the clocks skip means 03:00.
 * @throws TimeInGapError if the clocks skip the start
 */
function parseSeriesDate({ from, to }: SeriesDate, timeZone: string): Span {
  const toDate = (text: string): Date => {
    const [day = "", time] = text.split("T");
    return new Date(toTimestamp(day, timeZone, time));
  };
  const start = toDate(from);
  if (!toLocalTime(start, timeZone).toPlainDateTime().equals(from))
    throw new TimeInGapError("from", from, timeZone);
  return { from: start, to: toDate(to) };
}

/**
 * Checks one date of a series against the resource's rules, but not against other bookings. Returns the date's span, or
 * the reason why it can't be booked.
 */
export function checkSeriesDate(
  resource: BookableResourceDoc,
  date: SeriesDate,
  now: Date,
): BookedSpan | Conflict {
  try {
    return checkSpan(resource, parseSeriesDate(date, resource.timeZone), now);
  } catch (error) {
    return toConflict(date, error);
  }
}
