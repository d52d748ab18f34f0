/** A deputy's term rests on a manager's trust, so it ends when the person is removed. A move-out doesn't end it. */
import type { Tx } from "#backbone";
import { type AccessProfile, can, listBuildings } from "#shared/access/rights";
import { isAdmin } from "#shared/actor";
import type { IamDeps } from "../deps.ts";
import { listMemberships, type UserDoc } from "../model.ts";
import { users } from "../repository.ts";
import { type DeputyDoc, deputies } from "./deputy.ts";
import { endTermInBuildings } from "./terms.ts";

type Person = Pick<UserDoc, "roles" | "residencies">;

/** Returns the person's roles and residencies, without the roles that these terms have granted. */
export const listOwnReasons = (person: Person, terms: readonly DeputyDoc[]) => ({
  roles: person.roles.filter(
    ({ role, buildingId }) =>
      role !== "manager" ||
      !terms.some(({ granted }) => granted?.includes(buildingId ?? "")),
  ),
  memberships: listMemberships(person),
});

/**
 * Returns the buildings in which a term ends when its deputy is removed from the building `removedFromId`. For example,
 * a caretaker of A is a deputy in A and B. If he is removed from A, he stays a deputy in B only if he lives in B, or
 * still works for some building.
 * @param ownReasons the reasons that remain after the removal
 */
export function listUntrustedBuildings(
  { buildingIds }: DeputyDoc,
  ownReasons: AccessProfile,
  removedFromId: string | null,
): string[] {
  const hasJob = isAdmin(ownReasons) || listBuildings(ownReasons, "desk").length > 0;
  return buildingIds.filter(
    (id) => id === removedFromId || !(hasJob || can(ownReasons, "visit", id)),
  );
}

/**
 * Ends the running and planned terms of somebody who has lost a job, or whose residency was revoked.
 * @param removedAt the time of the removal. A later appointment was made in spite of it, and stays.
 */
export async function endUntrustedTerms(
  tx: Tx<"iam">,
  deps: IamDeps,
  removal: { userId: string; buildingId: string | null; actorId: string },
  removedAt?: Date,
): Promise<void> {
  const { userId, buildingId, actorId } = removal;
  const terms = await deputies(tx).find({ userId }).toArray();
  const user = terms.length > 0 && (await users(tx).findOne({ _id: userId }));
  if (!user) return;
  const ownReasons = listOwnReasons(user, terms);
  for (const term of terms) {
    const endedIds = listUntrustedBuildings(term, ownReasons, buildingId);
    if (endedIds.length > 0 && !(removedAt && term.createdAt > removedAt))
      await endTermInBuildings(tx, deps, term, endedIds, actorId);
  }
}
