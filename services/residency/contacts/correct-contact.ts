import { createFinding, type Finding } from "#shared/tables/findings";
import { nameKey } from "#shared/text/name-key";
import type { ContactDoc, ContactFields, Predecessor } from "./contacts.ts";

/**
 * Returns true if the changes may describe a different person: the contact has no user account, and gets both another
 * name and a later first day. Such an edit can mean a sale or a new tenant, or only a correction.
 */
export const mayBeNewPerson = (
  oldContact: ContactDoc,
  { name = oldContact.name, from }: Partial<ContactFields>,
): boolean =>
  oldContact.userId === null &&
  !!oldContact.name &&
  (from ?? "") > (oldContact.from ?? "") &&
  nameKey(oldContact.name) !== nameKey(name ?? "");

export const buildSaleWarning = (formerName: string, name: string): Finding =>
  createFinding(
    "PERSON_REPLACED",
    `is read as a sale or a move: what ${formerName} was charged before the new first day stays on a separate account. Say which it is with isSamePerson. To undo a saved change, first send the earlier name by itself`,
    { formerName, name },
  );

/**
 * Returns the e-mail address and phone number that a contact gets when its person is replaced, so that nobody receives
 * another person's invoices. After a confirmed sale of the unit, both are null. If the sale is undone, they are the
 * seller's again. Returns undefined for all other edits.
 */
export function chooseContactDetails(
  oldContact: ContactDoc,
  changes: Partial<ContactFields>,
  isSamePerson: boolean | undefined,
): Predecessor["contactDetails"] {
  if (isSamePerson === false && mayBeNewPerson(oldContact, changes))
    return { email: null, phone: null };
  const lastPredecessor = oldContact.predecessors?.at(-1);
  const isUndone =
    lastPredecessor &&
    oldContact.userId === null &&
    changes.name !== oldContact.name &&
    nameKey(lastPredecessor.name) === nameKey(changes.name ?? "") &&
    (isSamePerson || !mayBeNewPerson(oldContact, changes));
  return isUndone ? lastPredecessor.contactDetails : undefined;
}

/**
 * Returns a copy of the contact with the changes applied. For a contact without a user account, another name with a
 * later first day is treated as a new person, such as a buyer, unless `isSamePerson` is true. The previous person is
 * then added to `predecessors`, and is restored if the name is changed back.
 */
export function applyContactChanges(
  oldContact: ContactDoc,
  changes: Partial<ContactFields>,
  {
    now,
    newId,
    isSamePerson,
  }: { now: Date; newId(): string; isSamePerson?: boolean | undefined },
): ContactDoc {
  const { isRestored: _, ...updatedContact } = { ...oldContact, ...changes };
  if (!oldContact.name || oldContact.name === updatedContact.name) return updatedContact;
  const {
    recordId,
    formerNames,
    formerLogin,
    predecessors = [],
    ...contactFields
  } = updatedContact;
  const matchesNewName = (name: string): boolean =>
    nameKey(name) === nameKey(updatedContact.name ?? "");
  if (!isSamePerson && updatedContact.from && mayBeNewPerson(oldContact, changes)) {
    const predecessor: Predecessor = {
      ...pickIdentity(oldContact),
      name: oldContact.name,
      relation: oldContact.relation ?? null,
      from: oldContact.from ?? null,
      to: oldContact.to ?? null,
      replacedAt: now,
      replacedFrom: updatedContact.from,
      ...(isSamePerson === false && {
        isConfirmed: true,
        contactDetails: { email: oldContact.email, phone: oldContact.phone ?? null },
      }),
    };
    return {
      ...contactFields,
      recordId: newId(),
      predecessors: [...predecessors, predecessor],
    };
  }
  const lastPredecessor = predecessors.at(-1);
  if (lastPredecessor && matchesNewName(lastPredecessor.name))
    return {
      ...contactFields,
      ...pickIdentity(lastPredecessor),
      predecessors: predecessors.slice(0, -1),
    };
  const otherNames = (formerNames ?? []).filter((name) => name !== updatedContact.name);
  return { ...updatedContact, formerNames: [...otherNames, oldContact.name] };
}

const pickIdentity = ({
  recordId,
  formerNames,
  formerLogin,
}: ContactDoc | Predecessor) => ({
  ...(recordId && { recordId }),
  ...(formerNames && { formerNames }),
  ...(formerLogin && { formerLogin }),
});
