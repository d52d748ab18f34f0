/**
 * Calculates a resource's bookable slots from its opening hours and exceptions, in the building's time zone. Hourly
 * slots are counted in elapsed time from the opening, so a day on which the clocks change can have fewer or more slots.
 * All times are milliseconds since the epoch.
 */

import { MINUTE_MS } from "#backbone/basics";
import { addDays, toLocalDate, toTimestamp } from "#shared/days";
import type { BookableResourceDoc } from "./bookable.ts";

export type Calendar = Pick<
  BookableResourceDoc,
  "timeZone" | "openingHours" | "exceptions" | "unit" | "slotMinutes" | "halfDayAt"
>;
export interface TimeWindow {
  start: number;
  end: number;
}
export interface Slot extends TimeWindow {
  /**
   * The slot's day as `YYYY-MM-DD`. An hourly slot belongs to the day on which it starts. A half-day or day belongs to
   * the day on which its opening hours begin.
   */
  date: string;
}
export interface Day {
  date: string;
  /** The start of the day in the building's time zone. */
  start: number;
  windows: TimeWindow[];
  slots: Slot[];
  /** The exception that replaces the weekly opening hours on this day, if there is one. */
  exception: BookableResourceDoc["exceptions"][number] | undefined;
}

/** Calculates the opening hours that begin on a day, and their slots. Overnight hours end on the next day. */
export function computeDay(calendar: Calendar, day: Temporal.PlainDate): Day {
  const { timeZone } = calendar;
  const date = day.toString();
  const nextDay = day.add({ days: 1 });
  const overnightLimit = computeOvernightLimit(calendar, nextDay);
  const windows = getOpeningHours(calendar, day)
    .map(({ from, to }) => ({
      start: toTimestamp(day, timeZone, from),
      end: isOvernight({ from, to })
        ? Math.min(toTimestamp(nextDay, timeZone, to), overnightLimit)
        : toTimestamp(day, timeZone, to),
    }))
    // Removes opening hours that are empty because daylight saving time skips them on this day.
    .filter(({ start, end }) => start < end)
    .sort((a, b) => a.start - b.start);
  const midnight =
    calendar.unit === "hour" ? toTimestamp(nextDay, timeZone) : Number.POSITIVE_INFINITY;
  const nextDate = nextDay.toString();
  const slots = computeSlots(calendar, day, windows).map((slot) => ({
    ...slot,
    date: slot.start < midnight ? date : nextDate,
  }));
  return {
    date,
    start: toTimestamp(day, timeZone),
    windows,
    slots,
    exception: findException(calendar, day),
  };
}

/** Returns whether the opening hours end on the next day, as 22:00 to 02:00 does. */
export const isOvernight = ({ from, to }: { from: string; to: string }): boolean =>
  to < from;

const findException = ({ exceptions }: Calendar, day: Temporal.PlainDate) => {
  const isoDate = day.toString();
  return exceptions.find(({ date }) => date === isoDate);
};

const getOpeningHours = (
  calendar: Calendar,
  day: Temporal.PlainDate,
): readonly { from: string; to: string }[] =>
  findException(calendar, day)?.hours ??
  calendar.openingHours.filter(({ days }) => days.includes(day.dayOfWeek));

/**
 * Returns the latest time at which opening hours that run past midnight may end, so that they don't overlap the next
 * day's hours. If the next day has special hours or is closed (an exception), the limit is midnight.
 */
function computeOvernightLimit(calendar: Calendar, nextDay: Temporal.PlainDate): number {
  const { timeZone } = calendar;
  if (findException(calendar, nextDay)) return toTimestamp(nextDay, timeZone);
  return Math.min(
    ...getOpeningHours(calendar, nextDay).map(({ from }) =>
      toTimestamp(nextDay, timeZone, from),
    ),
  );
}

function computeSlots(
  { unit, slotMinutes, halfDayAt, timeZone }: Calendar,
  day: Temporal.PlainDate,
  windows: readonly TimeWindow[],
): TimeWindow[] {
  if (unit === "hour")
    return windows.flatMap((window) => splitIntoSlots(window, slotMinutes * MINUTE_MS));
  if (unit === "day") return mergeWindows(windows);
  const splitTime = toTimestamp(day, timeZone, halfDayAt);
  const firstHalf = windows.map(({ start, end }) => ({
    start,
    end: Math.min(end, splitTime),
  }));
  const secondHalf = windows.map(({ start, end }) => ({
    start: Math.max(start, splitTime),
    end,
  }));
  return [...mergeWindows(firstHalf), ...mergeWindows(secondHalf)];
}

function splitIntoSlots({ start, end }: TimeWindow, slotMs: number): TimeWindow[] {
  const count = Math.floor((end - start) / slotMs);
  return Array.from({ length: count }, (_, index) => ({
    start: start + index * slotMs,
    end: start + (index + 1) * slotMs,
  }));
}

/**
 * Merges sorted opening hours into one window, from the first opening to the last closing. Returns an empty list if
 * there are no hours.
 */
function mergeWindows(windows: readonly TimeWindow[]): TimeWindow[] {
  const nonEmptyWindows = windows.filter(({ start, end }) => start < end);
  const [first, last] = [nonEmptyWindows[0], nonEmptyWindows.at(-1)];
  return first && last ? [{ start: first.start, end: last.end }] : [];
}

/**
 * Calculates the opening hours and slots of each day in a period. The day before the period is included, because its
 * hours may continue after midnight.
 */
export function computeDays(calendar: Calendar, from: number, to: number): Day[] {
  const days: Day[] = [];
  const { timeZone } = calendar;
  const previousDay = toLocalDate(from, timeZone).subtract({ days: 1 });
  for (let day = previousDay; toTimestamp(day, timeZone) < to; day = day.add({ days: 1 }))
    days.push(computeDay(calendar, day));
  return days;
}

/**
 * Returns whether one booking can continue from `slot` into `next`. Hourly slots must touch. Half-days and days must be
 * on the same day or on consecutive days.
 */
export function areConsecutive(unit: Calendar["unit"], slot: Slot, next: Slot): boolean {
  if (unit === "hour") return slot.end === next.start;
  return slot.date === next.date || addDays(slot.date, 1) === next.date;
}
