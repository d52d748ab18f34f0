/**
 * Calculates which part of its opening hours a resource was booked. Local times are treated as if they were UTC.
 */
import { toLocalTime } from "#shared/days";
import type { BookableResourceDoc } from "./bookable.ts";
import { computeDays, type TimeWindow } from "./calendar.ts";

const toWallClock = (at: Date, timeZone: string): number =>
  at.getTime() + toLocalTime(at, timeZone).offsetNanoseconds / 1e6;

const intersect = (a: TimeWindow, b: TimeWindow): TimeWindow => ({
  start: Math.max(a.start, b.start),
  end: Math.min(a.end, b.end),
});
const getDuration = ({ start, end }: TimeWindow): number => Math.max(0, end - start);

/**
 * Returns the booked part of the resource's opening hours in the period, from 0 to 1. Closed hours within a booking
 * don't count, such as the night in a two-day booking of a desk.
 * @returns undefined if the resource was never open in the period
 */
export function computeUtilisation(
  resource: BookableResourceDoc,
  bookedWindows: readonly TimeWindow[],
  from: Date,
  to: Date,
): number | undefined {
  const { createdAt, timeZone, capacity } = resource;
  const start = toWallClock(createdAt > from ? createdAt : from, timeZone);
  const end = toWallClock(to, timeZone);
  const days = computeDays({ ...resource, timeZone: "utc", unit: "day" }, start, end);
  let [availableMs, bookedMs] = [0, 0];
  for (const window of days.flatMap(({ windows }) => windows)) {
    const openWindow = intersect(window, { start, end });
    availableMs += getDuration(openWindow) * capacity;
    for (const bookedWindow of bookedWindows)
      bookedMs += getDuration(intersect(bookedWindow, openWindow));
  }
  // The result is capped at 1, because the resource may have had a higher capacity than it has today.
  return availableMs > 0 ? Math.min(1, bookedMs / availableMs) : undefined;
}
