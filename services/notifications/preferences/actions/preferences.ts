import { implement } from "#shared/domain/implement";
import { changePreferences, userPreferences } from "../../repository.ts";
import { DEFAULT_DIGEST_AT } from "../preferences.ts";
import { loadReachability, viewPreferences } from "../view.ts";

export const getPreferences = implement(
  "notifications.getPreferences",
  async ({ actor, store: { db } }) => {
    const { userId } = actor;
    const [doc, reachability] = await Promise.all([
      userPreferences(db).findOne({ _id: userId }),
      loadReachability(db, userId),
    ]);
    return viewPreferences(doc, reachability);
  },
);

export const putPreferences = implement(
  "notifications.putPreferences",
  async ({ params, actor, ifMatch, store }) => {
    const { types = {}, quietHours = null, digestAt = DEFAULT_DIGEST_AT } = params;
    const reachability = await loadReachability(store.db, actor.userId);
    return store.inTransaction(async (tx) => {
      const doc = await changePreferences(
        tx,
        actor.userId,
        () => ({ types, quietHours, digestAt }),
        ifMatch,
      );
      return viewPreferences(doc, reachability);
    });
  },
);
