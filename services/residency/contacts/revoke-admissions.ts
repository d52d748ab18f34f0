/**
 * Codes, invitations and entries of the contact list let people in on a manager's word, and end with that manager's
 * right. Those who have moved in stay, and so do the entries' data.
 */
import type { Tx } from "#backbone";
import { publishCodeRevoked, publishListUpdated } from "../events.ts";
import type { CodeDoc, UnitDoc } from "../model.ts";
import { CODES, CONTACTS, UNITS } from "../repository.ts";
import type { ContactDoc } from "./contacts.ts";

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
  const codes = tx.collection<CodeDoc>(CODES);
  const usable = await codes
    .find({
      createdBy: userId,
      revokedAt: null,
      expiresAt: { $gt: tx.now },
      $expr: { $lt: ["$uses", "$maxUses"] },
    })
    .toArray();
  const units = await tx
    .collection<UnitDoc>(UNITS)
    .find({ _id: { $in: usable.map(({ unitId }) => unitId) } })
    .toArray();
  for (const buildingId of await lost(units.map((unit) => unit.buildingId))) {
    const there = new Set(
      units.flatMap((unit) => (unit.buildingId === buildingId ? unit._id : [])),
    );
    const ended = usable.filter(({ unitId }) => there.has(unitId));
    await codes.updateMany(
      { _id: { $in: ended.map(({ _id }) => _id) } },
      { $set: { revokedAt: tx.now } },
    );
    for (const code of ended) publishCodeRevoked(tx, code, buildingId, actorId);
  }
}

async function lapseContacts(tx: ResidencyTx, { userId, actorId, lost }: Lapse) {
  const contacts = tx.collection<ContactDoc>(CONTACTS);
  const [vouched, invited] = [{ vouchedBy: userId }, { "invitation.sentBy": userId }];
  const found = await contacts
    .find({ $or: [vouched, invited] }, { projection: { buildingId: 1 } })
    .toArray();
  for (const buildingId of await lost(found.map((one) => one.buildingId))) {
    await contacts.updateMany({ buildingId, ...vouched }, { $set: { vouchedBy: null } });
    await contacts.updateMany({ buildingId, ...invited }, { $unset: { invitation: "" } });
    const changed = found.filter((one) => one.buildingId === buildingId).length;
    publishListUpdated(tx, buildingId, actorId, { changed });
  }
}
