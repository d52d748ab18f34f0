/**
 * Rules for the waiting list. When a taken time becomes free, it is held for the first person for a while, then for the
 * next.
 */
import { MINUTE_MS } from "#backbone/basics";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import type { Span } from "../bookings/period.ts";
import { NotOfferedError, WaitingOverError } from "../errors.ts";
import type { Booker } from "../model.ts";
import type { BookableDoc } from "../resources/resource.ts";
import type { waitingStates } from "../states.ts";
import { WaitingSchema } from "./contract.ts";

export type WaitingStatus = StateOf<typeof waitingStates>;

export interface WaitingDoc extends ResourceDoc, Span {
  resourceId: string;
  resourceName: string;
  buildingId: string;
  userId: string;
  unitId: string | null;
  status: WaitingStatus;
  offeredUntil: Date | null;
  bookingId: string | null;
  /** `{resource}/{user}/{from}/{to}` with a unique index, while the entry is active. */
  open?: string;
}

/** How long a time is held for each person. */
const OFFER_MINUTES = 120;

export const openKey = (
  { resourceId, userId }: Pick<WaitingDoc, "resourceId" | "userId">,
  { from, to }: Span,
): string => `${resourceId}/${userId}/${from.getTime()}/${to.getTime()}`;

export const newWaiting = (
  id: string,
  { _id: resourceId, name: resourceName, buildingId }: BookableDoc,
  { userId, unitId }: Booker,
  { from, to }: Span,
  now: Date,
): WaitingDoc => ({
  _id: id,
  resourceId,
  resourceName,
  buildingId,
  userId,
  unitId,
  from,
  to,
  status: "waiting",
  offeredUntil: null,
  bookingId: null,
  open: openKey({ resourceId, userId }, { from, to }),
  version: 1,
  createdAt: now,
  updatedAt: now,
});

const step = (entry: WaitingDoc, status: WaitingStatus, now: Date) =>
  revise(entry, now, { status });

/** Holds the time until then, but no longer than its start. */
export const offer = (
  entry: WaitingDoc,
  now: Date,
): WaitingDoc & { offeredUntil: Date } => ({
  ...step(entry, "offered", now),
  offeredUntil: new Date(
    Math.min(now.getTime() + OFFER_MINUTES * MINUTE_MS, entry.from.getTime()),
  ),
});

function end(entry: WaitingDoc, status: WaitingStatus, now: Date): WaitingDoc {
  const { open, ...rest } = step(entry, status, now);
  return { ...rest, offeredUntil: null };
}

/** @throws NotOfferedError */
export function accept(entry: WaitingDoc, bookingId: string, now: Date): WaitingDoc {
  const isHeld =
    entry.status === "offered" && entry.offeredUntil !== null && now < entry.offeredUntil;
  if (!isHeld)
    throw new NotOfferedError(entry.status === "offered" ? "lapsed" : entry.status);
  return { ...end(entry, "booked", now), bookingId };
}

const isOpen = ({ status }: WaitingDoc): boolean =>
  status === "waiting" || status === "offered";

/** @throws WaitingOverError */
export function leave(entry: WaitingDoc, now: Date): WaitingDoc {
  if (!isOpen(entry)) throw new WaitingOverError(entry.status);
  return end(entry, "left", now);
}

/** When the entry ends automatically. undefined: it has ended. */
export const lapsesAt = (entry: WaitingDoc): Date | undefined =>
  isOpen(entry) ? (entry.offeredUntil ?? entry.from) : undefined;

export const lapse = (entry: WaitingDoc, now: Date): WaitingDoc =>
  end(entry, "lapsed", now);

export const viewWaiting = viewOf(WaitingSchema);
