/**
 * When a manager loses the role, this module revokes the ways of joining that the manager had set up: codes,
 * invitations, and approved e-mail addresses on the contact list. Residents who have already joined keep their access,
 * and the contacts keep their data. The other managers are told which units need new invitations.
 */
import type { Tx } from "#backbone";
import { publishCodeRevoked, publishContactListUpdated } from "../events.ts";
import { codes, contacts, units } from "../repository.ts";
import { toLocalDay } from "../residencies/stay.ts";
import { buildNotJoinedFilter } from "./invitations.ts";

type ResidencyTx = Tx<"residency">;

const MAX_NAMED_UNITS = 20;

export interface LostManagerRole {
  /** The user id of the former manager. */
  userId: string;
  actorId: string;
  /** Returns those of the given buildings that the user no longer manages. */
  filterNoLongerManaged(buildingIds: string[]): Promise<string[]>;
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
  for (const [buildingId, buildingUnits] of Map.groupBy(
    unitDocs,
    (unit) => unit.buildingId,
  ))
    tx.publish("invitation.lapsed", {
      buildingId,
      formerManagerId: lostRole.userId,
      unitNames: buildingUnits.slice(0, MAX_NAMED_UNITS).map(({ name }) => name),
      unitCount: buildingUnits.length,
    });
}

/** @returns the ids of the units whose codes were revoked */
async function revokeCodes(
  tx: ResidencyTx,
  { userId, actorId, filterNoLongerManaged }: LostManagerRole,
): Promise<string[]> {
  const unitIds: string[] = [];
  const usableCodes = await codes(tx)
    .find({
      createdBy: userId,
      revokedAt: null,
      expiresAt: { $gt: tx.now },
      $expr: { $lt: ["$uses", "$maxUses"] },
    })
    .toArray();
  const unitDocs = await units(tx)
    .find({ _id: { $in: usableCodes.map(({ unitId }) => unitId) } })
    .toArray();
  for (const buildingId of await filterNoLongerManaged(
    unitDocs.map((unit) => unit.buildingId),
  )) {
    const buildingUnitIds = new Set(
      unitDocs.flatMap((unit) => (unit.buildingId === buildingId ? unit._id : [])),
    );
    const codesToRevoke = usableCodes.filter(({ unitId }) => buildingUnitIds.has(unitId));
    await codes(tx).updateMany(
      { _id: { $in: codesToRevoke.map(({ _id }) => _id) } },
      { $set: { revokedAt: tx.now } },
    );
    for (const code of codesToRevoke) publishCodeRevoked(tx, code, buildingId, actorId);
    unitIds.push(...buildingUnitIds);
  }
  return unitIds;
}

/** @returns the ids of the units in which somebody has lost their way to join */
async function revokeContactApprovals(
  tx: ResidencyTx,
  { userId, actorId, filterNoLongerManaged }: LostManagerRole,
): Promise<string[]> {
  const unitIds: string[] = [];
  const [approvedByUserFilter, invitedFilter] = [
    { vouchedBy: userId },
    { "invitation.sentBy": userId },
  ];
  const contactDocs = await contacts(tx)
    .find(
      { $or: [approvedByUserFilter, invitedFilter] },
      { projection: { buildingId: 1 } },
    )
    .toArray();
  for (const buildingId of await filterNoLongerManaged(
    contactDocs.map((contact) => contact.buildingId),
  )) {
    const waitingFilter = {
      ...buildNotJoinedFilter(buildingId, toLocalDay(tx.now, "UTC")),
      email: { $ne: null },
      $or: [invitedFilter, { ...approvedByUserFilter, invitation: { $exists: false } }],
    };
    unitIds.push(...(await contacts(tx).distinct("unitId", waitingFilter)));
    await contacts(tx).updateMany(
      { buildingId, ...approvedByUserFilter },
      { $set: { vouchedBy: null } },
    );
    await contacts(tx).updateMany(
      { buildingId, ...invitedFilter },
      { $unset: { invitation: "" } },
    );
    const changedCount = contactDocs.filter(
      (contact) => contact.buildingId === buildingId,
    ).length;
    publishContactListUpdated(tx, buildingId, actorId, { changed: changedCount });
  }
  return unitIds;
}
