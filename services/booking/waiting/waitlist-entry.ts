/**
 * The rules of the waiting list. When a booked time becomes free, it is reserved for the first waiting person for up to
 * two hours. If that person doesn't accept, it is offered to the next.
 */
import { MINUTE_MS } from "#backbone/basics";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import type { Span } from "../bookings/period.ts";
import { NotOfferedError, WaitingOverError } from "../errors.ts";
import type { Booker } from "../model.ts";
import type { BookableResourceDoc } from "../resources/resource.ts";
import type { waitingStates } from "../states.ts";
import { WaitingSchema } from "./contract.ts";

export type WaitingStatus = StateOf<typeof waitingStates>;

export interface WaitlistEntryDoc extends ResourceDoc, Span {
  resourceId: string;
  resourceName: string;
  buildingId: string;
  userId: string;
  unitId: string | null;
  status: WaitingStatus;
  offeredUntil: Date | null;
  bookingId: string | null;
  /**
   * The key `{resource}/{user}/{from}/{to}`, which is set while the entry is active. Its unique index prevents a user
   * from waiting twice for the same time.
   */
  open?: string;
}

/** How long a freed time stays reserved for the person to whom it is offered. */
const OFFER_MINUTES = 120;

export const buildUniqueKey = (
  { resourceId, userId }: Pick<WaitlistEntryDoc, "resourceId" | "userId">,
  { from, to }: Span,
): string => `${resourceId}/${userId}/${from.getTime()}/${to.getTime()}`;

export const newWaitlistEntry = (
  id: string,
  { _id: resourceId, name: resourceName, buildingId }: BookableResourceDoc,
  { userId, unitId }: Booker,
  { from, to }: Span,
  now: Date,
): WaitlistEntryDoc => ({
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
  open: buildUniqueKey({ resourceId, userId }, { from, to }),
  version: 1,
  createdAt: now,
  updatedAt: now,
});

const withStatus = (entry: WaitlistEntryDoc, status: WaitingStatus, now: Date) =>
  revise(entry, now, { status });

/** Returns the entry with an offer that is valid for two hours, but not beyond the start of the offered time. */
export const withOffer = (
  entry: WaitlistEntryDoc,
  now: Date,
): WaitlistEntryDoc & { offeredUntil: Date } => ({
  ...withStatus(entry, "offered", now),
  offeredUntil: new Date(
    Math.min(now.getTime() + OFFER_MINUTES * MINUTE_MS, entry.from.getTime()),
  ),
});

function endEntry(
  entry: WaitlistEntryDoc,
  status: WaitingStatus,
  now: Date,
): WaitlistEntryDoc {
  const { open, ...rest } = withStatus(entry, status, now);
  return { ...rest, offeredUntil: null };
}

/**
 * Returns the entry as booked.
 * @throws NotOfferedError if the entry has no offer, or the offer has expired
 */
export function markAsBooked(
  entry: WaitlistEntryDoc,
  bookingId: string,
  now: Date,
): WaitlistEntryDoc {
  const isOfferValid =
    entry.status === "offered" && entry.offeredUntil !== null && now < entry.offeredUntil;
  if (!isOfferValid)
    throw new NotOfferedError(entry.status === "offered" ? "lapsed" : entry.status);
  return { ...endEntry(entry, "booked", now), bookingId };
}

const isActive = ({ status }: WaitlistEntryDoc): boolean =>
  status === "waiting" || status === "offered";

/**
 * Returns the entry as ended because its person has left the waiting list.
 * @throws WaitingOverError if the entry has already ended
 */
export function markAsLeft(entry: WaitlistEntryDoc, now: Date): WaitlistEntryDoc {
  if (!isActive(entry)) throw new WaitingOverError(entry.status);
  return endEntry(entry, "left", now);
}

/**
 * Returns when the entry expires: at the end of its offer, or otherwise at the start of the requested time. Returns
 * undefined if the entry has already ended.
 */
export const getExpiryTime = (entry: WaitlistEntryDoc): Date | undefined =>
  isActive(entry) ? (entry.offeredUntil ?? entry.from) : undefined;

export const expireEntry = (entry: WaitlistEntryDoc, now: Date): WaitlistEntryDoc =>
  endEntry(entry, "lapsed", now);

export const viewWaitlistEntry = viewOf(WaitingSchema);
