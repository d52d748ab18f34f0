import { implement } from "#shared/domain/implement";
import { ResourceInactiveError } from "../../errors.ts";
import { publishMoved } from "../../events.ts";
import { viewBooking } from "../../model.ts";
import { loadBookingNames } from "../../names.ts";
import {
  findBooking,
  findResource,
  loadForChange,
  saveBooking,
} from "../../repository.ts";
import { offerFreedTime } from "../../waiting/freed.ts";
import { checkMovable, move as decide } from "../decisions.ts";
import { checkSpan, parseSpan } from "../period.ts";
import { findFreeQuotaKey, inReservationTransaction, reserveTime } from "../reserve.ts";
import { setTimer } from "../timers.ts";

export const move = implement("booking.move", async (context) => {
  const { params, actor, ifMatch, store, now } = context;
  const { id } = params;
  const booking = await findBooking(store.db, id, actor);
  const names = await loadBookingNames(context, [booking]);
  // The resource is loaded with the actor's permissions, so that somebody who has lost access to it can't move their
  // booking either.
  const resource = await findResource(store.db, booking.resourceId, actor);
  const span = parseSpan(params, resource.timeZone);
  return inReservationTransaction(store, resource, span, async (tx) => {
    const before = await loadForChange(tx, { id, actor, ifMatch });
    checkMovable(before, tx.now);
    if (resource.status !== "active") throw new ResourceInactiveError();
    const movedBooking = decide(
      before,
      resource,
      checkSpan(resource, span, now),
      actor,
      tx.now,
    );
    await reserveTime(tx, id, resource, span);
    const { quota, ...bookingWithoutQuota } = movedBooking;
    const countsForQuota = quota !== undefined && resource.quotaPerWeek !== null;
    const after = {
      ...bookingWithoutQuota,
      ...(countsForQuota && {
        quota: await findFreeQuotaKey(tx, resource, movedBooking),
      }),
    };
    await saveBooking(tx, after);
    publishMoved(tx, before, after, actor.userId);
    await offerFreedTime(tx, before, `${id}/${after.version}`);
    await setTimer(tx, after);
    return viewBooking(after, names);
  });
});
