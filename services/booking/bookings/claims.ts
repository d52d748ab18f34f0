/**
 * Prevents double bookings. Time is divided into five-minute intervals, and a resource has `capacity` numbered seats in
 * each interval. A booking reserves (claims) one seat in every interval of its time and buffers. Each reserved seat is
 * stored as the number `interval * 1024 + seat`, and a unique index on resource and number rejects a second booking of
 * the same seat.
 */
import { earlier, later, MINUTE_MS } from "#backbone/basics";
import type { BookableResourceDoc } from "../resources/resource.ts";
import { GRID_MINUTES } from "../schemas.ts";
import type { Span } from "./period.ts";

export const INTERVAL_MS = GRID_MINUTES * MINUTE_MS;
/**
 * A reserved seat in a five-minute interval is stored as one number, `interval * SEATS_PER_INTERVAL + seat`. The factor
 * is larger than any resource's capacity, so these numbers never collide. They stay safe integers for thousands of
 * years.
 */
const SEATS_PER_INTERVAL = 1_024;

export interface ClaimDoc {
  /** The id of the booking, or of the waiting-list entry for which the time is reserved. */
  _id: string;
  resourceId: string;
  /** The start of the booking itself. `startsAt` and `endsAt` exclude the buffers. */
  startsAt: Date;
  endsAt: Date;
  /** The start of the reserved time. `from` and `to` include the buffers before and after the booking. */
  from: Date;
  to: Date;
  /**
   * One number for each reserved five-minute interval: `interval * 1024 + seat`. The seat, counted from 0,
   * distinguishes simultaneous bookings of a resource whose capacity is above 1.
   */
  slots: number[];
}

/**
 * Returns the numbers of the five-minute intervals, counted from 1970, that a time range in milliseconds touches.
 * `first` is inclusive, and `end` is exclusive.
 */
export const toIntervalRange = (
  from: number,
  to: number,
): [first: number, end: number] => [
  Math.floor(from / INTERVAL_MS),
  Math.ceil(to / INTERVAL_MS),
];

/** Extends a booking's time by the resource's buffers, the time that is kept free before and after each booking. */
export const addBuffers = (
  {
    bufferBeforeMinutes,
    bufferAfterMinutes,
  }: Pick<BookableResourceDoc, "bufferBeforeMinutes" | "bufferAfterMinutes">,
  { from, to }: Span,
): Span => ({
  from: earlier(from, bufferBeforeMinutes * MINUTE_MS),
  to: later(to, bufferAfterMinutes * MINUTE_MS),
});

/**
 * Chooses the lowest free seat in each five-minute interval of a time span. A resource with a capacity of 3 has the
 * seats 0, 1 and 2 in every interval.
 * @param takenSlotNumbers the seats of other bookings, each encoded as `interval * SEATS_PER_INTERVAL + seat`
 * @returns the chosen seats in the same encoding, in ascending order, or undefined if any interval is fully booked
 */
export function chooseFreeSeats(
  spanWithBuffers: Span,
  capacity: number,
  takenSlotNumbers: Iterable<number>,
): number[] | undefined {
  const [firstInterval, endInterval] = toIntervalRange(
    spanWithBuffers.from.getTime(),
    spanWithBuffers.to.getTime(),
  );
  const usedSeatsByInterval = new Map<number, Set<number>>();
  for (const slotNumber of takenSlotNumbers) {
    const interval = Math.floor(slotNumber / SEATS_PER_INTERVAL);
    if (interval < firstInterval || interval >= endInterval) continue;
    usedSeatsByInterval.set(
      interval,
      (usedSeatsByInterval.get(interval) ?? new Set()).add(
        slotNumber % SEATS_PER_INTERVAL,
      ),
    );
  }
  const slots: number[] = [];
  for (let interval = firstInterval; interval < endInterval; interval++) {
    const usedSeats = usedSeatsByInterval.get(interval);
    // Count the taken seats instead of looking for a free number below `capacity`. If the capacity was reduced, an
    // older booking may have a seat number above it, and that booking must still count.
    if (usedSeats && usedSeats.size >= capacity) return undefined;
    let seat = 0;
    while (usedSeats?.has(seat)) seat++;
    slots.push(interval * SEATS_PER_INTERVAL + seat);
  }
  return slots;
}

/**
 * Returns a copy of a claim (a booking's reserved time) that is moved to another time, with the same seat numbers.
 * @param shiftMs the shift. It must be a multiple of five minutes, as every difference between time zones is.
 */
export const shiftClaim = (claim: ClaimDoc, shiftMs: number): ClaimDoc => ({
  ...claim,
  startsAt: later(claim.startsAt, shiftMs),
  endsAt: later(claim.endsAt, shiftMs),
  from: later(claim.from, shiftMs),
  to: later(claim.to, shiftMs),
  slots: claim.slots.map((slot) => slot + (shiftMs / INTERVAL_MS) * SEATS_PER_INTERVAL),
});

/**
 * Returns a copy of a claim (a booking's reserved time) that is shortened to end at `endsAt`, plus the same buffer as
 * before. The existing claim is cut instead of reserving the time anew, which could fail if the resource's rules have
 * become stricter.
 */
export function shortenClaim(claim: ClaimDoc, endsAt: Date): ClaimDoc {
  const to = later(endsAt, claim.to.getTime() - claim.endsAt.getTime());
  const [, endInterval] = toIntervalRange(claim.from.getTime(), to.getTime());
  return {
    ...claim,
    endsAt,
    to,
    slots: claim.slots.filter((slot) => slot < endInterval * SEATS_PER_INTERVAL),
  };
}

export const newClaim = (
  id: string,
  resourceId: string,
  span: Span,
  spanWithBuffers: Span,
  slots: number[],
): ClaimDoc => ({
  _id: id,
  resourceId,
  startsAt: span.from,
  endsAt: span.to,
  ...spanWithBuffers,
  slots,
});
