/** Keeps a copy of each user's residencies in the account, because they decide which buildings the user can access. */
import type { HandlersOf, Tx } from "#backbone";
import type { IamDeps } from "../deps.ts";
import { endUntrustedTerms } from "../deputies/trust.ts";
import { publishUpdated } from "../events.ts";
import { type ResidencyCopy, withResidency } from "../model.ts";
import { changeUser, users } from "../repository.ts";

async function saveResidency(
  tx: Tx<"iam">,
  userId: string,
  incoming: ResidencyCopy,
  { invalidateActorCache }: IamDeps,
): Promise<void> {
  const user = await users(tx).findOne({ _id: userId });
  const residencies = user && withResidency(user.residencies, incoming);
  if (!residencies) return;
  await users(tx).updateOne(
    { _id: userId },
    { $set: { residencies }, $inc: { version: 1 } },
  );
  tx.afterCommit(() => invalidateActorCache(userId));
}

/**
 * Gives the user the building's time zone if the account still has the default, UTC. Otherwise the user's quiet hours
 * and digest e-mails would be at the wrong local time.
 */
async function adoptTimeZone(
  tx: Tx<"iam">,
  userId: string,
  timeZone: string,
): Promise<void> {
  const user = await users(tx).findOne({ _id: userId });
  if (user?.timeZone !== "UTC" || timeZone === "UTC") return;
  publishUpdated(tx, await changeUser(tx, userId, () => ({ timeZone })), { timeZone });
}

export const onResident = {
  "resident.verified": async ({ payload }, tx, { deps }) => {
    const { residencyId, userId, buildingId, unitId, relation, version } = payload;
    await saveResidency(
      tx,
      userId,
      { residencyId, buildingId, unitId, relation, verified: true, version },
      deps,
    );
    if (payload.timeZone) await adoptTimeZone(tx, userId, payload.timeZone);
  },
  "resident.unverified": async ({ payload, timestamp }, tx, { deps }) => {
    const { residencyId, userId, buildingId, unitId, version, actorId } = payload;
    await saveResidency(
      tx,
      userId,
      { residencyId, buildingId, unitId, relation: "", verified: false, version },
      deps,
    );
    if (payload.reason === "revoked")
      await endUntrustedTerms(tx, deps, { userId, buildingId, actorId }, timestamp);
  },
  /**
   * Copies the residency's relation (such as owner or tenant) and status. The event's dates are not copied, because
   * permissions don't use them.
   */
  "residency.updated": async ({ payload }, tx, { deps }) => {
    const { residencyId, userId, buildingId, unitId, relation, version, status } =
      payload;
    const verified = status === "verified";
    await saveResidency(
      tx,
      userId,
      { residencyId, buildingId, unitId, relation, verified, version },
      deps,
    );
  },
} satisfies HandlersOf<"iam">;
