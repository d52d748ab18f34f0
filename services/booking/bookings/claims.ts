/**
 * Prevents double bookings. Time is divided into steps of five minutes, and a resource has `capacity` places in each
 * step. A booking claims one place in every step of its time and buffers. Each claim is stored as the number `step *
 * 1024 + place`, and a unique index on resource and number rejects a second booking of the same place.
 */
import { earlier, later, MINUTE_MS } from "#backbone/basics";
import type { BookableDoc } from "../resources/resource.ts";
import { GRID_MINUTES } from "../schemas.ts";
import type { Span } from "./period.ts";

export const STEP_MS = GRID_MINUTES * MINUTE_MS;
/**
 * The factor in a claim's number, `step * PLACES_PER_STEP + place`. It exceeds the largest capacity, and keeps the
 * numbers safe integers for thousands of years.
 */
const PLACES_PER_STEP = 1_024;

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
  /** One number for each claimed five-minute step: `step * 1024 + place`. */
  slots: number[];
}

/**
 * Returns the five-minute steps, counted from 1970, that a time range in milliseconds touches. `first` is inclusive,
 * and `end` is exclusive.
 */
export const toStepRange = (from: number, to: number): [first: number, end: number] => [
  Math.floor(from / STEP_MS),
  Math.ceil(to / STEP_MS),
];

/** Extends a booking's time by the resource's buffers, the time that is kept free before and after each booking. */
export const addBuffers = (
  {
    bufferBeforeMinutes,
    bufferAfterMinutes,
  }: Pick<BookableDoc, "bufferBeforeMinutes" | "bufferAfterMinutes">,
  { from, to }: Span,
): Span => ({
  from: earlier(from, bufferBeforeMinutes * MINUTE_MS),
  to: later(to, bufferAfterMinutes * MINUTE_MS),
});

/**
 * Chooses the lowest free place in each five-minute step of the block.
 * @param existingClaims the claim numbers of other bookings that may overlap the block
 * @returns the new claim numbers in ascending order, or undefined if any step has no free place
 */
export function chooseFreePlaces(
  block: Span,
  capacity: number,
  existingClaims: Iterable<number>,
): number[] | undefined {
  const [first, end] = toStepRange(block.from.getTime(), block.to.getTime());
  const usedPlacesByStep = new Map<number, Set<number>>();
  for (const claim of existingClaims) {
    const step = Math.floor(claim / PLACES_PER_STEP);
    if (step < first || step >= end) continue;
    usedPlacesByStep.set(
      step,
      (usedPlacesByStep.get(step) ?? new Set()).add(claim % PLACES_PER_STEP),
    );
  }
  const slots: number[] = [];
  for (let step = first; step < end; step++) {
    const usedPlaces = usedPlacesByStep.get(step);
    // The used places are counted, so that a booking also counts if its place number is above a capacity that was later
    // reduced.
    if (usedPlaces && usedPlaces.size >= capacity) return undefined;
    let place = 0;
    while (usedPlaces?.has(place)) place++;
    slots.push(step * PLACES_PER_STEP + place);
  }
  return slots;
}

/**
 * Returns the claim moved to another time, with the same places.
 * @param ms the shift. It must be a multiple of five minutes, which differences between time zones are.
 */
export const shiftClaim = (claim: ClaimDoc, ms: number): ClaimDoc => ({
  ...claim,
  startsAt: later(claim.startsAt, ms),
  endsAt: later(claim.endsAt, ms),
  from: later(claim.from, ms),
  to: later(claim.to, ms),
  slots: claim.slots.map((slot) => slot + (ms / STEP_MS) * PLACES_PER_STEP),
});

/**
 * Returns the claim shortened to a booking that ends at `endsAt`. The claim keeps its places and the length of its
 * buffer, because claiming again could fail if the resource's rules have become stricter.
 */
export function shortenClaim(claim: ClaimDoc, endsAt: Date): ClaimDoc {
  const to = later(endsAt, claim.to.getTime() - claim.endsAt.getTime());
  const [, end] = toStepRange(claim.from.getTime(), to.getTime());
  return {
    ...claim,
    endsAt,
    to,
    slots: claim.slots.filter((slot) => slot < end * PLACES_PER_STEP),
  };
}

export const newClaim = (
  id: string,
  resourceId: string,
  span: Span,
  block: Span,
  slots: number[],
): ClaimDoc => ({
  _id: id,
  resourceId,
  startsAt: span.from,
  endsAt: span.to,
  ...block,
  slots,
});
