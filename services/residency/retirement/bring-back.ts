/** Undoing a unit's removal gives it its people back. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { type ContactDoc, contactKey, stayOf } from "../contacts/contacts.ts";
import { publishListUpdated } from "../events.ts";
import { newClaim, type ResidencyDoc, type UnitDoc } from "../model.ts";
import {
  contacts,
  removals,
  removedContacts,
  residencies,
  saveResidency,
  zoneOf,
} from "../repository.ts";
import { admit } from "../residencies/admit.ts";
import { isOver } from "../residencies/stay.ts";

/** Call it before the unit is cleared. */
export async function rememberPeople(tx: Tx<"residency">, unitId: string): Promise<void> {
  const joined = { unitId, status: { $in: ["verified" as const, "upcoming" as const] } };
  const residents = await residencies(tx).find(joined).toArray();
  const removal = {
    at: tx.now,
    contacts: await contacts(tx).find({ unitId }).toArray(),
    residents: residents.map(({ _id, userId }) => ({ _id, userId })),
  };
  await removals(tx).replaceOne({ _id: unitId }, removal, { upsert: true });
}

/** A residency that has ended stays so. A new one takes its place, with the same days and rank. */
async function readmit(
  tx: Tx<"residency">,
  unit: UnitDoc,
  old: ResidencyDoc,
  actorId: string,
): Promise<void> {
  const { userId, relation, method, createdAt, contactId } = old;
  const stay = stayOf(old);
  if (!method || isOver(stay, await zoneOf(tx, old), tx.now)) return;
  await saveResidency(tx, { ...old, isContinued: true, version: old.version + 1 }, old);
  const asked: ResidencyDoc = {
    ...newClaim(newId(), userId, unit, relation, createdAt),
    ...(contactId && { contactId }),
    isRestored: true,
  };
  await admit(tx, { unit, old: null, asked, method, actorId, relation, stay });
}

/** Once the removal is forgotten, only the names of owners and tenants without a login are left. @param unit in use again */
export async function bringBack(
  tx: Tx<"residency">,
  unit: UnitDoc,
  removedAt: Date,
  actorId: string,
): Promise<void> {
  const { _id: unitId, buildingId } = unit;
  const removal = await removals(tx).findOneAndDelete({ _id: unitId, at: removedAt });
  const $in = removal?.residents.map(({ _id }) => _id) ?? [];
  for (const old of await residencies(tx).find({ _id: { $in } }).toArray())
    await readmit(tx, unit, old, actorId);
  const entries = new Map(removal?.contacts.map((one) => [one._id, one]));
  const ids = new Set(removal?.contacts.map(({ id }) => id));
  const own = { buildingId, unitId, removedAt };
  for (const { removedAt: _, ...one } of await removedContacts(tx).find(own).toArray()) {
    const key = contactKey(one);
    const _id = entries.has(key) ? `${key} ${one.id}` : key;
    if (one.name && !ids.has(one.id)) entries.set(_id, { ...one, _id });
  }
  await removedContacts(tx).deleteMany(own);
  // Whoever had vouched for them or invited them may have lost that right meanwhile.
  const restored = [...entries.values()].map(
    ({ invitation: _, ...one }): ContactDoc => ({
      ...one,
      vouchedBy: one.vouchedBy === null ? null : actorId,
      isRestored: true,
    }),
  );
  if (restored.length > 0) await contacts(tx).insertMany(restored);
  publishListUpdated(tx, buildingId, actorId, { added: restored.length });
}

/** @returns the restored entry that a new one repeats, with what that adds; otherwise the new one */
export async function takeRestored(
  tx: Tx<"residency">,
  entry: ContactDoc,
): Promise<ContactDoc> {
  const { _id, unitId, name, email, phone, relation, from, to } = entry;
  const $or = [{ _id }, ...(name ? [{ name, ...(email && { email: null }) }] : [])];
  const found = await contacts(tx).findOneAndDelete({ unitId, isRestored: true, $or });
  if (!found) return entry;
  const { isRestored: _, ...old } = found;
  const said = Object.entries({ name, email, phone, relation, from, to });
  const next = { ...old, ...Object.fromEntries(said.filter(([, value]) => value)) };
  return { ...next, _id: contactKey(next) };
}
