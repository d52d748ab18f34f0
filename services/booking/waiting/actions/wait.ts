/** The waiting list: join, read, accept an offer, leave. */

import type { NewJob, Tx } from "#backbone";
import { checkVersion, later, NotFoundError, newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { requireBilling } from "#shared/installation/optional-services";
import { findPage } from "#shared/mongo/find-page";
import { inTurn, retryOnConflict } from "../../bookings/book.ts";
import { bookerFor } from "../../bookings/booker.ts";
import { blockOf, claimBlock } from "../../bookings/claims.ts";
import { makeBooking } from "../../bookings/make.ts";
import { checkSpan, readSpan, type Span } from "../../bookings/period.ts";
import { AlreadyWaitingError, SlotFreeError } from "../../errors.ts";
import { viewBooking } from "../../model.ts";
import { namesOfBookings } from "../../names.ts";
import { claims, claimsWithin, findBookable } from "../../repository.ts";
import type { BookableDoc } from "../../resources/resource.ts";
import { type Freed, OFFER, waiting } from "../freed.ts";
import { release, saveWaiting, setLapse } from "../offers.ts";
import {
  accept,
  leave,
  newWaiting,
  viewWaiting,
  type WaitingDoc,
} from "../waitlist-entry.ts";

export const joinWaiting = implement("booking.joinWaiting", async (context) => {
  const { params, actor, store, now } = context;
  const resource = await findBookable(store.db, params.id, actor);
  const span = checkSpan(resource, readSpan(params, resource.timeZone), now);
  const booker = await bookerFor(context, resource.buildingId);
  const entry = newWaiting(newId(), resource, booker, span, now);
  try {
    return await store.inTransaction(async (tx) => {
      if (await isFree(tx, resource, span)) throw new SlotFreeError();
      await waiting(tx).insertOne(entry);
      await setLapse(tx, entry);
      await tx.schedule(lookAgain(entry));
      return viewWaiting(entry);
    });
  } catch (error) {
    throw isDuplicateKey(error) ? new AlreadyWaitingError() : error;
  }
});

/** Longer than any transaction that releases the time at this moment without seeing the new entry. */
const LOOK_AGAIN_MS = 10_000;

const lookAgain = ({
  _id,
  resourceId,
  from,
  to,
  createdAt,
}: WaitingDoc): NewJob<Freed> => ({
  kind: OFFER,
  key: _id,
  data: { resourceId, from, to },
  dueAt: later(createdAt, LOOK_AGAIN_MS),
});

async function isFree(
  tx: Tx<"booking">,
  resource: BookableDoc,
  span: Span,
): Promise<boolean> {
  const block = blockOf(resource, span);
  const found = await claims(tx)
    .find(claimsWithin(resource._id, block.from, block.to))
    .toArray();
  const taken = found.flatMap(({ slots }) => slots);
  return claimBlock(block, resource.capacity, taken) !== undefined;
}

export const listWaiting = implement("booking.listWaiting", ({ params, actor, store }) =>
  findPage(waiting(store.db), { userId: actor.userId }, params, viewWaiting),
);

export const getWaiting = implement(
  "booking.getWaiting",
  async ({ params: { id }, actor, store }) => {
    const entry = await waiting(store.db).findOne({ _id: id, userId: actor.userId });
    if (!entry) throw new NotFoundError("The place on the waiting list");
    return viewWaiting(entry);
  },
);

async function readOwn(
  tx: Tx<"booking">,
  id: string,
  userId: string,
  ifMatch: number | undefined,
) {
  const entry = await waiting(tx).findOne({ _id: id, userId });
  if (!entry) throw new NotFoundError("The place on the waiting list");
  checkVersion(entry, ifMatch);
  return entry;
}

/** Uses the rules at the time of the offer, so that the minimum notice does not prevent accepting it. */
export const acceptOffer = implement("booking.acceptOffer", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id } = params;
  const known = await waiting(store.db).findOne({ _id: id, userId: actor.userId });
  if (!known) throw new NotFoundError("The place on the waiting list");
  const resource = await findBookable(store.db, known.resourceId, actor);
  if (resource.price > 0) requireBilling(context.registry, "A booking with a price");
  const booker = await bookerFor(context, resource.buildingId);
  const names = await namesOfBookings(context, [
    { ...booker, buildingId: resource.buildingId },
  ]);
  const bookingId = newId();
  return inTurn(store, resource, known, async (tx) => {
    const before = await readOwn(tx, id, actor.userId, ifMatch);
    const after = accept(before, bookingId, tx.now);
    const span = checkSpan(resource, before, before.updatedAt);
    await claims(tx).deleteOne({ _id: id });
    const booking = await makeBooking(tx, { id: bookingId, resource, booker, span });
    await saveWaiting(tx, after);
    return viewBooking(booking, names);
  });
});

export const leaveWaiting = implement(
  "booking.leaveWaiting",
  ({ params, actor, ifMatch, store }) =>
    retryOnConflict(store, async (tx) => {
      const before = await readOwn(tx, params.id, actor.userId, ifMatch);
      await saveWaiting(tx, leave(before, tx.now));
      await release(tx, before);
      return {};
    }),
);
