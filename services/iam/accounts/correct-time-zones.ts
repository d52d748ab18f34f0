/**
 * Residents get the time zone of their building when they move in. If it was wrong and is corrected, so is theirs.
 * People who also live or work elsewhere keep it.
 */
import { type JobKind, untilDone } from "#backbone";
import { publishUpdated } from "../events.ts";
import { membershipsOf, type UserDoc } from "../model.ts";
import { changeUser, users } from "../repository.ts";

const KIND = "correct-zones";
/** Number of people per transaction. */
const PORTION = 100;

interface Correction {
  buildingId: string;
  before: string;
  after: string;
}

export const correctZones = (data: Correction) => ({
  kind: KIND,
  key: `${data.buildingId}/${data.before}/${data.after}`,
  data,
});

/** They belong to this building only. */
export const hasZoneOf = (user: UserDoc, { buildingId, before }: Correction): boolean => {
  const homes = membershipsOf(user);
  return (
    user.timeZone === before &&
    user.roles.length === 0 &&
    homes.length > 0 &&
    homes.every((home) => home.buildingId === buildingId)
  );
};

export const zonesJob: JobKind<"iam", Correction> = {
  kind: KIND,
  async run({ data }, { store }) {
    const living = { timeZone: data.before, "residencies.buildingId": data.buildingId };
    const found = await users(store.db).find(living).toArray();
    const concerned = found.filter((user) => hasZoneOf(user, data));
    for (let at = 0; at < concerned.length; at += PORTION)
      await store.inTransaction(async (tx) => {
        const timeZone = data.after;
        for (const { _id } of concerned.slice(at, at + PORTION))
          publishUpdated(tx, await changeUser(tx, _id, () => ({ timeZone })), {
            timeZone,
          });
      });
    return async () => {};
  },
  ...untilDone,
};
