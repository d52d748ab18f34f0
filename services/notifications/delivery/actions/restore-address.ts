import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { AddressNotDeadError } from "../../errors.ts";
import { loadReachability, viewPreferences } from "../../preferences/view.ts";
import { people, userPreferences } from "../../repository.ts";

/** Enables the caller's e-mail address or phone number again, after it was disabled because messages to it failed. */
export const restoreAddress = implement(
  "notifications.restoreAddress",
  async ({ params, actor, ifMatch, store }) => {
    const disabledAddressPath = `dead.${params.channel}`;
    const { deviceCount } = await loadReachability(store.db, actor.userId);
    return store.inTransaction(async (tx) => {
      const person = await people(tx).findOneAndUpdate(
        { _id: actor.userId, [disabledAddressPath]: { $exists: true } },
        { $unset: { [disabledAddressPath]: 1 as const } },
      );
      if (!person) throw new AddressNotDeadError();
      const doc = await userPreferences(tx).findOne({ _id: actor.userId });
      checkVersion(doc ?? { version: 0 }, ifMatch);
      return viewPreferences(doc, { person, deviceCount });
    });
  },
);
