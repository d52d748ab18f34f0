/**
 * How much of its opening hours a resource was booked. Times are what the building's clocks show, read as UTC, because
 * weeks of opening hours take many times as long to calculate in a real time zone.
 */
import { IANAZone } from "luxon";
import { MINUTE_MS } from "#backbone/basics";
import type { BookableDoc } from "./bookable.ts";
import { daysOf, type Window } from "./calendar.ts";

const toWallClock = (at: Date, timeZone: string): number =>
  at.getTime() + IANAZone.create(timeZone).offset(at.getTime()) * MINUTE_MS;

const intersect = (a: Window, b: Window): Window => ({
  start: Math.max(a.start, b.start),
  end: Math.min(a.end, b.end),
});
const measure = ({ start, end }: Window): number => Math.max(0, end - start);

/**
 * Closed hours within a booking don't count, such as the night between two days at a desk.
 * @returns undefined if the resource was never open
 */
export function calculateShare(
  resource: BookableDoc,
  booked: readonly Window[],
  from: Date,
  to: Date,
): number | undefined {
  const { createdAt, timeZone, capacity } = resource;
  const start = toWallClock(createdAt > from ? createdAt : from, timeZone);
  const end = toWallClock(to, timeZone);
  const days = daysOf({ ...resource, timeZone: "utc", unit: "day" }, start, end);
  let [open, used] = [0, 0];
  for (const window of days.flatMap(({ windows }) => windows)) {
    const within = intersect(window, { start, end });
    open += measure(within) * capacity;
    for (const one of booked) used += measure(intersect(one, within));
  }
  // The resource may have had more places than it has today.
  return open > 0 ? Math.min(1, used / open) : undefined;
}
