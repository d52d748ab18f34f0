import { implement } from "#shared/domain/implement";
import { overwrite } from "#shared/mongo/save";
import { commonCurrency } from "../listings/currency.ts";
import { publishListing } from "../listings/events.ts";
import { canSee, changeListing, viewListing } from "../listings/model.ts";
import { ownProvider } from "../providers/change.ts";
import { NotProviderStepError } from "../providers/errors.ts";
import { findVisible, LISTING, listings, readForChange } from "../repository.ts";

export const updateListing = implement("marketplace.updateListing", async (context) => {
  const { params, actor, ifMatch, store, call } = context;
  const { id, ...changes } = params;
  const known = await findVisible(store.db, LISTING, id, (listing) =>
    canSee(listing, actor),
  );
  if (known.userId !== actor.userId) throw new NotProviderStepError();
  if (changes.buildingIds || changes.currency)
    await commonCurrency(
      store.db,
      call,
      changes.buildingIds ?? known.buildingIds,
      changes.currency ?? known.currency,
    );
  return store.inTransaction(async (tx) => {
    const before = await readForChange(tx, LISTING, { id, actor, ifMatch }, canSee);
    const after = changeListing(before, await ownProvider(tx, actor), changes, tx.now);
    await overwrite(tx, listings, after);
    publishListing(tx, before, after);
    return viewListing(after, actor);
  });
});
