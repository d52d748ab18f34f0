/**
 * Merges residencies and contacts into one list of occupants for the billing service. Each person appears once, and
 * keeps their position in the list whether or not they have a user account.
 */
import type { ResultOf } from "#shared/contract";
import { nameKey } from "#shared/text/name-key";
import { type ContactDoc, getRecordId, listRecordIds } from "../contacts/contacts.ts";
import type { ResidencyDoc, ResidencyStatus } from "../model.ts";

type Occupant = ResultOf<"residency.occupancy">["people"][number];
export interface Account {
  displayName: string;
  email: string | null;
}

const ENDED_STATUSES: readonly ResidencyStatus[] = ["ended", "revoked"];

/**
 * Returns true if the contact describes this resident. A contact is not always linked to the account, for example after
 * joining with a code, so the stored contact id, the e-mail address and the name are compared too.
 */
function isSamePerson(
  contactDoc: ContactDoc,
  resident: ResidencyDoc,
  account: Account | undefined,
): boolean {
  const { userId, email, name, formerNames = [], relation } = contactDoc;
  if (userId !== null) return userId === resident.userId;
  if ((relation ?? "tenant") !== resident.relation) return false;
  // A contact can be overwritten with another person, such as the unit's buyer, and then has one billing id (record id)
  // per person. A resident who has left is compared only with the id of the contact's current person, which is the
  // first in the list.
  const recordIds = listRecordIds(contactDoc).slice(
    0,
    ENDED_STATUSES.includes(resident.status) ? 1 : undefined,
  );
  if (recordIds.includes(resident.contactId ?? "")) return true;
  if (!account) return false;
  return email !== null && account.email !== null
    ? email === account.email
    : [name ?? "", ...formerNames].map(nameKey).includes(nameKey(account.displayName));
}

/**
 * Finds the contact that describes the same person as the residency.
 * @param contacts the contacts of the resident's unit
 */
export const findMatchingContact = (
  contacts: readonly ContactDoc[],
  resident: ResidencyDoc,
  account: Account | undefined,
): ContactDoc | undefined =>
  contacts.find(
    (contact) =>
      // A contact that was created after the residency ended stands for a new stay, so it does not match.
      !(
        ENDED_STATUSES.includes(resident.status) && contact.createdAt > resident.updatedAt
      ) && isSamePerson(contact, resident, account),
  );

const getAddedAt = ({ formerLogin, listedAt, createdAt }: ContactDoc): Date =>
  formerLogin?.since ?? listedAt ?? createdAt;

const toFormerUser = (
  contactDoc: Pick<ContactDoc, "formerLogin"> | undefined,
): Partial<Occupant> => {
  const { userId, wasListed } = contactDoc?.formerLogin?.residency ?? {};
  return userId === undefined
    ? {}
    : { formerUserId: userId, isListed: wasListed === true };
};

function toPredecessors({
  id,
  predecessors = [],
}: Partial<ContactDoc> = {}): Partial<Occupant> {
  const views = predecessors.map(
    ({ recordId = id, formerNames = [], ...predecessor }) => {
      const { name, relation, from, to, replacedAt, replacedFrom } = predecessor;
      const { formerUserId } = toFormerUser(predecessor);
      return {
        ...(recordId && { recordId }),
        ...(formerUserId && { formerUserId }),
        name,
        knownAs: formerNames,
        relation: relation ?? "tenant",
        from,
        to,
        replacedAt: replacedAt.toISOString(),
        replacedFrom,
        ...(predecessor.isConfirmed && { isConfirmed: true }),
      };
    },
  );
  return views.length > 0 ? { predecessors: views } : {};
}

export function toOccupant(
  residency: ResidencyDoc,
  contactDoc: ContactDoc | undefined,
  account: Account | undefined,
): Occupant {
  const since =
    contactDoc && getAddedAt(contactDoc) < residency.createdAt
      ? getAddedAt(contactDoc)
      : residency.createdAt;
  const recordId = getRecordId(contactDoc) ?? residency.contactId;
  return {
    unitId: residency.unitId,
    userId: residency.userId,
    ...(recordId && { recordId }),
    name: null,
    knownAs: [contactDoc?.name, contactDoc?.formerNames, account?.displayName].flatMap(
      (name) => name || [],
    ),
    isListed: contactDoc !== undefined || residency.method === "contact",
    ...toFormerUser(contactDoc),
    ...toPredecessors(contactDoc),
    relation: residency.relation,
    from:
      residency.from ?? (contactDoc?.userId === null ? contactDoc.from : null) ?? null,
    to: residency.to ?? (contactDoc?.userId === null ? contactDoc.to : null) ?? null,
    since: since.toISOString(),
    until: ENDED_STATUSES.includes(residency.status)
      ? residency.updatedAt.toISOString()
      : null,
  };
}

/**
 * Merges a building's residencies and contacts into one list, in which each person appears once.
 * @returns `people`, in the order in which they were added, and `newMatches`, the residencies that were matched to a
 * contact for the first time. The caller should store those matches.
 */
export function mergeOccupants(
  residents: readonly ResidencyDoc[],
  contacts: readonly ContactDoc[],
  accounts: ReadonlyMap<string, Account>,
): { people: Occupant[]; newMatches: { _id: string; contactId: string }[] } {
  const contactsByUnit = Map.groupBy(contacts, ({ unitId }) => unitId);
  const matchedContacts = new Set<ContactDoc>();
  const newMatches: { _id: string; contactId: string }[] = [];
  const withAccount = residents
    .filter(({ isContinued }) => !isContinued)
    .map((residency) => {
      const account = accounts.get(residency.userId);
      const contactDoc = findMatchingContact(
        contactsByUnit.get(residency.unitId) ?? [],
        residency,
        account,
      );
      if (contactDoc) matchedContacts.add(contactDoc);
      const contactId = getRecordId(contactDoc);
      if (
        contactId &&
        contactDoc?.userId === null &&
        !listRecordIds(contactDoc).includes(residency.contactId ?? "")
      )
        newMatches.push({ _id: residency._id, contactId });
      return {
        id: contactDoc?.id ?? residency._id,
        occupant: toOccupant(residency, contactDoc, account),
      };
    });
  const withoutAccount = contacts.flatMap((contact) => {
    const { unitId, userId, name, relation, from = null, to = null } = contact;
    if (userId !== null || matchedContacts.has(contact) || !(name || contact.formerLogin))
      return [];
    const recordId = getRecordId(contact);
    const occupant: Occupant = {
      unitId,
      userId,
      ...(recordId && { recordId }),
      name: name ?? null,
      ...(contact.formerNames && { knownAs: contact.formerNames }),
      ...toFormerUser(contact),
      ...toPredecessors(contact),
      relation: relation ?? "tenant",
      from,
      to,
      since: getAddedAt(contact).toISOString(),
      until: contact.removedAt?.toISOString() ?? null,
    };
    return { id: contact.id, occupant };
  });
  // Sorts people by the time when they were added, and then by id. Contacts from one import share the same time, so
  // their ascending ids keep them in the file's order.
  const toSortKey = ({ id, occupant }: (typeof withoutAccount)[number]) =>
    occupant.since + id;
  const people = [...withAccount, ...withoutAccount]
    .toSorted((a, b) => (toSortKey(a) < toSortKey(b) ? -1 : 1))
    .map(({ occupant }) => occupant);
  return { people, newMatches };
}
