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
  entry: ContactDoc,
  resident: ResidencyDoc,
  account: Account | undefined,
): boolean {
  const { userId, email, name, formerNames = [], relation } = entry;
  if (userId !== null) return userId === resident.userId;
  if ((relation ?? "tenant") !== resident.relation) return false;
  // A contact can be overwritten with a successor, such as a buyer. Once the resident has left, only the contact's
  // current person can match, and not its predecessors.
  const recordIds = listRecordIds(entry).slice(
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
  entry: Pick<ContactDoc, "formerLogin"> | undefined,
): Partial<Occupant> => {
  const { userId, wasListed } = entry?.formerLogin?.residency ?? {};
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
  entry: ContactDoc | undefined,
  account: Account | undefined,
): Occupant {
  const since =
    entry && getAddedAt(entry) < residency.createdAt
      ? getAddedAt(entry)
      : residency.createdAt;
  const recordId = getRecordId(entry) ?? residency.contactId;
  return {
    unitId: residency.unitId,
    userId: residency.userId,
    ...(recordId && { recordId }),
    name: null,
    knownAs: [entry?.name, entry?.formerNames, account?.displayName].flatMap(
      (name) => name || [],
    ),
    isListed: entry !== undefined || residency.method === "contact",
    ...toFormerUser(entry),
    ...toPredecessors(entry),
    relation: residency.relation,
    from: residency.from ?? (entry?.userId === null ? entry.from : null) ?? null,
    to: residency.to ?? (entry?.userId === null ? entry.to : null) ?? null,
    since: since.toISOString(),
    until: ENDED_STATUSES.includes(residency.status)
      ? residency.updatedAt.toISOString()
      : null,
  };
}

/**
 * Merges a building's residencies and contacts.
 * @returns `people`, in the order in which they were added, and `paired`, the new matches of a residency and a contact,
 * which the caller should store
 */
export function mergeOccupants(
  residents: readonly ResidencyDoc[],
  contacts: readonly ContactDoc[],
  accounts: ReadonlyMap<string, Account>,
): { people: Occupant[]; paired: { _id: string; contactId: string }[] } {
  const contactsByUnit = Map.groupBy(contacts, ({ unitId }) => unitId);
  const matchedContacts = new Set<ContactDoc>();
  const paired: { _id: string; contactId: string }[] = [];
  const withAccount = residents
    .filter(({ isContinued }) => !isContinued)
    .map((residency) => {
      const account = accounts.get(residency.userId);
      const entry = findMatchingContact(
        contactsByUnit.get(residency.unitId) ?? [],
        residency,
        account,
      );
      if (entry) matchedContacts.add(entry);
      const contactId = getRecordId(entry);
      if (
        contactId &&
        entry?.userId === null &&
        !listRecordIds(entry).includes(residency.contactId ?? "")
      )
        paired.push({ _id: residency._id, contactId });
      return {
        id: entry?.id ?? residency._id,
        occupant: toOccupant(residency, entry, account),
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
    return { id: contact.id ?? contact._id, occupant };
  });
  // The id breaks ties, because all contacts from one import have the same time but ascending ids.
  const toSortKey = ({ id, occupant }: (typeof withoutAccount)[number]) =>
    occupant.since + id;
  const people = [...withAccount, ...withoutAccount]
    .toSorted((a, b) => (toSortKey(a) < toSortKey(b) ? -1 : 1))
    .map(({ occupant }) => occupant);
  return { people, paired };
}
