import { implement } from "#shared/domain/implement";
import { overwrite } from "#shared/mongo/save";
import { resolveListingCurrency } from "../listings/currency.ts";
import { publishListing } from "../listings/events.ts";
import { canSee, changeListing, viewListing } from "../listings/model.ts";
import { loadOwnProviderInTx } from "../providers/change.ts";
import { NotProviderStepError } from "../providers/errors.ts";
import { findVisible, LISTING, listings, loadForChange } from "../repository.ts";

export const updateListing = implement("marketplace.updateListing", async (context) => {
  const { params, actor, ifMatch, store, call } = context;
  const { id, area, ...fields } = params;
  const changes = { ...fields, ...(area !== undefined && { area: area ?? "" }) };
  const storedListing = await findVisible(store.db, LISTING, id, (listing) =>
    canSee(listing, actor),
  );
  if (storedListing.userId !== actor.userId) throw new NotProviderStepError();
  if (changes.buildingIds || changes.currency)
    await resolveListingCurrency(
      store.db,
      call,
      changes.buildingIds ?? storedListing.buildingIds,
      changes.currency ?? storedListing.currency,
    );
  return store.inTransaction(async (tx) => {
    const before = await loadForChange(tx, LISTING, { id, actor, ifMatch }, canSee);
    const after = changeListing(
      before,
      await loadOwnProviderInTx(tx, actor),
      changes,
      tx.now,
    );
    await overwrite(tx, listings, after);
    publishListing(tx, before, after);
    return viewListing(after, actor);
  });
});
