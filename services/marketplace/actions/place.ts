/** The marketplace settings of a building: currency and commission. */

import { checkVersion, NotFoundError } from "#backbone/basics";
import { can } from "#shared/access/rights";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { loadCurrency } from "../listings/currency.ts";
import { changePlace, findPlace, placeOf, places, viewPlace } from "../places.ts";

export const getPlace = implement(
  "marketplace.getPlace",
  async ({ params: { id }, actor, store, call }) => {
    if (!can(actor, "visit", id)) throw new NotFoundError("The building");
    return viewPlace(
      await findPlace(store.db, id),
      await loadCurrency(store.db, call, id),
    );
  },
);

export const updatePlace = implement(
  "marketplace.updatePlace",
  async ({ params, actor, ifMatch, store, call }) => {
    const { id, ...changes } = params;
    if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
    const currency = await loadCurrency(store.db, call, id);
    return store.inTransaction(async (tx) => {
      const before = placeOf(id, await places(tx).findOne({ _id: id }));
      checkVersion(before, ifMatch);
      const { _id, ...fields } = changePlace(before, changes, tx.now);
      await places(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
      return viewPlace({ _id, ...fields }, currency);
    });
  },
);
