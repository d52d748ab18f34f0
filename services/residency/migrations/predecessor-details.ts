/**
 * A migration that erases the addresses and phone numbers of sellers, which releases up to 2.0.0 kept in the buyer's
 * contact after the seller had deleted their account, and in the contacts of retired units.
 */
import type { Db } from "mongodb";
import { type Call, type JobKind, untilDone } from "#backbone";
import type { DomainMigration } from "#shared/domain/parts";
import { nameKey } from "#shared/text/name-key";
import type { ContactDoc, Predecessor } from "../contacts/contacts.ts";
import { eraseDetailsOfRecords } from "../contacts/predecessor-details.ts";
import {
  contacts,
  removedContacts,
  residencies,
  retirementSnapshots,
} from "../repository.ts";

const KIND = "erase-predecessor-details";
const HAS_DETAILS = { "predecessors.contactDetails": { $exists: true } };

async function loadContactsWithDetails(db: Db, unitId?: string): Promise<ContactDoc[]> {
  const filter = { ...HAS_DETAILS, ...(unitId && { unitId }) };
  const copies = retirementSnapshots(db).aggregate<ContactDoc>([
    { $match: unitId ? { _id: unitId } : {} },
    { $unwind: "$contacts" },
    { $replaceWith: "$contacts" },
    { $match: filter },
  ]);
  return [...(await contacts(db).find(filter).toArray()), ...(await copies.toArray())];
}

export const eraseDeletedSellers: DomainMigration<"residency"> = async (db, _, store) => {
  await removedContacts(db).updateMany(HAS_DETAILS, {
    $unset: { "predecessors.$[].contactDetails": "" },
  });
  const unitIds = new Set(
    (await loadContactsWithDetails(db)).map(({ unitId }) => unitId),
  );
  for (const unitId of unitIds)
    await store.inTransaction((tx) =>
      tx.schedule({ kind: KIND, key: unitId, data: { unitId } }),
    );
};

/**
 * A deleted account's address is stored nowhere, so only two traces show the deletion: the seller had joined the unit,
 * or another contact in the building has the seller's name and has lost its account since the sale.
 */
async function hasDeletedAccount(
  db: Db,
  call: Call,
  { id, buildingId, unitId }: ContactDoc,
  { recordId = id, name, replacedAt }: Predecessor,
): Promise<boolean> {
  const residency = await residencies(db).findOne({ unitId, contactId: recordId });
  if (residency)
    return !(await call("iam.userExists", { userId: residency.userId })).exists;
  const erasedContacts = await contacts(db)
    .find({ buildingId, "formerLogin.deletedAt": { $gt: replacedAt } })
    .toArray();
  return erasedContacts.some((other) => nameKey(other.name ?? "") === nameKey(name));
}

export const eraseDeletedSellersJob: JobKind<"residency", { unitId: string }> = {
  kind: KIND,
  async run({ data: { unitId } }, { store: { db }, call }) {
    const recordIds: string[] = [];
    for (const contact of await loadContactsWithDetails(db, unitId))
      for (const predecessor of contact.predecessors ?? [])
        if (await hasDeletedAccount(db, call, contact, predecessor))
          recordIds.push(predecessor.recordId ?? contact.id);
    return (tx) => eraseDetailsOfRecords(tx, unitId, recordIds);
  },
  ...untilDone,
};
