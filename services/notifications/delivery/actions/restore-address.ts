import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import type { PersonDoc } from "../../directory/people.ts";
import { AddressNotDeadError } from "../../errors.ts";
import type { PreferencesDoc } from "../../preferences/preferences.ts";
import { reachOf, viewPreferences } from "../../preferences/view.ts";
import { PEOPLE, PREFERENCES } from "../../repository.ts";

export const restoreAddress = implement(
  "notifications.restoreAddress",
  async ({ params, actor, ifMatch, store }) => {
    const dead = `dead.${params.channel}`;
    const { devices } = await reachOf(store.db, actor.userId);
    return store.inTransaction(async (tx) => {
      const person = await tx
        .collection<PersonDoc>(PEOPLE)
        .findOneAndUpdate(
          { _id: actor.userId, [dead]: { $exists: true } },
          { $unset: { [dead]: 1 as const } },
        );
      if (!person) throw new AddressNotDeadError();
      const doc = await tx
        .collection<PreferencesDoc>(PREFERENCES)
        .findOne({ _id: actor.userId });
      checkVersion(doc ?? { version: 0 }, ifMatch);
      return viewPreferences(doc, { person, devices });
    });
  },
);
