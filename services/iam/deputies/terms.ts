/** Grants and revokes the roles of deputies when their time begins and ends. */

import { type JobKind, type Tx, untilDone } from "#backbone";
import { isManagerOf } from "#shared/actor";
import type { IamDeps } from "../deps.ts";
import { publishDeputy } from "../events.ts";
import { roleGrant, type UserDoc } from "../model.ts";
import { changeRole } from "../roles/change-role.ts";
import { type DeputyDoc, deputies } from "./deputy.ts";

const DEPUTY_TIMER = "deputy";
/** The actor when the time is over. */
const BY_CALENDAR = "system:iam";
/** Begins or ends the time if it is due, and sets the timer for the next step. */
export async function advance(
  tx: Tx<"iam">,
  deps: IamDeps,
  deputy: DeputyDoc,
): Promise<DeputyDoc> {
  if (deputy.to <= tx.now) {
    await leaveBuildings(tx, deps, deputy, deputy.buildingIds, BY_CALENDAR);
    return deputy;
  }
  const begins = deputy.granted === undefined && deputy.from <= tx.now;
  const next = begins ? await begin(tx, deps, deputy) : deputy;
  await tx.reschedule({
    kind: DEPUTY_TIMER,
    key: next._id,
    data: { deputyId: next._id },
    dueAt: next.granted === undefined ? next.from : next.to,
  });
  return next;
}

async function begin(
  tx: Tx<"iam">,
  deps: IamDeps,
  deputy: DeputyDoc,
): Promise<DeputyDoc> {
  const { _id, userId, namedById, buildingIds, to } = deputy;
  const actorId = namedById ?? BY_CALENDAR;
  const granted: string[] = [];
  for (const id of buildingIds) {
    const grant = roleGrant("manager", id);
    const isNew = await changeRole(tx, deps, userId, {
      grant,
      to: "granted",
      actorId,
      until: to,
    });
    // Otherwise the end of an earlier time, which comes at the same moment, would revoke it.
    if (isNew || (await keepRole(tx, userId, id))) granted.push(id);
  }
  await deputies(tx).updateOne({ _id }, { $set: { granted } });
  return { ...deputy, granted };
}

/** Ends the deputy's time in some of the buildings. */
export async function leaveBuildings(
  tx: Tx<"iam">,
  deps: IamDeps,
  deputy: DeputyDoc,
  left: readonly string[],
  actorId: string,
): Promise<void> {
  const { _id, userId, buildingIds, granted = [] } = deputy;
  for (const id of granted.filter((one) => left.includes(one)))
    await changeRole(tx, deps, userId, {
      grant: roleGrant("manager", id),
      to: "revoked",
      actorId,
    });
  const all = deputies(tx);
  const stays = (id: string): boolean => !left.includes(id);
  if (buildingIds.some(stays)) {
    const rest = {
      buildingIds: buildingIds.filter(stays),
      ...(deputy.granted && { granted: granted.filter(stays) }),
    };
    await all.updateOne(
      { _id },
      { $set: { ...rest, updatedAt: tx.now }, $inc: { version: 1 } },
    );
    return;
  }
  await all.deleteOne({ _id });
  await tx.unschedule({ kind: DEPUTY_TIMER, key: _id });
  publishDeputy(tx, "ended", { ...deputy, version: deputy.version + 1 }, actorId);
}

/** When somebody no longer manages a building, they are no deputy there, and neither are those they have named. */
export async function endDeputies(
  tx: Tx<"iam">,
  deps: IamDeps,
  userId: string,
  buildingId: string,
  actorId: string,
): Promise<void> {
  const found = await deputies(tx)
    .find({ buildingIds: buildingId, $or: [{ userId }, { namedById: userId }] })
    .toArray();
  for (const one of found) await leaveBuildings(tx, deps, one, [buildingId], actorId);
}

/** The deputies that a former administrator has named stay only where that person is a manager. */
export async function endNamedBy(
  tx: Tx<"iam">,
  deps: IamDeps,
  namer: UserDoc,
  actorId: string,
): Promise<void> {
  const all = deputies(tx);
  for (const one of await all.find({ namedById: namer._id }).toArray()) {
    const left = one.buildingIds.filter((id) => !isManagerOf(namer, id));
    if (left.length > 0) await leaveBuildings(tx, deps, one, left, actorId);
  }
}

/**
 * The end of their current time no longer revokes the role: they have become a manager for good, or deputy once more.
 * @returns false if they are no deputy there
 */
export async function keepRole(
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
      if (deputy) await advance(tx, deps, deputy);
    },
  ...untilDone,
};
