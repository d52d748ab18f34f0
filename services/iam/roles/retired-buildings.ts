/**
 * Ends the invitations to retired buildings, their deputies' terms, and the roles of their caretakers and tradespeople.
 * Managers keep theirs.
 */
import { type JobKind, type Tx, untilDone } from "#backbone";
import type { RoleGrant } from "#shared/actor";
import { defineRetiredBuildingsJob } from "#shared/directory/retired-buildings";
import type { IamDeps } from "../deps.ts";
import { deputies } from "../deputies/deputy.ts";
import { endTermInBuildings } from "../deputies/terms.ts";
import { staffInvitations } from "../invitations/staff-invitations.ts";
import { users } from "../repository.ts";
import { dismiss, WORKER_ROLES } from "./appointments.ts";

const SYSTEM_ACTOR_ID = "system:iam";

/**
 * Revokes one role in a retired building. Each role has its own transaction, because one transaction for a large staff
 * would conflict with every change to any of their accounts, and start again.
 */
export const dismissWorkerJob: JobKind<
  "iam",
  { userId: string; grant: RoleGrant; actorId: string }
> = {
  kind: "dismiss-worker",
  run:
    async ({ data: { userId, ...appointment } }, { deps }) =>
    async (tx) => {
      await dismiss(tx, deps, userId, appointment);
    },
  ...untilDone,
};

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
  const workers = await users(tx)
    .find({ roles: { $elemMatch: filter } })
    .toArray();
  const jobs = workers.flatMap(({ _id: userId, roles }) =>
    roles
      .filter(
        ({ role, buildingId }) =>
          WORKER_ROLES.includes(role) && buildingIds.includes(buildingId ?? ""),
      )
      .map((grant) => ({
        kind: dismissWorkerJob.kind,
        key: `${grant.buildingId}/${grant.role}/${userId}`,
        data: { userId, grant, actorId },
      })),
  );
  await tx.schedule(...jobs);
}

export const retiredBuildingsJob = defineRetiredBuildingsJob<"iam">(
  (tx, retiredIds, { deps }) => closeBuildings(tx, deps, retiredIds, SYSTEM_ACTOR_ID),
);
