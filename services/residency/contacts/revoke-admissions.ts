/**
 * When a manager loses the role, this module revokes the ways of joining that the manager had set up: codes,
 * invitations, and approved e-mail addresses on the contact list. Residents who have already joined keep their access,
 * and the contacts keep their data. The other managers are told which units need new invitations.
 */
import type { Tx } from "#backbone";
import type { DbOrTx } from "#shared/mongo/collection";
import { publishCodeRevoked, publishContactListUpdated } from "../events.ts";
import { codes, contacts, units } from "../repository.ts";
import { toLocalDay } from "../residencies/stay.ts";
import { buildNotJoinedFilter } from "./invitations.ts";

type ResidencyTx = Tx<"residency">;

const MAX_NAMED_UNITS = 20;

interface LostManagerRole {
  /** The user id of the former manager. */
  userId: string;
  buildingId: string;
  actorId: string;
}

/** Returns the codes that these managers have created and that still work, each with its building. */
export async function findUsableCodes(source: DbOrTx, userIds: string[], now: Date) {
  const codeDocs = await codes(source)
    .find({
      createdBy: { $in: userIds },
      revokedAt: null,
      expiresAt: { $gt: now },
      $expr: { $lt: ["$uses", "$maxUses"] },
    })
    .toArray();
  const unitDocs = await units(source)
    .find({ _id: { $in: codeDocs.map(({ unitId }) => unitId) } })
    .toArray();
  const buildingIds = new Map(unitDocs.map(({ _id, buildingId }) => [_id, buildingId]));
  return codeDocs.map((code) => ({
    ...code,
    buildingId: buildingIds.get(code.unitId) ?? "",
  }));
}

export async function revokeCodesAndInvitations(
  tx: ResidencyTx,
  lostRole: LostManagerRole,
): Promise<void> {
  const unitIds = [
    ...(await revokeCodes(tx, lostRole)),
    ...(await revokeContactApprovals(tx, lostRole)),
  ];
  const unitDocs = await units(tx)
    .find({ _id: { $in: unitIds } }, { sort: { nameKey: 1 } })
    .toArray();
  if (unitDocs.length > 0)
    tx.publish("invitation.lapsed", {
      buildingId: lostRole.buildingId,
      formerManagerId: lostRole.userId,
      unitNames: unitDocs.slice(0, MAX_NAMED_UNITS).map(({ name }) => name),
      unitCount: unitDocs.length,
    });
}

/** @returns the ids of the units whose codes were revoked */
async function revokeCodes(
  tx: ResidencyTx,
  { userId, buildingId, actorId }: LostManagerRole,
): Promise<string[]> {
  const codesToRevoke = (await findUsableCodes(tx, [userId], tx.now)).filter(
    (code) => code.buildingId === buildingId,
  );
  await codes(tx).updateMany(
    { _id: { $in: codesToRevoke.map(({ _id }) => _id) } },
    { $set: { revokedAt: tx.now } },
  );
  for (const code of codesToRevoke) publishCodeRevoked(tx, code, buildingId, actorId);
  return codesToRevoke.map(({ unitId }) => unitId);
}

/** @returns the ids of the units in which somebody has lost their way to join */
async function revokeContactApprovals(
  tx: ResidencyTx,
  { userId, buildingId, actorId }: LostManagerRole,
): Promise<string[]> {
  const approved = { buildingId, vouchedBy: userId };
  const invited = { buildingId, "invitation.sentBy": userId };
  const changed = await contacts(tx).countDocuments({ $or: [approved, invited] });
  if (changed === 0) return [];
  const unitIds = await contacts(tx).distinct("unitId", {
    ...buildNotJoinedFilter(buildingId, toLocalDay(tx.now, "UTC")),
    email: { $ne: null },
    $or: [invited, { ...approved, invitation: { $exists: false } }],
  });
  await contacts(tx).updateMany(approved, { $set: { vouchedBy: null } });
  await contacts(tx).updateMany(invited, { $unset: { invitation: "" } });
  publishContactListUpdated(tx, buildingId, actorId, { changed });
  return unitIds;
}
