/** Restores a unit's residents and contacts when its retirement is undone. */
import type { Tx } from "#backbone";
import {
  type ContactDoc,
  contactKey,
  listRecordIds,
  toStay,
} from "../contacts/contacts.ts";
import { trackFirstDay } from "../contacts/first-day.ts";
import { formerStays } from "../contacts/former-stays.ts";
import { publishContactListUpdated } from "../events.ts";
import type { UnitDoc } from "../model.ts";
import {
  contacts,
  loadTimeZone,
  removedContacts,
  residencies,
  retirementSnapshots,
} from "../repository.ts";
import { continueResidency } from "../residencies/change-stay.ts";
import { hasEnded } from "../residencies/stay.ts";

/**
 * Saves a snapshot of the unit's residents and contacts, so that its retirement can be undone. Call it before they are
 * removed.
 */
export async function savePeopleSnapshot(
  tx: Tx<"residency">,
  unitId: string,
): Promise<void> {
  const residentsFilter = {
    unitId,
    status: { $in: ["verified" as const, "upcoming" as const] },
  };
  const residents = await residencies(tx).find(residentsFilter).toArray();
  const snapshot = {
    at: tx.now,
    contacts: await contacts(tx).find({ unitId }).toArray(),
    residents: residents.map(({ _id, userId }) => ({ _id, userId })),
  };
  await retirementSnapshots(tx).replaceOne({ _id: unitId }, snapshot, { upsert: true });
}

/**
 * Restores the unit's residents and contacts from the snapshot taken at its retirement. The snapshot expires after 30
 * days. After that, only the names of owners and tenants who had no account can be restored.
 * @param unit the unit, already restored
 */
export async function restorePeople(
  tx: Tx<"residency">,
  unit: UnitDoc,
  removedAt: Date,
  actorId: string,
): Promise<void> {
  const { _id: unitId, buildingId } = unit;
  const snapshot = await retirementSnapshots(tx).findOneAndDelete({
    _id: unitId,
    at: removedAt,
  });
  const $in = snapshot?.residents.map(({ _id }) => _id) ?? [];
  for (const old of await residencies(tx).find({ _id: { $in } }).toArray()) {
    const stay = toStay(old);
    if (!hasEnded(stay, await loadTimeZone(tx, old), tx.now))
      await continueResidency(tx, old, { stay, actorId, isRestored: true });
  }
  const entries = new Map(snapshot?.contacts.map((contact) => [contact._id, contact]));
  const ids = new Set(snapshot?.contacts.map(({ id }) => id));
  const removedFilter = { buildingId, unitId, removedAt };
  for (const { removedAt: _, ...contact } of await removedContacts(tx)
    .find(removedFilter)
    .toArray()) {
    const key = contactKey(contact);
    const _id = entries.has(key) ? `${key} ${contact.id}` : key;
    if (contact.name && !ids.has(contact.id)) entries.set(_id, { ...contact, _id });
  }
  await removedContacts(tx).deleteMany(removedFilter);
  // The manager who sent an invitation or approved an e-mail address may have lost the role since. So the invitations
  // are dropped, and the manager who restores the unit becomes the approver (`vouchedBy`).
  const restoredContacts = [...entries.values()].map(
    ({ invitation: _, ...contact }): ContactDoc => ({
      ...contact,
      vouchedBy: contact.vouchedBy === null ? null : actorId,
      isRestored: true,
    }),
  );
  if (restoredContacts.length > 0) await contacts(tx).insertMany(restoredContacts);
  await formerStays(tx).deleteMany({
    _id: { $in: restoredContacts.flatMap(listRecordIds) },
  });
  publishContactListUpdated(tx, buildingId, actorId, { added: restoredContacts.length });
}

/**
 * Prevents a duplicate when a manager enters a person who was just restored with the unit. If such a contact exists, it
 * is deleted and returned with the new values merged in. Otherwise the new contact is returned unchanged.
 */
export async function mergeWithRestoredContact(
  tx: Tx<"residency">,
  newContact: ContactDoc,
): Promise<ContactDoc> {
  const { _id, unitId, name, email, phone, relation, from, to } = newContact;
  const $or = [{ _id }, ...(name ? [{ name, ...(email && { email: null }) }] : [])];
  const restoredContact = await contacts(tx).findOneAndDelete({
    unitId,
    isRestored: true,
    $or,
  });
  if (!restoredContact) return newContact;
  const { isRestored: _, ...old } = restoredContact;
  const newValues = Object.entries({ name, email, phone, relation, from, to });
  const next = { ...old, ...Object.fromEntries(newValues.filter(([, value]) => value)) };
  return trackFirstDay(old, { ...next, _id: contactKey(next) });
}
