import { type Finding, finding } from "#shared/tables/findings";
import { nameKey } from "#shared/text/name-key";
import type { ContactDoc, ContactFields, Predecessor } from "./contacts.ts";

/** Another name together with a later first day may be a correction, or a sale or a move. */
export const isTypedOver = (
  old: ContactDoc,
  { name = old.name, from }: Partial<ContactFields>,
): boolean =>
  old.userId === null &&
  !!old.name &&
  (from ?? "") > (old.from ?? "") &&
  nameKey(old.name) !== nameKey(name ?? "");

export const warnOfSale = (formerName: string, name: string): Finding =>
  finding(
    "PERSON_REPLACED",
    `is read as a sale or a move: what ${formerName} was charged before the new first day stays on a separate account. Say which it is with isSamePerson. To undo a saved change, first send the earlier name by itself`,
    { formerName, name },
  );

/** The address and phone number that follow from a sale, or from its undoing. Otherwise one would get the other's invoices. */
export function chooseContactDetails(
  old: ContactDoc,
  changes: Partial<ContactFields>,
  isSamePerson: boolean | undefined,
): Predecessor["contactDetails"] {
  if (isSamePerson === false && isTypedOver(old, changes))
    return { email: null, phone: null };
  const last = old.predecessors?.at(-1);
  const isUndone =
    last &&
    old.userId === null &&
    changes.name !== old.name &&
    nameKey(last.name) === nameKey(changes.name ?? "") &&
    (isSamePerson || !isTypedOver(old, changes));
  return isUndone ? last.contactDetails : undefined;
}

/**
 * The entry with these changes. It remains the same person, unless it is typed over without `isSamePerson: true`. The
 * earlier name undoes that. Pure.
 */
export function correctContact(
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
  const isNamed = (name: string): boolean => nameKey(name) === nameKey(next.name ?? "");
  if (!isSamePerson && next.from && isTypedOver(old, changes)) {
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
  const last = predecessors.at(-1);
  if (last && isNamed(last.name))
    return { ...entry, ...pickIdentity(last), predecessors: predecessors.slice(0, -1) };
  const others = (formerNames ?? []).filter((name) => name !== next.name);
  return { ...next, formerNames: [...others, old.name] };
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
