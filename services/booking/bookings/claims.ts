/**
 * Prevents double bookings. A booking claims every five minutes of its time and buffers, each as a number that
 * identifies the period and one of the `capacity` places. A unique index over (resource, number) refuses a second
 * claim, whatever was checked before.
 */
import { earlier, later, MINUTE_MS } from "#backbone/basics";
import type { BookableDoc } from "../resources/resource.ts";
import { GRID_MINUTES } from "../schemas.ts";
import type { Span } from "./period.ts";

export const ATOM_MS = GRID_MINUTES * MINUTE_MS;
/** More than any capacity. The numbers remain exact for thousands of years. */
const PLACES = 1_024;

export interface ClaimDoc {
  /** Id of the booking. */
  _id: string;
  resourceId: string;
  /** Start of the booking. */
  startsAt: Date;
  endsAt: Date;
  /** Start including the buffer. */
  from: Date;
  to: Date;
  slots: number[];
}

/** Numbers of five-minute periods since the epoch: `[first, end)`. */
export const atomsOf = (from: number, to: number): [first: number, end: number] => [
  Math.floor(from / ATOM_MS),
  Math.ceil(to / ATOM_MS),
];

/** The time of a booking including its buffers. */
export const blockOf = (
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
 * Selects the lowest free place in each period.
 * @param taken claims of others that may overlap
 * @returns ascending numbers, or undefined if some period is full
 */
export function claimBlock(
  block: Span,
  capacity: number,
  taken: Iterable<number>,
): number[] | undefined {
  const [first, end] = atomsOf(block.from.getTime(), block.to.getTime());
  const places = new Map<number, Set<number>>();
  for (const claim of taken) {
    const atom = Math.floor(claim / PLACES);
    if (atom < first || atom >= end) continue;
    places.set(atom, (places.get(atom) ?? new Set()).add(claim % PLACES));
  }
  const slots: number[] = [];
  for (let atom = first; atom < end; atom++) {
    const used = places.get(atom);
    // If the capacity was reduced, existing bookings remain and count.
    if (used && used.size >= capacity) return undefined;
    let place = 0;
    while (used?.has(place)) place++;
    slots.push(atom * PLACES + place);
  }
  return slots;
}

/** The same place at another time. @param ms a multiple of five minutes, as the differences between time zones are */
export const movedClaim = (claim: ClaimDoc, ms: number): ClaimDoc => ({
  ...claim,
  startsAt: later(claim.startsAt, ms),
  endsAt: later(claim.endsAt, ms),
  from: later(claim.from, ms),
  to: later(claim.to, ms),
  slots: claim.slots.map((slot) => slot + (ms / ATOM_MS) * PLACES),
});

/** Keeps its places and its buffer, because the resource may have stricter rules now. */
export function shortenClaim(claim: ClaimDoc, endsAt: Date): ClaimDoc {
  const to = later(endsAt, claim.to.getTime() - claim.endsAt.getTime());
  const [, end] = atomsOf(claim.from.getTime(), to.getTime());
  return {
    ...claim,
    endsAt,
    to,
    slots: claim.slots.filter((slot) => slot < end * PLACES),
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
