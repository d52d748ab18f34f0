import { checkVersion, DAY_MS, later, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { requireBilling } from "#shared/installation/optional-services";
import { overwrite } from "#shared/mongo/save";
import { publishResource } from "../../events.ts";
import { prepareView } from "../../pictures/pictures.ts";
import { checkCurrency, resources } from "../../repository.ts";
import { offerFreed } from "../../waiting/freed.ts";
import { askAffected, settleAffected } from "../close.ts";
import { changeBookable } from "../resource.ts";

export const updateResource = implement("booking.updateResource", async (context) => {
  const { params, actor, ifMatch, store, now } = context;
  const { id, affected, reason, ...changes } = params;
  if (changes.price) requireBilling(context.registry, "A price");
  if (affected === undefined) {
    const known = await resources(store.db).findOne({ _id: id });
    if (known && isManagerOf(actor, known.buildingId))
      await askAffected(context, known, changeBookable(known, changes, now), now);
  }
  const view = await prepareView(context);
  return store.inTransaction(async (tx) => {
    const old = await resources(tx).findOne({ _id: id });
    if (!old || !isManagerOf(actor, old.buildingId))
      throw new NotFoundError("The resource");
    checkVersion(old, ifMatch);
    const next = changeBookable(old, changes, tx.now);
    await settleAffected(tx, old, next, { affected, reason });
    await checkCurrency(tx, next);
    await overwrite(tx, resources, next);
    publishResource(tx, next);
    // People on the waiting list may benefit from more places or hours.
    const ahead = later(tx.now, next.daysAhead * DAY_MS);
    await offerFreed(
      tx,
      { resourceId: id, from: tx.now, to: ahead },
      `${id}/${next.version}`,
    );
    return view(next);
  });
});
