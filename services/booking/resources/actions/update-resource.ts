import { checkVersion, DAY_MS, later, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { requireBilling } from "#shared/installation/optional-services";
import { overwrite } from "#shared/mongo/save";
import { publishResource } from "../../events.ts";
import { createResourceViewer } from "../../pictures/pictures.ts";
import { bookings, checkCurrency, resources } from "../../repository.ts";
import { offerFreedTime, waitlist } from "../../waiting/freed.ts";
import { endClosedOffers } from "../../waiting/offers.ts";
import {
  announceReopening,
  checkNoneAffected,
  handleAffected,
} from "../cancel-affected.ts";
import { applyResourceChanges } from "../resource.ts";

export const updateResource = implement("booking.updateResource", async (context) => {
  const { params, actor, ifMatch, store, now } = context;
  const { id, affected, reason, description, ...fields } = params;
  const changes = {
    ...fields,
    ...(description !== undefined && { description: description ?? "" }),
  };
  if (changes.price) requireBilling(context.registry, "A price");
  if (affected === undefined) {
    const current = await resources(store.db).findOne({ _id: id });
    if (current && isManagerOf(actor, current.buildingId))
      await checkNoneAffected(
        context,
        current,
        applyResourceChanges(current, changes, now),
        now,
      );
  }
  const view = await createResourceViewer(context);
  return store.inTransaction(async (tx) => {
    const before = await resources(tx).findOne({ _id: id });
    if (!before || !isManagerOf(actor, before.buildingId))
      throw new NotFoundError("The resource");
    checkVersion(before, ifMatch);
    const after = applyResourceChanges(before, changes, tx.now);
    await handleAffected(tx, before, after, { affected, reason, actorId: actor.userId });
    await announceReopening(tx, before, after, actor.userId);
    await checkCurrency(tx, after);
    await overwrite(tx, resources, after);
    publishResource(tx, after);
    if (after.name !== before.name) {
      // Past bookings keep the name that is on their receipts. The new version makes calendar apps update the others.
      const upcoming = { resourceId: id, to: { $gt: tx.now } };
      const renaming = {
        $set: { resourceName: after.name, updatedAt: tx.now },
        $inc: { version: 1 },
      };
      await bookings(tx).updateMany(upcoming, renaming);
      await waitlist(tx).updateMany(upcoming, renaming);
    }
    await endClosedOffers(tx, before, after);
    // The change may have increased the capacity or the opening hours, so the waiting list is checked for times that
    // can now be offered.
    const bookableUntil = later(tx.now, after.daysAhead * DAY_MS);
    await offerFreedTime(
      tx,
      { resourceId: id, from: tx.now, to: bookableUntil },
      `${id}/${after.version}`,
    );
    return view(after);
  });
});
