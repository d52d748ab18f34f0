/** Updates memberships when residencies change. */
import type { HandlersOf, Tx } from "#backbone";
import type { IamDeps } from "../deps.ts";
import { publishUpdated } from "../events.ts";
import { type KnownResidency, withResidency } from "../model.ts";
import { changeUser, users } from "../repository.ts";

async function remember(
  tx: Tx<"iam">,
  userId: string,
  incoming: KnownResidency,
  { sessionChanged }: IamDeps,
): Promise<void> {
  const user = await users(tx).findOne({ _id: userId });
  const residencies = user && withResidency(user.residencies, incoming);
  if (!residencies) return;
  await users(tx).updateOne(
    { _id: userId },
    { $set: { residencies }, $inc: { version: 1 } },
  );
  tx.afterCommit(() => sessionChanged(userId));
}

/** Accounts start with UTC if the app sends no time zone. Quiet hours and digests would then come at the wrong time. */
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
    await remember(
      tx,
      userId,
      { residencyId, buildingId, unitId, relation, verified: true, version },
      deps,
    );
    if (payload.timeZone) await adoptTimeZone(tx, userId, payload.timeZone);
  },
  "resident.unverified": async ({ payload }, tx, { deps }) => {
    const { residencyId, userId, buildingId, unitId, version } = payload;
    await remember(
      tx,
      userId,
      { residencyId, buildingId, unitId, relation: "", verified: false, version },
      deps,
    );
  },
  /** Only a change between owner and tenant matters; other dates are irrelevant here. */
  "residency.updated": async ({ payload }, tx, { deps }) => {
    const { residencyId, userId, buildingId, unitId, relation, version, status } =
      payload;
    const verified = status === "verified";
    await remember(
      tx,
      userId,
      { residencyId, buildingId, unitId, relation, verified, version },
      deps,
    );
  },
} satisfies HandlersOf<"iam">;
