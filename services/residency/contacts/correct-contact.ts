import { nameKey } from "#shared/text/name-key";
import type { ContactDoc, ContactFields, Predecessor } from "./contacts.ts";

/**
 * Returns true if the changes give a person both another name and a later first day. Such an edit can mean a sale or a
 * new tenant, or only a correction.
 */
export const mayBeNewPerson = (
  oldPerson: Pick<ContactFields, "name" | "from">,
  { name = oldPerson.name, from }: Partial<ContactFields>,
): boolean =>
  !!oldPerson.name &&
  (from ?? "") > (oldPerson.from ?? "") &&
  nameKey(oldPerson.name) !== nameKey(name ?? "");

/** Returns the contact's last predecessor, unless that is an earlier stay of the same person. */
export const findReplacedPerson = ({
  predecessors,
  recordId,
}: ContactDoc): Predecessor | undefined =>
  predecessors?.slice(-1).find((predecessor) => predecessor.recordId !== recordId);

/** Builds the record of a contact's current stay, which another one replaces from the given day. */
export const toPredecessor = (
  contact: ContactDoc,
  replacedFrom: string,
  now: Date,
): Predecessor => ({
  ...pickIdentity(contact),
  name: contact.name ?? "",
  relation: contact.relation ?? null,
  from: contact.from ?? null,
  to: contact.to ?? null,
  replacedAt: now,
  replacedFrom,
  isConfirmed: true,
});

/**
 * Returns a copy of the contact with the changes applied. If `isSamePerson` is false, another name with a later first
 * day is a new person, such as a buyer, who gets neither the previous person's e-mail address nor their phone number.
 * The previous person is added to `predecessors`, and is restored with both if the name is changed back.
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
  if (isSamePerson === false && changes.from && mayBeNewPerson(oldContact, changes)) {
    const { email, phone = null } = oldContact;
    return {
      ...contactFields,
      email: updatedContact.email === email ? null : updatedContact.email,
      phone: updatedContact.phone === phone ? null : (updatedContact.phone ?? null),
      recordId: newId(),
      predecessors: [
        ...predecessors,
        {
          ...toPredecessor(oldContact, changes.from, now),
          contactDetails: { email, phone },
        },
      ],
    };
  }
  const lastPredecessor = findReplacedPerson(oldContact);
  if (
    lastPredecessor &&
    nameKey(lastPredecessor.name) === nameKey(updatedContact.name ?? "")
  )
    return {
      ...contactFields,
      ...(oldContact.userId === null && lastPredecessor.contactDetails),
      ...changes,
      ...pickIdentity(lastPredecessor),
      predecessors: predecessors.slice(0, -1),
    };
  const otherNames = (formerNames ?? []).filter((name) => name !== updatedContact.name);
  return { ...updatedContact, formerNames: [...otherNames, oldContact.name] };
}

/**
 * Applies a manager's late answer to the question whether the contact's last predecessor, which is unconfirmed, is the
 * same person. After a sale, the contact loses its e-mail address and phone number, unless the address has been changed
 * since or somebody has joined with it.
 */
export function confirmPredecessor(
  contact: ContactDoc,
  predecessor: Predecessor,
  isSamePerson: boolean,
): ContactDoc {
  const predecessors = contact.predecessors?.slice(0, -1) ?? [];
  if (isSamePerson) {
    const { recordId: _, formerNames = [], ...fields } = contact;
    return {
      ...fields,
      ...pickIdentity(predecessor),
      formerNames: [...(predecessor.formerNames ?? []), predecessor.name, ...formerNames],
      predecessors,
    };
  }
  // A change of the e-mail address resets `createdAt`.
  const isInherited = contact.createdAt < predecessor.replacedAt;
  const contactDetails = { email: contact.email, phone: contact.phone ?? null };
  return {
    ...contact,
    ...(isInherited && contact.userId === null && { email: null, phone: null }),
    predecessors: [
      ...predecessors,
      { ...predecessor, isConfirmed: true, ...(isInherited && { contactDetails }) },
    ],
  };
}

/** Returns those of the contact's e-mail address and phone number that belonged to one of its previous people. */
export const listInheritedDetails = (contact: ContactDoc): ("email" | "phone")[] =>
  (["email", "phone"] as const).filter(
    (field) =>
      contact[field] &&
      contact.predecessors?.some(
        ({ contactDetails }) => contactDetails?.[field] === contact[field],
      ),
  );

const pickIdentity = ({
  recordId,
  formerNames,
  formerLogin,
}: ContactDoc | Predecessor) => ({
  ...(recordId && { recordId }),
  ...(formerNames && { formerNames }),
  ...(formerLogin && { formerLogin }),
});
