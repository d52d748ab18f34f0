/**
 * Finds bookings that no longer fit after a change of their resource: shorter hours, closed days, or no longer in use.
 */
import type { Names } from "#shared/directory/names";
import type { Affected } from "../errors.ts";
import type { BookingDoc } from "../model.ts";
import { type Day, daysOf } from "./calendar.ts";
import type { BookableDoc } from "./resource.ts";

export const viewAffected =
  (names: Names) =>
  ({ _id: id, userId, unitId, from, to }: BookingDoc): Affected => ({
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

/** If the time was already outside the opening hours, an earlier decision covers it. */
export function isShutOut(
  before: BookableDoc,
  after: BookableDoc,
  { from, to }: Pick<BookingDoc, "from" | "to">,
): boolean {
  if (after.status !== "active") return before.status === "active";
  const [start, end] = [from.getTime(), to.getTime()];
  const slots = daysOf(before, start, end)
    .flatMap((day) => day.slots)
    .filter((slot) => slot.start >= start && slot.end <= end);
  const days = daysOf(after, start, end);
  return slots.some((slot) => !isOpen(days, slot.start, slot.end));
}
