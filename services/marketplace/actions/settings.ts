/**
 * The actions `getPlace` and `updatePlace`, which show and change a building's marketplace settings, such as the
 * commission.
 */

import { checkVersion, NotFoundError } from "#backbone/basics";
import { can } from "#shared/access/rights";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { loadCurrency } from "../listings/currency.ts";
import {
  changeSettings,
  loadSettings,
  marketSettings,
  viewSettings,
  withDefaultSettings,
} from "../settings.ts";

export const getPlace = implement(
  "marketplace.getPlace",
  async ({ params: { id }, actor, store, call }) => {
    if (!can(actor, "visit", id)) throw new NotFoundError("The building");
    return viewSettings(
      await loadSettings(store.db, id),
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
      const before = withDefaultSettings(
        id,
        await marketSettings(tx).findOne({ _id: id }),
      );
      checkVersion(before, ifMatch);
      const { _id, ...fields } = changeSettings(before, changes, tx.now);
      await marketSettings(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
      return viewSettings({ _id, ...fields }, currency);
    });
  },
);
