/** The actions of the waiting list: joining it, reading entries, accepting an offer, and leaving. */

import type { NewJob, Tx } from "#backbone";
import { checkVersion, later, NotFoundError, newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { requireBilling } from "#shared/installation/optional-services";
import { findPage } from "#shared/mongo/find-page";
import { resolveBooker } from "../../bookings/booker.ts";
import { addBuffers, chooseFreeSeats } from "../../bookings/claims.ts";
import { makeBooking } from "../../bookings/make.ts";
import { checkSpan, parseSpan, type Span } from "../../bookings/period.ts";
import { inReservationTransaction, retryOnConflict } from "../../bookings/reserve.ts";
import { AlreadyWaitingError, SlotFreeError } from "../../errors.ts";
import { viewBooking } from "../../model.ts";
import { loadBookingNames } from "../../names.ts";
import { buildOverlapFilter, claims, findActiveResource } from "../../repository.ts";
import type { BookableResourceDoc } from "../../resources/resource.ts";
import { type FreedTime, OFFER_JOB_KIND, waitlist } from "../freed.ts";
import { releaseOfferedTime, saveWaitlistEntry, setExpiryTimer } from "../offers.ts";
import {
  markAsBooked,
  markAsLeft,
  newWaitlistEntry,
  viewWaitlistEntry,
  type WaitlistEntryDoc,
} from "../waitlist-entry.ts";

export const joinWaiting = implement("booking.joinWaiting", async (context) => {
  const { params, actor, store, now } = context;
  const resource = await findActiveResource(store.db, params.id, actor);
  const span = checkSpan(resource, parseSpan(params, resource.timeZone), now);
  const booker = await resolveBooker(context, resource.buildingId);
  const entry = newWaitlistEntry(newId(), resource, booker, span, now);
  try {
    return await store.inTransaction(async (tx) => {
      if (await isFree(tx, resource, span)) throw new SlotFreeError();
      waitlist(tx).later.insertOne(entry);
      await setExpiryTimer(tx, entry);
      await tx.schedule(buildRecheckJob(entry));
      return viewWaitlistEntry(entry);
    });
  } catch (error) {
    throw isDuplicateKey(error) ? new AlreadyWaitingError() : error;
  }
});

/**
 * The delay after a person joins the waiting list until a job checks whether the time has become free. The check is
 * needed because a cancellation that commits at the same moment doesn't see the new entry, and so would not offer it
 * the time.
 */
const RECHECK_DELAY_MS = 10_000;

const buildRecheckJob = ({
  _id,
  resourceId,
  from,
  to,
  createdAt,
}: WaitlistEntryDoc): NewJob<FreedTime> => ({
  kind: OFFER_JOB_KIND,
  key: _id,
  data: { resourceId, from, to },
  dueAt: later(createdAt, RECHECK_DELAY_MS),
});

async function isFree(
  tx: Tx<"booking">,
  resource: BookableResourceDoc,
  span: Span,
): Promise<boolean> {
  const spanWithBuffers = addBuffers(resource, span);
  const overlappingClaims = await claims(tx)
    .find(buildOverlapFilter(resource._id, spanWithBuffers.from, spanWithBuffers.to))
    .toArray();
  const takenSlotNumbers = overlappingClaims.flatMap(({ slots }) => slots);
  return (
    chooseFreeSeats(spanWithBuffers, resource.capacity, takenSlotNumbers) !== undefined
  );
}

export const listWaiting = implement("booking.listWaiting", ({ params, actor, store }) =>
  findPage(waitlist(store.db), { userId: actor.userId }, params, viewWaitlistEntry),
);

export const getWaiting = implement(
  "booking.getWaiting",
  async ({ params: { id }, actor, store }) => {
    const entry = await waitlist(store.db).findOne({ _id: id, userId: actor.userId });
    if (!entry) throw new NotFoundError("The place on the waiting list");
    return viewWaitlistEntry(entry);
  },
);

async function loadOwnEntry(
  tx: Tx<"booking">,
  id: string,
  userId: string,
  ifMatch: number | undefined,
) {
  const entry = await waitlist(tx).findOne({ _id: id, userId });
  if (!entry) throw new NotFoundError("The place on the waiting list");
  checkVersion(entry, ifMatch);
  return entry;
}

/**
 * Books the time that the waiting list has offered to the caller. The resource's rules are checked as of the moment of
 * the offer. Otherwise a rule such as "book at least two hours ahead" could reject an offer that is still valid.
 */
export const acceptOffer = implement("booking.acceptOffer", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id } = params;
  const entry = await waitlist(store.db).findOne({ _id: id, userId: actor.userId });
  if (!entry) throw new NotFoundError("The place on the waiting list");
  const resource = await findActiveResource(store.db, entry.resourceId, actor);
  if (resource.price > 0) requireBilling(context.registry, "A booking with a price");
  const booker = await resolveBooker(context, resource.buildingId);
  const names = await loadBookingNames(context, [
    { ...booker, buildingId: resource.buildingId },
  ]);
  const bookingId = newId();
  return inReservationTransaction(store, resource, entry, async (tx) => {
    const before = await loadOwnEntry(tx, id, actor.userId, ifMatch);
    const after = markAsBooked(before, bookingId, tx.now);
    const span = checkSpan(resource, before, before.updatedAt);
    await claims(tx).deleteOne({ _id: id });
    const booking = await makeBooking(tx, { id: bookingId, resource, booker, span });
    await saveWaitlistEntry(tx, after);
    return viewBooking(booking, names);
  });
});

export const leaveWaiting = implement(
  "booking.leaveWaiting",
  ({ params, actor, ifMatch, store }) =>
    retryOnConflict(store, async (tx) => {
      const before = await loadOwnEntry(tx, params.id, actor.userId, ifMatch);
      await saveWaitlistEntry(tx, markAsLeft(before, tx.now));
      await releaseOfferedTime(tx, before);
      return {};
    }),
);
