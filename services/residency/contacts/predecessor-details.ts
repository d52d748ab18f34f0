/**
 * Finds and erases the e-mail address and phone number that a contact keeps of a previous person, such as the unit's
 * seller, so that the sale can be undone.
 */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { contacts, retirementSnapshots } from "../repository.ts";
import type { ContactDoc, Predecessor } from "./contacts.ts";

type IsMatch = (predecessor: Predecessor, contact: ContactDoc) => boolean;

/** Returns a copy of the contact in which the matching previous people have no address and no phone number. */
export function withoutPredecessorDetails(
  contact: ContactDoc,
  isMatch: IsMatch = () => true,
): ContactDoc {
  const predecessors = contact.predecessors?.map((predecessor) => {
    const { contactDetails: _, ...anonymous } = predecessor;
    return isMatch(predecessor, contact) ? anonymous : predecessor;
  });
  return { ...contact, ...(predecessors && { predecessors }) };
}

/** The conditions that select contacts, and the snapshots of retired units that have copies of such contacts. */
interface Holders {
  contact: object;
  snapshot: object;
}

const byEmail = (email: string): Holders => ({
  contact: { "predecessors.contactDetails.email": email },
  snapshot: { "contacts.predecessors.contactDetails.email": email },
});

async function eraseDetails(
  tx: Tx<"residency">,
  holders: Holders,
  isMatch: IsMatch,
): Promise<void> {
  const erase = (contact: ContactDoc) => withoutPredecessorDetails(contact, isMatch);
  for (const contact of await contacts(tx).find(holders.contact).toArray())
    await contacts(tx).replaceOne({ _id: contact._id }, erase(contact));
  for (const snapshot of await retirementSnapshots(tx).find(holders.snapshot).toArray())
    await retirementSnapshots(tx).updateOne(
      { _id: snapshot._id },
      { $set: { contacts: snapshot.contacts.map(erase) } },
    );
}

export const eraseDetailsWithEmail = (
  tx: Tx<"residency">,
  email: string,
): Promise<void> =>
  eraseDetails(
    tx,
    byEmail(email),
    ({ contactDetails }) => contactDetails?.email === email,
  );

export const eraseDetailsOfRecords = (
  tx: Tx<"residency">,
  unitId: string,
  recordIds: readonly string[],
): Promise<void> =>
  eraseDetails(
    tx,
    { contact: { unitId, predecessors: { $exists: true } }, snapshot: { _id: unitId } },
    ({ recordId }, { id }) => recordIds.includes(recordId ?? id),
  );

/** Returns the previous people with this e-mail address, each in the form of the contact that they once were. */
export async function loadFormerContacts(db: Db, email: string): Promise<ContactDoc[]> {
  const holders = byEmail(email);
  const contactDocs = await contacts(db).find(holders.contact).toArray();
  const snapshots = await retirementSnapshots(db).find(holders.snapshot).toArray();
  return [...contactDocs, ...snapshots.flatMap(({ contacts }) => contacts)].flatMap(
    ({ _id, id, buildingId, unitId, createdAt, predecessors = [] }) => {
      const fields = { _id, id, buildingId, unitId, createdAt, userId: null };
      return predecessors
        .filter(({ contactDetails }) => contactDetails?.email === email)
        .map(({ name, relation = null, from, to, contactDetails }) => ({
          ...fields,
          name,
          relation,
          from,
          to,
          email,
          ...contactDetails,
        }));
    },
  );
}
