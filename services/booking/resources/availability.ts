/** Decides which slots can be booked, and gives the reasons for the others. */
import { DateTime } from "luxon";
import { MINUTE_MS } from "#backbone/basics";
import { daysLater } from "#shared/business-time";
import { ATOM_MS, atomsOf, type ClaimDoc } from "../bookings/claims.ts";
import { lastDay, readTime, type TimeField } from "../bookings/period.ts";
import { EndBeforeStartError, RangeTooLongError, TimeInvalidError } from "../errors.ts";
import type { SlotReason } from "../schemas.ts";
import { type Day, daysOf, follows, localDay, type Slot } from "./calendar.ts";
import { type BookableDoc, unitMinutes } from "./resource.ts";

export type Taken = Pick<ClaimDoc, "startsAt" | "endsAt" | "from" | "to">;
export interface SlotView {
  from: string;
  to: string;
  /** Number of further bookings that fit. */
  free: number;
  reason: SlotReason | null;
}
export interface DayView {
  date: string;
  /** Why the day has no slots. */
  closed: { reason: "weekly" | "exception"; note: string | null } | null;
  slots: SlotView[];
}

/** The maximum that the rules permit. */
const MAX_BUFFER_MS = 12 * 60 * MINUTE_MS;
/** The maximum per request. */
export const MAX_DAYS = 31;

/** Milliseconds. */
export interface Range {
  from: number;
  to: number;
}

const IS_DAY = /^\d{4}-\d{2}-\d{2}$/;

/**
 * Default: seven days from today. @throws TimeInvalidError and related errors, EndBeforeStartError, RangeTooLongError
 */
export function rangeOf(
  asked: { from?: string; to?: string },
  timeZone: string,
  now: Date,
): Range {
  const read = (text: string, field: TimeField): number => {
    if (!IS_DAY.test(text)) return readTime(text, timeZone, field).getTime();
    const day = DateTime.fromISO(text, { zone: timeZone }).startOf("day");
    if (!day.isValid) throw new TimeInvalidError(field, text);
    return (field === "from" ? day : daysLater(day, 1)).toMillis();
  };
  const from =
    asked.from === undefined
      ? localDay(now, timeZone).toMillis()
      : read(asked.from, "from");
  const to =
    asked.to === undefined
      ? daysLater(localDay(from, timeZone), 7).toMillis()
      : read(asked.to, "to");
  if (to <= from) throw new EndBeforeStartError();
  if (
    to > DateTime.fromMillis(from, { zone: timeZone }).plus({ days: MAX_DAYS }).toMillis()
  )
    throw new RangeTooLongError(MAX_DAYS);
  return { from, to };
}

/** Extends the range to whole days, and by the buffers, because both influence the slots at its edges. */
export function widened(resource: BookableDoc, { from, to }: Range): Range {
  const { bufferBeforeMinutes, bufferAfterMinutes } = resource;
  const free = Math.max(bufferBeforeMinutes, bufferAfterMinutes);
  const gap = (resource.minSlots * unitMinutes(resource) + free) * MINUTE_MS;
  const { timeZone } = resource;
  return {
    from: localDay(from - gap, timeZone).toMillis(),
    to: daysLater(localDay(to + gap, timeZone), 1).toMillis(),
  };
}

export interface AvailabilityParams extends Range {
  now: Date;
  /** Bookings in the extended range. */
  taken: readonly Taken[];
  /** Whether the caller's quota for the week of this time is used up. */
  isQuotaUsed: (time: number) => boolean;
}

export function availabilityOf(
  resource: BookableDoc,
  asked: AvailabilityParams,
): DayView[] {
  const wide = widened(resource, asked);
  const days = daysOf(resource, wide.from, wide.to);
  const judge = judgeOf(resource, asked, days);
  const slots = days.flatMap((day) =>
    day.slots.map((slot) => ({ slot, ...judge(slot) })),
  );
  markShortGaps(resource, slots);
  const open = new Set(slots.map(({ slot }) => slot.date));
  const inRange = ({ slot }: { slot: Slot }) =>
    slot.end > asked.from && slot.start < asked.to;
  const byDate = Map.groupBy(slots.filter(inRange), ({ slot }) => slot.date);
  const [first, end] = [localDay(asked.from, resource.timeZone).toMillis(), asked.to];
  const shown = days.filter(({ start }) => start >= first && start < end);
  return shown.map((day) => ({
    date: day.date,
    closed: open.has(day.date) ? null : closedOf(day),
    slots: (byDate.get(day.date) ?? []).map(({ slot, free, reason }) => ({
      from: new Date(slot.start).toISOString(),
      to: new Date(slot.end).toISOString(),
      free,
      reason,
    })),
  }));
}

function closedOf({ exception }: Day): DayView["closed"] {
  return exception
    ? { reason: "exception", note: exception.note ?? null }
    : { reason: "weekly", note: null };
}

interface Verdict {
  free: number;
  reason: SlotReason | null;
}

function judgeOf(
  resource: BookableDoc,
  asked: AvailabilityParams,
  days: readonly Day[],
): (slot: Slot) => Verdict {
  const { capacity, noticeMinutes, bufferBeforeMinutes, bufferAfterMinutes, status } =
    resource;
  const { now, taken, isQuotaUsed } = asked;
  const [before, after] = [
    bufferBeforeMinutes * MINUTE_MS,
    bufferAfterMinutes * MINUTE_MS,
  ];
  const wide = widened(resource, asked);
  const blocks = countsOf(
    taken,
    ({ from, to }) => [from.getTime(), to.getTime()],
    wide,
    MAX_BUFFER_MS,
  );
  const bookings = countsOf(
    taken,
    ({ startsAt, endsAt }) => [startsAt.getTime(), endsAt.getTime()],
    wide,
    0,
  );
  const tooSoon = now.getTime() + noticeMinutes * MINUTE_MS;
  const tooFar = daysLater(lastDay(now, resource), 1).toMillis();
  const usedUp = new Map(days.map(({ date, start }) => [date, isQuotaUsed(start)]));
  return (slot) => {
    const free = Math.max(
      0,
      capacity - mostIn(blocks, slot.start - before, slot.end + after),
    );
    const closed = (reason: SlotReason): Verdict => ({ free: 0, reason });
    if (slot.start <= now.getTime()) return closed("past");
    if (status !== "active") return closed("inactive");
    if (slot.start < tooSoon) return closed("too_soon");
    if (slot.start >= tooFar) return closed("too_far_ahead");
    if (free === 0)
      return closed(
        mostIn(bookings, slot.start, slot.end) >= capacity ? "taken" : "buffer",
      );
    return usedUp.get(slot.date) ? closed("quota") : { free, reason: null };
  };
}

interface Counts {
  first: number;
  /** Number of bookings in each period of five minutes, starting with `first`. */
  counts: Int16Array;
}

function countsOf(
  taken: readonly Taken[],
  span: (one: Taken) => [number, number],
  wide: Range,
  margin: number,
): Counts {
  const [first, end] = atomsOf(wide.from - margin, wide.to + margin);
  const counts = new Int16Array(end - first + 1);
  const clamp = (atom: number): number =>
    Math.min(Math.max(atom - first, 0), end - first);
  for (const one of taken) {
    const [start, stop] = atomsOf(...span(one));
    counts[clamp(start)] = (counts[clamp(start)] ?? 0) + 1;
    counts[clamp(stop)] = (counts[clamp(stop)] ?? 0) - 1;
  }
  for (let atom = 1; atom < counts.length; atom++)
    counts[atom] = (counts[atom] ?? 0) + (counts[atom - 1] ?? 0);
  return { first, counts };
}

function mostIn({ first, counts }: Counts, from: number, to: number): number {
  let most = 0;
  for (
    let atom = Math.floor(from / ATOM_MS) - first;
    atom < Math.ceil(to / ATOM_MS) - first;
    atom++
  )
    most = Math.max(most, counts[atom] ?? 0);
  return most;
}

/** Consecutive free slots that are shorter than the minimum length can't be booked. */
function markShortGaps(
  { unit, minSlots }: BookableDoc,
  slots: (Verdict & { slot: Slot })[],
): void {
  let run: typeof slots = [];
  const end = (): void => {
    if (run.length < minSlots)
      for (const one of run) Object.assign(one, { free: 0, reason: "too_short" });
    run = [];
  };
  for (const one of slots) {
    const last = run.at(-1);
    if (one.reason !== null || (last && !follows(unit, last.slot, one.slot))) end();
    if (one.reason === null) run.push(one);
  }
  end();
}
