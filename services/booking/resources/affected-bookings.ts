/**
 * Finds the bookings that don't fit a changed resource, because it has shorter hours or a closed day, or has become
 * inactive.
 */
import { isDeepStrictEqual } from "node:util";
import { DAY_MS } from "#backbone/basics";
import type { Names } from "#shared/directory/names";
import type { AffectedBooking } from "../errors.ts";
import type { BookingDoc } from "../model.ts";
import { areConsecutive, computeDays, type Day } from "./calendar.ts";
import type { BookableResourceDoc } from "./resource.ts";

export const viewAffected =
  (names: Names) =>
  ({ _id: id, userId, unitId, from, to }: BookingDoc): AffectedBooking => ({
    id,
    userId,
    userName: names.person(userId),
    unitId,
    unitName: names.place(unitId),
    from: from.toISOString(),
    to: to.toISOString(),
  });

const cachedDays = new WeakMap<BookableResourceDoc, Map<string, Day[]>>();

/**
 * Returns the days around a booking, which may be more than it touches. They are calculated once for all bookings of the
 * same UTC days, because a change of a resource checks thousands of bookings in one turn of the event loop.
 */
function getDaysAround(resource: BookableResourceDoc, start: number, end: number): Day[] {
  const [first, last] = [Math.floor(start / DAY_MS), Math.ceil(end / DAY_MS)];
  return cachedDays
    .getOrInsertComputed(resource, () => new Map())
    .getOrInsertComputed(`${first}/${last}`, () =>
      computeDays(resource, first * DAY_MS, last * DAY_MS),
    );
}

/** Returns whether the change leaves the resource open at the same times, as a new name or price does. */
export const keepsOpeningTimes = (
  before: BookableResourceDoc,
  after: BookableResourceDoc,
): boolean =>
  (["status", "timeZone", "openingHours", "exceptions"] as const).every((field) =>
    isDeepStrictEqual(before[field], after[field]),
  );

const isOpen = (days: readonly Day[], from: number, to: number): boolean =>
  days.some(({ windows }) =>
    windows.some(({ start, end }) => start <= from && from < end),
  ) &&
  days.some(({ windows }) => windows.some(({ start, end }) => start < to && to <= end));

/**
 * Returns whether the change deactivates the resource, or closes it during the booking. Time that was already outside
 * the opening hours is ignored, because a manager has decided about it at an earlier change.
 */
export function isAffectedByChange(
  before: BookableResourceDoc,
  after: BookableResourceDoc,
  { from, to }: Pick<BookingDoc, "from" | "to">,
): boolean {
  if (after.status !== "active") return before.status === "active";
  const [start, end] = [from.getTime(), to.getTime()];
  const slots = getDaysAround(before, start, end)
    .flatMap((day) => day.slots)
    .filter((slot) => slot.start >= start && slot.end <= end);
  const days = getDaysAround(after, start, end);
  return slots.some((slot) => !isOpen(days, slot.start, slot.end));
}

/** Returns whether the resource is inactive, or is closed during a part of the booking. */
export function isClosedDuring(
  resource: BookableResourceDoc,
  { from, to }: Pick<BookingDoc, "from" | "to">,
): boolean {
  const [start, end] = [from.getTime(), to.getTime()];
  const days = getDaysAround(resource, start, end);
  const slots = days
    .flatMap((day) => day.slots)
    .filter((slot) => slot.start < end && slot.end > start);
  const hasGap = slots.some((slot, index) => {
    const next = slots[index + 1];
    return next && !areConsecutive(resource.unit, slot, next);
  });
  return resource.status !== "active" || !isOpen(days, start, end) || hasGap;
}
