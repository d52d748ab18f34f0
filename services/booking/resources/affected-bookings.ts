/**
 * Finds the bookings that don't fit a changed resource, because it has shorter hours or a closed day, or has become
 * inactive.
 */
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
  const slots = computeDays(before, start, end)
    .flatMap((day) => day.slots)
    .filter((slot) => slot.start >= start && slot.end <= end);
  const days = computeDays(after, start, end);
  return slots.some((slot) => !isOpen(days, slot.start, slot.end));
}

/** Returns whether the resource is inactive, or is closed during a part of the booking. */
export function isClosedDuring(
  resource: BookableResourceDoc,
  { from, to }: Pick<BookingDoc, "from" | "to">,
): boolean {
  const [start, end] = [from.getTime(), to.getTime()];
  const days = computeDays(resource, start, end);
  const slots = days
    .flatMap((day) => day.slots)
    .filter((slot) => slot.start < end && slot.end > start);
  const hasGap = slots.some((slot, index) => {
    const next = slots[index + 1];
    return next && !areConsecutive(resource.unit, slot, next);
  });
  return resource.status !== "active" || !isOpen(days, start, end) || hasGap;
}
