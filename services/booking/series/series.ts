/** Calculates the dates of a series, at the same local time in the building's time zone. */
import { DateTime } from "luxon";
import type { Static } from "typebox";
import { AppError } from "#backbone/basics";
import { momentOf } from "#shared/business-time";
import { type BookedSpan, checkSpan, readTime, type Span } from "../bookings/period.ts";
import { TimeInGapError } from "../errors.ts";
import type { BookableDoc } from "../resources/resource.ts";
import type { SeriesConflictSchema } from "./contract.ts";

export interface Rhythm {
  from: string;
  to: string;
  every: "day" | "week";
  /** 2: every second week. */
  interval?: number;
  count: number;
}
/** An unavailable date with the reason. */
export type Conflict = Static<typeof SeriesConflictSchema>;
export interface DateOf {
  from: string;
  to: string;
}

/** The local time stays the same when daylight saving time changes. @throws the errors of `readTime` */
export function datesOf(
  { from, to, every, interval = 1, count }: Rhythm,
  timeZone: string,
): DateOf[] {
  const [start, end] = [
    readTime(from, timeZone, "from"),
    readTime(to, timeZone, "to"),
  ].map((time) => DateTime.fromJSDate(time, { zone: timeZone })) as [DateTime, DateTime];
  const days = interval * (every === "week" ? 7 : 1);
  const on = (time: DateTime, index: number): string =>
    `${time
      .startOf("day")
      .plus({ days: index * days })
      .toISODate()}T${time.toFormat("HH:mm")}`;
  return Array.from({ length: count }, (_, index) => ({
    from: on(start, index),
    to: on(end, index),
  }));
}

export const conflictOf = (date: DateOf, error: unknown): Conflict => {
  if (!(error instanceof AppError)) throw error;
  return { ...date, code: error.code, detail: error.message };
};

/**
 * Nobody can add an offset to one date of a series. So a time that occurs twice means the first one, and a skipped end
 * means the moment after the gap, as for opening hours: bookings from 22:00 to 02:00 are possible on these nights too.
 * @throws TimeInGapError if the start is skipped
 */
function spanOf({ from, to }: DateOf, timeZone: string): Span {
  const read = (text: string): DateTime => {
    const [day = "", time = ""] = text.split("T");
    const start = DateTime.fromISO(day, { zone: timeZone }).startOf("day");
    return DateTime.fromMillis(momentOf(start, time), { zone: timeZone });
  };
  const start = read(from);
  if (!from.endsWith(start.toFormat("HH:mm")))
    throw new TimeInGapError("from", from, timeZone);
  return { from: start.toJSDate(), to: read(to).toJSDate() };
}

/** Checks the rules only, not the other bookings. */
export function judge(
  resource: BookableDoc,
  date: DateOf,
  now: Date,
): BookedSpan | Conflict {
  try {
    return checkSpan(resource, spanOf(date, resource.timeZone), now);
  } catch (error) {
    return conflictOf(date, error);
  }
}
