/**
 * Residents get their building's time zone when they move in. When a building's time zone is corrected, this job
 * corrects the residents' accounts too. It skips people who have a role, or who also live in another building.
 */
import { type JobKind, untilDone } from "#backbone";
import { publishUpdated } from "../events.ts";
import { listMemberships, type UserDoc } from "../model.ts";
import { changeUser, users } from "../repository.ts";

const JOB_KIND = "correct-zones";
/** The number of users that one transaction updates. */
const BATCH_SIZE = 100;

interface TimeZoneCorrection {
  buildingId: string;
  before: string;
  after: string;
}

export const buildTimeZoneJob = (data: TimeZoneCorrection) => ({
  kind: JOB_KIND,
  key: `${data.buildingId}/${data.before}/${data.after}`,
  data,
});

/**
 * Returns true if the user has the building's old time zone, lives only in this building, and has no role such as
 * staff.
 */
export const needsCorrection = (
  user: UserDoc,
  { buildingId, before }: TimeZoneCorrection,
): boolean => {
  const memberships = listMemberships(user);
  return (
    user.timeZone === before &&
    user.roles.length === 0 &&
    memberships.length > 0 &&
    memberships.every((membership) => membership.buildingId === buildingId)
  );
};

export const correctTimeZonesJob: JobKind<"iam", TimeZoneCorrection> = {
  kind: JOB_KIND,
  async run({ data }, { store }) {
    const residentsFilter = {
      timeZone: data.before,
      "residencies.buildingId": data.buildingId,
    };
    const residents = await users(store.db).find(residentsFilter).toArray();
    const affectedUsers = residents.filter((user) => needsCorrection(user, data));
    for (let offset = 0; offset < affectedUsers.length; offset += BATCH_SIZE)
      await store.inTransaction(async (tx) => {
        const timeZone = data.after;
        for (const { _id } of affectedUsers.slice(offset, offset + BATCH_SIZE))
          publishUpdated(tx, await changeUser(tx, _id, () => ({ timeZone })), {
            timeZone,
          });
      });
    return async () => {};
  },
  ...untilDone,
};
