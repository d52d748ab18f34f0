/** Days (`2027-03-01`) and their slots. Weeks begin on Monday, like those of the weekly limit. */
import type { Availability, Booking, Resource } from "../api/api.ts";
import { addDays, firstOfMonth } from "../language/period.ts";
import { wallClock } from "../marketplace/wall-clock.ts";

export type Day = Availability["days"][number];
export type Slot = Day["slots"][number];
export type Occupancy = "free" | "partly" | "full" | "none";

export const findToday = (timeZone: string): string =>
  wallClock(Date.now(), timeZone).slice(0, 10);

export const firstOfWeek = (date: string): string =>
  addDays(date, -((new Date(date).getUTCDay() + 6) % 7));

export const lastOfMonth = (date: string): string => addDays(firstOfMonth(date, 1), -1);

export const listWeek = (date: string): string[] =>
  [0, 1, 2, 3, 4, 5, 6].map((at) => addDays(firstOfWeek(date), at));

/** The weeks from that of a day to the end of its month. */
export function listWeeks(from: string): string[][] {
  const next = addDays(firstOfWeek(from), 7);
  return [listWeek(from), ...(next <= lastOfMonth(from) ? listWeeks(next) : [])];
}

/**
 * The first shown day of each month on the page that has `date`. In its last two weeks, a month has too few days left to
 * choose from, so they stand above the next month.
 */
export function listMonths(date: string, today: string): [string, string?] {
  const isRunningOut = listWeeks(today).length <= 2 && date < firstOfMonth(today, 2);
  return isRunningOut ? [today, firstOfMonth(today, 1)] : [firstOfMonth(date)];
}

export const isTaken = ({ reason }: Slot): boolean =>
  reason === "taken" || reason === "buffer";

/** A day is not full because the viewer's weekly limit is reached. Its times say that. */
export function rateDay(day: Day | undefined, { capacity }: Resource): Occupancy {
  const slots = day?.slots ?? [];
  const open = slots.filter(({ reason }) => reason === null);
  const isUsed = slots.some(isTaken) || open.some(({ free }) => free < capacity);
  const hasRoom = open.length > 0 || slots.some(({ reason }) => reason === "quota");
  if (!hasRoom) return isUsed ? "full" : "none";
  return isUsed ? "partly" : "free";
}

/** The slots that a booking or a place on the waiting list can cover from `start`. None if they are too few. */
export function listRun(
  days: readonly Day[],
  start: string,
  room: Resource,
  isExcluded: (slot: Slot) => boolean,
): Slot[] {
  const later = days
    .flatMap(({ date, slots }) => slots.map((slot) => ({ ...slot, date })))
    .filter(({ from }) => from >= start)
    .slice(0, room.maxSlots);
  const end = later.findIndex((slot, at) => {
    const { from, date, reason } = slot;
    const before = later[at - 1] ?? { to: start, date };
    const follows =
      room.unit === "hour" || at === 0
        ? before.to === from
        : date <= addDays(before.date, 1);
    return !follows || isExcluded(slot) || ![null, "too_short", "taken"].includes(reason);
  });
  const run = end === -1 ? later : later.slice(0, end);
  return run.length < room.minSlots ? [] : run;
}

/** Permits only the booking's length. If the room's rules have changed and no longer offer it, one chooses anew. */
export function fixLength(
  room: Resource,
  { from, to }: Booking,
  covered: readonly Day[],
): Resource {
  const slots = covered.flatMap((day) => day.slots);
  const { length } = slots;
  const isWhole = slots[0]?.from === from && slots.at(-1)?.to === to;
  const isAllowed = length >= room.minSlots && length <= room.maxSlots;
  return isWhole && isAllowed ? { ...room, minSlots: length, maxSlots: length } : room;
}
