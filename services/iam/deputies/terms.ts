/** Grants a deputy the manager role when the deputy's term begins, and revokes the role when the term ends. */

import { type JobKind, type Tx, untilDone } from "#backbone";
import { isManagerOf } from "#shared/actor";
import type { IamDeps } from "../deps.ts";
import { publishDeputy } from "../events.ts";
import { buildRoleGrant, type UserDoc } from "../model.ts";
import { changeRole } from "../roles/change-role.ts";
import { type DeputyDoc, deputies } from "./deputy.ts";

const DEPUTY_TIMER = "deputy";
/** The actor id for changes that no user makes, such as the expiry of a deputy's term. */
export const SYSTEM_ACTOR_ID = "system:iam";
/**
 * Begins or ends the term of a deputy (a temporary manager) if its start or end time has come. If the term is not over,
 * also schedules a job for its start or, once it has begun, for its end.
 */
export async function advanceTerm(
  tx: Tx<"iam">,
  deps: IamDeps,
  deputy: DeputyDoc,
): Promise<DeputyDoc> {
  if (deputy.to <= tx.now) {
    await endTermInBuildings(tx, deps, deputy, deputy.buildingIds, SYSTEM_ACTOR_ID);
    return deputy;
  }
  const shouldBegin = deputy.granted === undefined && deputy.from <= tx.now;
  const currentTerm = shouldBegin ? await beginTerm(tx, deps, deputy) : deputy;
  await tx.reschedule({
    kind: DEPUTY_TIMER,
    key: currentTerm._id,
    data: { deputyId: currentTerm._id },
    dueAt: currentTerm.granted === undefined ? currentTerm.from : currentTerm.to,
  });
  return currentTerm;
}

async function beginTerm(
  tx: Tx<"iam">,
  deps: IamDeps,
  deputy: DeputyDoc,
): Promise<DeputyDoc> {
  const { _id, userId, namedById, buildingIds, to } = deputy;
  const actorId = namedById ?? SYSTEM_ACTOR_ID;
  const grantedBuildingIds: string[] = [];
  for (const id of buildingIds) {
    const grant = buildRoleGrant("manager", id);
    const isNew = await changeRole(tx, deps, userId, {
      grant,
      to: "granted",
      actorId,
      until: to,
    });
    // The user may already have the manager role from a previous term as deputy, which ends at this moment. The role is
    // then recorded as granted by this term instead, so that the end of the previous term doesn't revoke it.
    if (isNew || (await cancelRoleRevocation(tx, userId, id)))
      grantedBuildingIds.push(id);
  }
  await deputies(tx).updateOne({ _id }, { $set: { granted: grantedBuildingIds } });
  return { ...deputy, granted: grantedBuildingIds };
}

/**
 * Ends the deputy's term in the given buildings, and revokes the roles that the term granted there. Deletes the term if
 * no building remains.
 */
export async function endTermInBuildings(
  tx: Tx<"iam">,
  deps: IamDeps,
  deputy: DeputyDoc,
  endedBuildingIds: readonly string[],
  actorId: string,
): Promise<void> {
  const { _id, userId, buildingIds, granted: grantedBuildingIds = [] } = deputy;
  for (const id of grantedBuildingIds.filter((buildingId) =>
    endedBuildingIds.includes(buildingId),
  ))
    await changeRole(tx, deps, userId, {
      grant: buildRoleGrant("manager", id),
      to: "revoked",
      actorId,
    });
  const collection = deputies(tx);
  const isRemaining = (id: string): boolean => !endedBuildingIds.includes(id);
  if (buildingIds.some(isRemaining)) {
    const remainingFields = {
      buildingIds: buildingIds.filter(isRemaining),
      ...(deputy.granted && { granted: grantedBuildingIds.filter(isRemaining) }),
    };
    await collection.updateOne(
      { _id },
      { $set: { ...remainingFields, updatedAt: tx.now }, $inc: { version: 1 } },
    );
    return;
  }
  await collection.deleteOne({ _id });
  await tx.unschedule({ kind: DEPUTY_TIMER, key: _id });
  publishDeputy(tx, "ended", { ...deputy, version: deputy.version + 1 }, actorId);
}

/**
 * Ends the deputy terms that depend on the user's manager role in a building: the user's own terms as a deputy there,
 * and the terms of the deputies whom the user appointed there. Call it when the user loses that role.
 */
export async function endDeputies(
  tx: Tx<"iam">,
  deps: IamDeps,
  userId: string,
  buildingId: string,
  actorId: string,
): Promise<void> {
  const affectedDeputies = await deputies(tx)
    .find({ buildingIds: buildingId, $or: [{ userId }, { namedById: userId }] })
    .toArray();
  for (const deputy of affectedDeputies)
    await endTermInBuildings(tx, deps, deputy, [buildingId], actorId);
}

/**
 * Ends the terms of the deputies whom a former administrator appointed, except in buildings that this person still
 * manages.
 */
export async function endDeputiesOfFormerAdmin(
  tx: Tx<"iam">,
  deps: IamDeps,
  formerAdmin: UserDoc,
  actorId: string,
): Promise<void> {
  const collection = deputies(tx);
  for (const deputy of await collection.find({ namedById: formerAdmin._id }).toArray()) {
    const endedBuildingIds = deputy.buildingIds.filter(
      (id) => !isManagerOf(formerAdmin, id),
    );
    if (endedBuildingIds.length > 0)
      await endTermInBuildings(tx, deps, deputy, endedBuildingIds, actorId);
  }
}

/**
 * Prevents the end of the user's current term as a deputy from revoking the manager role in this building. Call it when
 * the user becomes a permanent manager there, or begins a further term.
 * @returns false if no current term has granted the role in this building
 */
export async function cancelRoleRevocation(
  tx: Tx<"iam">,
  userId: string,
  buildingId: string,
): Promise<boolean> {
  const { modifiedCount } = await deputies(tx).updateMany(
    { userId, granted: buildingId },
    { $pull: { granted: buildingId } },
  );
  return modifiedCount > 0;
}

export const deputyTimer: JobKind<"iam", { deputyId: string }> = {
  kind: DEPUTY_TIMER,
  run:
    async ({ data: { deputyId } }, { deps }) =>
    async (tx) => {
      const deputy = await deputies(tx).findOne({ _id: deputyId });
      if (deputy) await advanceTerm(tx, deps, deputy);
    },
  ...untilDone,
};
