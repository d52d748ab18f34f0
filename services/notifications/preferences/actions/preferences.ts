import { implement } from "#shared/domain/implement";
import { changePreferences, preferencesOf } from "../../repository.ts";
import { DEFAULT_DIGEST_AT } from "../preferences.ts";
import { reachOf, viewPreferences } from "../view.ts";

export const getPreferences = implement(
  "notifications.getPreferences",
  async ({ actor, store: { db } }) => {
    const { userId } = actor;
    const [doc, reach] = await Promise.all([
      preferencesOf(db).findOne({ _id: userId }),
      reachOf(db, userId),
    ]);
    return viewPreferences(doc, reach);
  },
);

export const putPreferences = implement(
  "notifications.putPreferences",
  async ({ params, actor, ifMatch, store }) => {
    const { types = {}, quietHours = null, digestAt = DEFAULT_DIGEST_AT } = params;
    const reach = await reachOf(store.db, actor.userId);
    return store.inTransaction(async (tx) => {
      const doc = await changePreferences(
        tx,
        actor.userId,
        () => ({ types, quietHours, digestAt }),
        ifMatch,
      );
      return viewPreferences(doc, reach);
    });
  },
);
