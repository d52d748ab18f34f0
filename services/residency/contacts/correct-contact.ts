import { createFinding, type Finding } from "#shared/tables/findings";
import { nameKey } from "#shared/text/name-key";
import type { ContactDoc, ContactFields, Predecessor } from "./contacts.ts";

/**
 * Returns true if the changes give a contact who has not joined both another name and a later first day. That may be a
 * mere correction, but it may also mean that the unit was sold or has a new tenant.
 */
export const mayBeNewPerson = (
  old: ContactDoc,
  { name = old.name, from }: Partial<ContactFields>,
): boolean =>
  old.userId === null &&
  !!old.name &&
  (from ?? "") > (old.from ?? "") &&
  nameKey(old.name) !== nameKey(name ?? "");

export const buildSaleWarning = (formerName: string, name: string): Finding =>
  createFinding(
    "PERSON_REPLACED",
    `is read as a sale or a move: what ${formerName} was charged before the new first day stays on a separate account. Say which it is with isSamePerson. To undo a saved change, first send the earlier name by itself`,
    { formerName, name },
  );

/**
 * Returns the e-mail address and phone number to use when a contact changes person, so that nobody receives another
 * person's invoices. A confirmed sale clears both, and undoing the sale restores the seller's. Returns undefined for
 * all other changes.
 */
export function chooseContactDetails(
  old: ContactDoc,
  changes: Partial<ContactFields>,
  isSamePerson: boolean | undefined,
): Predecessor["contactDetails"] {
  if (isSamePerson === false && mayBeNewPerson(old, changes))
    return { email: null, phone: null };
  const lastPredecessor = old.predecessors?.at(-1);
  const isUndone =
    lastPredecessor &&
    old.userId === null &&
    changes.name !== old.name &&
    nameKey(lastPredecessor.name) === nameKey(changes.name ?? "") &&
    (isSamePerson || !mayBeNewPerson(old, changes));
  return isUndone ? lastPredecessor.contactDetails : undefined;
}

/**
 * Returns the contact with the changes applied. Another name with a later first day means a new person, unless
 * `isSamePerson` is true, and the previous person is then added to `predecessors`. Changing the name back restores that
 * previous person.
 */
export function applyContactChanges(
  old: ContactDoc,
  changes: Partial<ContactFields>,
  {
    now,
    newId,
    isSamePerson,
  }: { now: Date; newId(): string; isSamePerson?: boolean | undefined },
): ContactDoc {
  const { isRestored: _, ...next } = { ...old, ...changes };
  if (!old.name || old.name === next.name) return next;
  const { recordId, formerNames, formerLogin, predecessors = [], ...entry } = next;
  const matchesNewName = (name: string): boolean =>
    nameKey(name) === nameKey(next.name ?? "");
  if (!isSamePerson && next.from && mayBeNewPerson(old, changes)) {
    const predecessor: Predecessor = {
      ...pickIdentity(old),
      name: old.name,
      relation: old.relation ?? null,
      from: old.from ?? null,
      to: old.to ?? null,
      replacedAt: now,
      replacedFrom: next.from,
      ...(isSamePerson === false && {
        isConfirmed: true,
        contactDetails: { email: old.email, phone: old.phone ?? null },
      }),
    };
    return { ...entry, recordId: newId(), predecessors: [...predecessors, predecessor] };
  }
  const lastPredecessor = predecessors.at(-1);
  if (lastPredecessor && matchesNewName(lastPredecessor.name))
    return {
      ...entry,
      ...pickIdentity(lastPredecessor),
      predecessors: predecessors.slice(0, -1),
    };
  const otherNames = (formerNames ?? []).filter((name) => name !== next.name);
  return { ...next, formerNames: [...otherNames, old.name] };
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
