/**
 * The bookable slots of a day, according to opening hours and exceptions in the building's time zone. Hourly slots are
 * counted from the opening in elapsed time, so days of 23 or 25 hours have fewer or more. Times are milliseconds since
 * the epoch.
 */
import { DateTime } from "luxon";
import { MINUTE_MS } from "#backbone/basics";
import { daysLater, momentOf } from "#shared/business-time";
import type { BookableDoc } from "./bookable.ts";

export type Calendar = Pick<
  BookableDoc,
  "timeZone" | "openingHours" | "exceptions" | "unit" | "slotMinutes" | "halfDayAt"
>;
export interface Window {
  start: number;
  end: number;
}
export interface Slot extends Window {
  /** `YYYY-MM-DD`: the day on which the slot starts, or for half-days and days, the day of the opening. */
  date: string;
}
export interface Day {
  date: string;
  /** Start of the day. */
  start: number;
  windows: Window[];
  slots: Slot[];
  /** The exception for this day. */
  exception: BookableDoc["exceptions"][number] | undefined;
}

export const localDay = (moment: Date | number, timeZone: string): DateTime =>
  DateTime.fromMillis(Number(moment), { zone: timeZone }).startOf("day");

/** Everything that starts on a day. Its last hours may end on the next one. */
export function dayOf(calendar: Calendar, day: DateTime): Day {
  const date = day.toISODate() ?? "";
  const next = daysLater(day, 1);
  const latest = latestEnd(calendar, next);
  const windows = hoursOf(calendar, day)
    .map(({ from, to }) => ({
      start: momentOf(day, from),
      end: isOvernight({ from, to })
        ? Math.min(momentOf(next, to), latest)
        : momentOf(day, to),
    }))
    // Removes hours that daylight saving time skips on this day.
    .filter(({ start, end }) => start < end)
    .sort((a, b) => a.start - b.start);
  const midnight = calendar.unit === "hour" ? next.toMillis() : Number.POSITIVE_INFINITY;
  const nextDate = next.toISODate() ?? "";
  const slots = slotsOf(calendar, day, windows).map((slot) => ({
    ...slot,
    date: slot.start < midnight ? date : nextDate,
  }));
  return {
    date,
    start: day.toMillis(),
    windows,
    slots,
    exception: exceptionOn(calendar, day),
  };
}

/** 22:00 to 02:00 ends on the next day. */
export const isOvernight = ({ from, to }: { from: string; to: string }): boolean =>
  to < from;

const exceptionOn = ({ exceptions }: Calendar, day: DateTime) =>
  exceptions.find(({ date }) => date === day.toISODate());

const hoursOf = (
  calendar: Calendar,
  day: DateTime,
): readonly { from: string; to: string }[] =>
  exceptionOn(calendar, day)?.hours ??
  calendar.openingHours.filter(({ days }) => days.includes(day.weekday));

/** Overnight hours end when those of the next day begin. If the next day has an exception, they end at midnight. */
function latestEnd(calendar: Calendar, next: DateTime): number {
  if (exceptionOn(calendar, next)) return next.toMillis();
  return Math.min(...hoursOf(calendar, next).map(({ from }) => momentOf(next, from)));
}

function slotsOf(
  { unit, slotMinutes, halfDayAt }: Calendar,
  day: DateTime,
  windows: readonly Window[],
): Window[] {
  if (unit === "hour")
    return windows.flatMap((window) => steps(window, slotMinutes * MINUTE_MS));
  if (unit === "day") return whole(windows);
  const split = momentOf(day, halfDayAt);
  const before = windows.map(({ start, end }) => ({ start, end: Math.min(end, split) }));
  const after = windows.map(({ start, end }) => ({ start: Math.max(start, split), end }));
  return [...whole(before), ...whole(after)];
}

function steps({ start, end }: Window, length: number): Window[] {
  const count = Math.floor((end - start) / length);
  return Array.from({ length: count }, (_, index) => ({
    start: start + index * length,
    end: start + (index + 1) * length,
  }));
}

/** From the first opening to the last closing. */
function whole(windows: readonly Window[]): Window[] {
  const open = windows.filter(({ start, end }) => start < end);
  const [first, last] = [open[0], open.at(-1)];
  return first && last ? [{ start: first.start, end: last.end }] : [];
}

/** The days of a period, and the one before, whose hours may continue after midnight. */
export function daysOf(calendar: Calendar, from: number, to: number): Day[] {
  const days: Day[] = [];
  const eve = daysLater(localDay(from, calendar.timeZone), -1);
  for (let day = eve; day.toMillis() < to; day = daysLater(day, 1))
    days.push(dayOf(calendar, day));
  return days;
}

/**
 * Whether a booking can continue from one slot to the next: without a break for hourly slots, otherwise on consecutive
 * days.
 */
export function follows(unit: Calendar["unit"], slot: Slot, next: Slot): boolean {
  if (unit === "hour") return slot.end === next.start;
  return (
    DateTime.fromISO(slot.date).plus({ days: 1 }).toISODate() === next.date ||
    slot.date === next.date
  );
}
