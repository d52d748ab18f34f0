/**
 * Ends the invitations to retired buildings, their deputies' terms, and the roles of their caretakers and tradespeople.
 * Managers keep theirs.
 */
import type { Tx } from "#backbone";
import { defineRetiredBuildingsJob } from "#shared/directory/retired-buildings";
import type { IamDeps } from "../deps.ts";
import { deputies } from "../deputies/deputy.ts";
import { endTermInBuildings } from "../deputies/terms.ts";
import { staffInvitations } from "../invitations/staff-invitations.ts";
import { users } from "../repository.ts";
import { dismiss, WORKER_ROLES } from "./appointments.ts";

const SYSTEM_ACTOR_ID = "system:iam";

export async function closeBuildings(
  tx: Tx<"iam">,
  deps: IamDeps,
  buildingIds: string[],
  actorId: string,
): Promise<void> {
  const filter: object = {
    buildingId: { $in: buildingIds },
    role: { $in: WORKER_ROLES },
  };
  await staffInvitations(tx).deleteMany({ buildingId: { $in: buildingIds } });
  for (const term of await deputies(tx)
    .find({ buildingIds: { $in: buildingIds } })
    .toArray())
    await endTermInBuildings(tx, deps, term, buildingIds, actorId);
  for (const user of await users(tx)
    .find({ roles: { $elemMatch: filter } })
    .toArray())
    for (const grant of user.roles)
      if (
        WORKER_ROLES.includes(grant.role) &&
        buildingIds.includes(grant.buildingId ?? "")
      )
        await dismiss(tx, deps, user._id, { grant, actorId });
}

export const retiredBuildingsJob = defineRetiredBuildingsJob<"iam">(
  (tx, retiredIds, { deps }) => closeBuildings(tx, deps, retiredIds, SYSTEM_ACTOR_ID),
);
