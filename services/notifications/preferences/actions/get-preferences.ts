import { implement } from "#shared/domain/implement";
import { preferencesOf } from "../../repository.ts";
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
