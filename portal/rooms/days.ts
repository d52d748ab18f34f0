/**
 * Helpers for calendar days (`2027-03-01`) and their bookable time slots. Weeks begin on Monday, as they do for the
 * weekly booking limit.
 */
import type { Availability, Booking, Resource } from "../api/api.ts";
import { addDays, firstOfMonth } from "../language/period.ts";

export type Day = Availability["days"][number];
export type Slot = Day["slots"][number];
export type Occupancy = "free" | "partly" | "full" | "none";

export const firstOfWeek = (date: string): string =>
  addDays(date, -((new Date(date).getUTCDay() + 6) % 7));

export const lastOfMonth = (date: string): string => addDays(firstOfMonth(date, 1), -1);

export const listWeek = (date: string): string[] =>
  [0, 1, 2, 3, 4, 5, 6].map((index) => addDays(firstOfWeek(date), index));

/** Returns the weeks from the one that contains `from` to the end of that month. Each week is a list of seven days. */
export function listWeeks(from: string): string[][] {
  const next = addDays(firstOfWeek(from), 7);
  return [listWeek(from), ...(next <= lastOfMonth(from) ? listWeeks(next) : [])];
}

/**
 * Returns the first visible day of each month on the calendar page that contains `date`.
 * In its last two weeks, the current month has too few days to choose from, so it shares a page with the next month.
 * For example, on 25 March 2027 the result for that page is `["2027-03-25", "2027-04-01"]`.
 */
export function listMonths(date: string, today: string): [string, string?] {
  const isNearMonthEnd = listWeeks(today).length <= 2 && date < firstOfMonth(today, 2);
  return isNearMonthEnd ? [today, firstOfMonth(today, 1)] : [firstOfMonth(date)];
}

export const isTaken = ({ reason }: Slot): boolean =>
  reason === "taken" || reason === "buffer";

/**
 * Returns how full a room is on a day. Slots that are blocked only by the user's weekly booking limit count as free,
 * because the list of times explains that limit.
 */
export function computeOccupancy(
  day: Day | undefined,
  { capacity }: Resource,
): Occupancy {
  const slots = day?.slots ?? [];
  const freeSlots = slots.filter(({ reason }) => reason === null);
  const isUsed = slots.some(isTaken) || freeSlots.some(({ free }) => free < capacity);
  const hasFreeSlot =
    freeSlots.length > 0 || slots.some(({ reason }) => reason === "quota");
  if (!hasFreeSlot) return isUsed ? "full" : "none";
  return isUsed ? "partly" : "free";
}

/**
 * Returns the consecutive slots from `start` that a booking or a waiting list entry can cover. Returns an empty list if
 * there are fewer than the room's `minSlots`.
 */
export function listConsecutiveSlots(
  days: readonly Day[],
  start: string,
  room: Resource,
  isExcluded: (slot: Slot) => boolean,
): Slot[] {
  const laterSlots = days
    .flatMap(({ date, slots }) => slots.map((slot) => ({ ...slot, date })))
    .filter(({ from }) => from >= start)
    .slice(0, room.maxSlots);
  const end = laterSlots.findIndex((slot, index) => {
    const { from, date, reason } = slot;
    const previousSlot = laterSlots[index - 1] ?? { to: start, date };
    const isAdjacent =
      room.unit === "hour" || index === 0
        ? previousSlot.to === from
        : date <= addDays(previousSlot.date, 1);
    return (
      !isAdjacent || isExcluded(slot) || ![null, "too_short", "taken"].includes(reason)
    );
  });
  const consecutiveSlots = end === -1 ? laterSlots : laterSlots.slice(0, end);
  return consecutiveSlots.length < room.minSlots ? [] : consecutiveSlots;
}

/**
 * Returns the room with its slot limits set to the booking's length, so that a moved booking keeps that length. If the
 * room's current rules don't allow this length, the room is returned unchanged and the user chooses a new length.
 */
export function restrictToLength(
  room: Resource,
  { from, to }: Booking,
  bookedDays: readonly Day[],
): Resource {
  const slots = bookedDays.flatMap((day) => day.slots);
  const { length } = slots;
  const matchesSlots = slots[0]?.from === from && slots.at(-1)?.to === to;
  const isAllowed = length >= room.minSlots && length <= room.maxSlots;
  return matchesSlots && isAllowed
    ? { ...room, minSlots: length, maxSlots: length }
    : room;
}
