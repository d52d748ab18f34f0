import { implement } from "#shared/domain/implement";
import { ResourceInactiveError } from "../../errors.ts";
import { publishMoved } from "../../events.ts";
import { viewBooking } from "../../model.ts";
import { namesOfBookings } from "../../names.ts";
import {
  findBooking,
  findResource,
  readForChange,
  saveBooking,
} from "../../repository.ts";
import { offerFreed } from "../../waiting/freed.ts";
import { claimSpan, inTurn, takeQuota } from "../book.ts";
import { checkMovable, move as decide } from "../decisions.ts";
import { checkSpan, readSpan } from "../period.ts";
import { setTimer } from "../timers.ts";

export const move = implement("booking.move", async (context) => {
  const { params, actor, ifMatch, store, now } = context;
  const { id } = params;
  const booking = await findBooking(store.db, id, actor);
  const names = await namesOfBookings(context, [booking]);
  // People who may no longer book the resource can't move their booking to another time either.
  const resource = await findResource(store.db, booking.resourceId, actor);
  const span = readSpan(params, resource.timeZone);
  return inTurn(store, resource, span, async (tx) => {
    const before = await readForChange(tx, { id, actor, ifMatch });
    checkMovable(before, tx.now);
    if (resource.status !== "active") throw new ResourceInactiveError();
    const moved = decide(before, resource, checkSpan(resource, span, now), actor, tx.now);
    await claimSpan(tx, id, resource, span);
    const { quota, ...rest } = moved;
    const counts = quota !== undefined && resource.quotaPerWeek !== null;
    const after = {
      ...rest,
      ...(counts && { quota: await takeQuota(tx, resource, moved) }),
    };
    await saveBooking(tx, after);
    publishMoved(tx, before, after, actor.userId);
    await offerFreed(tx, before, `${id}/${after.version}`);
    await setTimer(tx, after);
    return viewBooking(after, names);
  });
});
