/**
 * Codes, invitations and entries of the contact list let people in on a manager's word, and end with that manager's
 * right. Those who have moved in stay, and so do the entries' data.
 */
import type { Tx } from "#backbone";
import { publishCodeRevoked, publishListUpdated } from "../events.ts";
import { codes, contacts, units } from "../repository.ts";

type ResidencyTx = Tx<"residency">;

export interface Lapse {
  /** The former manager. */
  userId: string;
  actorId: string;
  /** Returns those of the buildings that they no longer manage. */
  lost(buildingIds: string[]): Promise<string[]>;
}

export async function endWaysIn(tx: ResidencyTx, lapse: Lapse): Promise<void> {
  await revokeCodes(tx, lapse);
  await lapseContacts(tx, lapse);
}

async function revokeCodes(tx: ResidencyTx, { userId, actorId, lost }: Lapse) {
  const usable = await codes(tx)
    .find({
      createdBy: userId,
      revokedAt: null,
      expiresAt: { $gt: tx.now },
      $expr: { $lt: ["$uses", "$maxUses"] },
    })
    .toArray();
  const found = await units(tx)
    .find({ _id: { $in: usable.map(({ unitId }) => unitId) } })
    .toArray();
  for (const buildingId of await lost(found.map((unit) => unit.buildingId))) {
    const there = new Set(
      found.flatMap((unit) => (unit.buildingId === buildingId ? unit._id : [])),
    );
    const ended = usable.filter(({ unitId }) => there.has(unitId));
    await codes(tx).updateMany(
      { _id: { $in: ended.map(({ _id }) => _id) } },
      { $set: { revokedAt: tx.now } },
    );
    for (const code of ended) publishCodeRevoked(tx, code, buildingId, actorId);
  }
}

async function lapseContacts(tx: ResidencyTx, { userId, actorId, lost }: Lapse) {
  const [vouched, invited] = [{ vouchedBy: userId }, { "invitation.sentBy": userId }];
  const found = await contacts(tx)
    .find({ $or: [vouched, invited] }, { projection: { buildingId: 1 } })
    .toArray();
  for (const buildingId of await lost(found.map((one) => one.buildingId))) {
    await contacts(tx).updateMany(
      { buildingId, ...vouched },
      { $set: { vouchedBy: null } },
    );
    await contacts(tx).updateMany(
      { buildingId, ...invited },
      { $unset: { invitation: "" } },
    );
    const changed = found.filter((one) => one.buildingId === buildingId).length;
    publishListUpdated(tx, buildingId, actorId, { changed });
  }
}
