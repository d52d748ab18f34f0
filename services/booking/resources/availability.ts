/** Calculates which slots of a resource can be booked, and why the other slots can't. */

import { MINUTE_MS } from "#backbone/basics";
import { isValidDay, toLocalDate, toLocalTime, toTimestamp } from "#shared/days";
import { type ClaimDoc, INTERVAL_MS, toIntervalRange } from "../bookings/claims.ts";
import { computeStartLimit, parseTime, type TimeField } from "../bookings/period.ts";
import { EndBeforeStartError, RangeTooLongError, TimeInvalidError } from "../errors.ts";
import type { SlotReason } from "../schemas.ts";
import { areConsecutive, computeDays, type Day, type Slot } from "./calendar.ts";
import { type BookableResourceDoc, getUnitMinutes } from "./resource.ts";

export type Reservation = Pick<ClaimDoc, "startsAt" | "endsAt" | "from" | "to">;
export interface SlotView {
  from: string;
  to: string;
  /** The number of further bookings that fit into the slot. */
  free: number;
  reason: SlotReason | null;
}
export interface DayView {
  date: string;
  /**
   * Why the resource is closed all day: its weekly opening hours, or an exception for this date. Null if the day has
   * slots.
   */
  closed: { reason: "weekly" | "exception"; note: string | null } | null;
  slots: SlotView[];
}

/** The longest buffer that a resource may have before or after a booking. */
const MAX_BUFFER_MS = 12 * 60 * MINUTE_MS;
/** The maximum number of days for which one request can ask. */
export const MAX_RANGE_DAYS = 31;

/** A time range in milliseconds since the epoch. */
export interface Range {
  from: number;
  to: number;
}

const DATE_PATTERN = /^\d{4}-\d{2}-\d{2}$/;

/** Returns the start of the day that is `days` days after the day of `time`. */
const startOfDay = (time: Date | number, timeZone: string, days = 0): number =>
  toTimestamp(toLocalDate(time, timeZone).add({ days }), timeZone);

/**
 * Parses the requested range. By default, it starts today and lasts seven days. If `to` is a date without a time, that
 * whole day is included.
 * @throws TimeInvalidError, TimeInGapError, TimeAmbiguousError, EndBeforeStartError, RangeTooLongError
 */
export function parseRange(
  params: { from?: string; to?: string },
  timeZone: string,
  now: Date,
): Range {
  const parseBoundary = (text: string, field: TimeField): number => {
    if (!DATE_PATTERN.test(text)) return parseTime(text, timeZone, field).getTime();
    if (!isValidDay(text)) throw new TimeInvalidError(field, text);
    return toTimestamp(text, timeZone, field === "from" ? "00:00" : "24:00");
  };
  const from =
    params.from === undefined
      ? startOfDay(now, timeZone)
      : parseBoundary(params.from, "from");
  const to =
    params.to === undefined
      ? startOfDay(from, timeZone, 7)
      : parseBoundary(params.to, "to");
  if (to <= from) throw new EndBeforeStartError();
  if (to > toLocalTime(from, timeZone).add({ days: MAX_RANGE_DAYS }).epochMilliseconds)
    throw new RangeTooLongError(MAX_RANGE_DAYS);
  return { from, to };
}

/**
 * Extends the range on both sides by the resource's minimum booking length and its longer buffer, and then to whole
 * days. Bookings within this margin can affect the slots at the edges of the range.
 */
export function widenRange(resource: BookableResourceDoc, { from, to }: Range): Range {
  const { bufferBeforeMinutes, bufferAfterMinutes } = resource;
  const bufferMinutes = Math.max(bufferBeforeMinutes, bufferAfterMinutes);
  const marginMs =
    (resource.minSlots * getUnitMinutes(resource) + bufferMinutes) * MINUTE_MS;
  const { timeZone } = resource;
  return {
    from: startOfDay(from - marginMs, timeZone),
    to: startOfDay(to + marginMs, timeZone, 1),
  };
}

export interface AvailabilityParams extends Range {
  now: Date;
  /** The reserved times that overlap the range after it has been extended by `widenRange`. */
  reservations: readonly Reservation[];
  /** Returns whether the caller has used up the quota for the week that contains `time`. */
  isQuotaUsed: (time: number) => boolean;
}

export function computeAvailability(
  resource: BookableResourceDoc,
  params: AvailabilityParams,
): DayView[] {
  const wideRange = widenRange(resource, params);
  const days = computeDays(resource, wideRange.from, wideRange.to);
  const evaluateSlot = createSlotEvaluator(resource, params, days);
  const slots = days.flatMap((day) =>
    day.slots.map((slot) => ({ slot, ...evaluateSlot(slot) })),
  );
  markShortGaps(resource, slots);
  const openDates = new Set(slots.map(({ slot }) => slot.date));
  const inRange = ({ slot }: { slot: Slot }) =>
    slot.end > params.from && slot.start < params.to;
  const slotsByDate = Map.groupBy(slots.filter(inRange), ({ slot }) => slot.date);
  const [rangeStart, end] = [startOfDay(params.from, resource.timeZone), params.to];
  const requestedDays = days.filter(({ start }) => start >= rangeStart && start < end);
  return requestedDays.map((day) => ({
    date: day.date,
    closed: openDates.has(day.date) ? null : describeClosure(day),
    slots: (slotsByDate.get(day.date) ?? []).map(({ slot, free, reason }) => ({
      from: new Date(slot.start).toISOString(),
      to: new Date(slot.end).toISOString(),
      free,
      reason,
    })),
  }));
}

function describeClosure({ exception }: Day): DayView["closed"] {
  return exception
    ? { reason: "exception", note: exception.note ?? null }
    : { reason: "weekly", note: null };
}

interface SlotAvailability {
  free: number;
  reason: SlotReason | null;
}

function createSlotEvaluator(
  resource: BookableResourceDoc,
  params: AvailabilityParams,
  days: readonly Day[],
): (slot: Slot) => SlotAvailability {
  const { capacity, noticeMinutes, bufferBeforeMinutes, bufferAfterMinutes, status } =
    resource;
  const { now, reservations, isQuotaUsed } = params;
  const [bufferBeforeMs, bufferAfterMs] = [
    bufferBeforeMinutes * MINUTE_MS,
    bufferAfterMinutes * MINUTE_MS,
  ];
  const wideRange = widenRange(resource, params);
  const blockedCounts = countOccupancy(
    reservations,
    ({ from, to }) => [from.getTime(), to.getTime()],
    wideRange,
    MAX_BUFFER_MS,
  );
  const bookedCounts = countOccupancy(
    reservations,
    ({ startsAt, endsAt }) => [startsAt.getTime(), endsAt.getTime()],
    wideRange,
    0,
  );
  const earliestStart = now.getTime() + noticeMinutes * MINUTE_MS;
  const startLimit = computeStartLimit(now, resource);
  const isQuotaUsedByDate = new Map(
    days.map(({ date, start }) => [date, isQuotaUsed(start)]),
  );
  return (slot) => {
    const free = Math.max(
      0,
      capacity -
        findPeakOccupancy(
          blockedCounts,
          slot.start - bufferBeforeMs,
          slot.end + bufferAfterMs,
        ),
    );
    const unavailable = (reason: SlotReason): SlotAvailability => ({ free: 0, reason });
    if (slot.start <= now.getTime()) return unavailable("past");
    if (status !== "active") return unavailable("inactive");
    if (slot.start < earliestStart) return unavailable("too_soon");
    if (slot.start >= startLimit) return unavailable("too_far_ahead");
    if (free === 0)
      return unavailable(
        findPeakOccupancy(bookedCounts, slot.start, slot.end) >= capacity
          ? "taken"
          : "buffer",
      );
    return isQuotaUsedByDate.get(slot.date)
      ? unavailable("quota")
      : { free, reason: null };
  };
}

interface Occupancy {
  firstInterval: number;
  /**
   * The number of bookings in each five-minute interval. Intervals are numbered from 1970, and index 0 is the interval
   * `firstInterval`.
   */
  counts: Int16Array;
}

function countOccupancy(
  reservations: readonly Reservation[],
  getSpan: (reservation: Reservation) => [number, number],
  wideRange: Range,
  margin: number,
): Occupancy {
  const [firstInterval, end] = toIntervalRange(
    wideRange.from - margin,
    wideRange.to + margin,
  );
  const counts = new Int16Array(end - firstInterval + 1);
  const clamp = (interval: number): number =>
    Math.min(Math.max(interval - firstInterval, 0), end - firstInterval);
  for (const reservation of reservations) {
    const [start, stop] = toIntervalRange(...getSpan(reservation));
    counts[clamp(start)] = (counts[clamp(start)] ?? 0) + 1;
    counts[clamp(stop)] = (counts[clamp(stop)] ?? 0) - 1;
  }
  for (let interval = 1; interval < counts.length; interval++)
    counts[interval] = (counts[interval] ?? 0) + (counts[interval - 1] ?? 0);
  return { firstInterval, counts };
}

function findPeakOccupancy(
  { firstInterval, counts }: Occupancy,
  from: number,
  to: number,
): number {
  let peak = 0;
  for (
    let interval = Math.floor(from / INTERVAL_MS) - firstInterval;
    interval < Math.ceil(to / INTERVAL_MS) - firstInterval;
    interval++
  )
    peak = Math.max(peak, counts[interval] ?? 0);
  return peak;
}

/** Marks free slots as `too_short` if too few of them are consecutive for the resource's minimum booking length. */
function markShortGaps(
  { unit, minSlots }: BookableResourceDoc,
  slots: (SlotAvailability & { slot: Slot })[],
): void {
  let consecutiveFreeSlots: typeof slots = [];
  const finishSequence = (): void => {
    if (consecutiveFreeSlots.length < minSlots)
      for (const entry of consecutiveFreeSlots)
        Object.assign(entry, { free: 0, reason: "too_short" });
    consecutiveFreeSlots = [];
  };
  for (const entry of slots) {
    const last = consecutiveFreeSlots.at(-1);
    if (entry.reason !== null || (last && !areConsecutive(unit, last.slot, entry.slot)))
      finishSequence();
    if (entry.reason === null) consecutiveFreeSlots.push(entry);
  }
  finishSequence();
}
