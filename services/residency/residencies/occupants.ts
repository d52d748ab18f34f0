/** Joins residencies and the contact list, so that a person occurs once and in the same place, with or without a login. Pure. */
import type { ResultOf } from "#shared/contract";
import { nameKey } from "#shared/text/name-key";
import { type ContactDoc, getRecordId, listRecordIds } from "../contacts/contacts.ts";
import type { ResidencyDoc, ResidencyStatus } from "../model.ts";

type Occupant = ResultOf<"residency.occupancy">["people"][number];
export interface Account {
  displayName: string;
  email: string | null;
}

const OVER: readonly ResidencyStatus[] = ["ended", "revoked"];

/** Somebody who has joined with a code has not claimed their entry. */
function isEntryOf(
  entry: ContactDoc,
  resident: ResidencyDoc,
  account: Account | undefined,
): boolean {
  const { userId, email, name, formerNames = [], relation } = entry;
  if (userId !== null) return userId === resident.userId;
  if ((relation ?? "tenant") !== resident.relation) return false;
  // An entry that was typed over is the next person's once the resident has left.
  const own = listRecordIds(entry).slice(
    0,
    OVER.includes(resident.status) ? 1 : undefined,
  );
  if (own.includes(resident.contactId ?? "")) return true;
  if (!account) return false;
  return email !== null && account.email !== null
    ? email === account.email
    : [name ?? "", ...formerNames].map(nameKey).includes(nameKey(account.displayName));
}

/** The entry of the contact list that is the same person. @param listed those of the resident's unit */
export const findEntry = (
  listed: readonly ContactDoc[],
  resident: ResidencyDoc,
  account: Account | undefined,
): ContactDoc | undefined =>
  listed.find(
    (contact) =>
      // An entry that was made after the move-out is a return.
      !(OVER.includes(resident.status) && contact.createdAt > resident.updatedAt) &&
      isEntryOf(contact, resident, account),
  );

const addedAt = ({ formerLogin, listedAt, createdAt }: ContactDoc): Date =>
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
  const all = predecessors.map(({ recordId = id, formerNames = [], ...one }) => {
    const { name, relation, from, to, replacedAt, replacedFrom } = one;
    const { formerUserId } = toFormerUser(one);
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
      ...(one.isConfirmed && { isConfirmed: true }),
    };
  });
  return all.length > 0 ? { predecessors: all } : {};
}

export function toOccupant(
  one: ResidencyDoc,
  entry: ContactDoc | undefined,
  account: Account | undefined,
): Occupant {
  const since = entry && addedAt(entry) < one.createdAt ? addedAt(entry) : one.createdAt;
  const recordId = getRecordId(entry) ?? one.contactId;
  return {
    unitId: one.unitId,
    userId: one.userId,
    ...(recordId && { recordId }),
    name: null,
    knownAs: [entry?.name, entry?.formerNames, account?.displayName].flatMap(
      (name) => name || [],
    ),
    isListed: entry !== undefined || one.method === "contact",
    ...toFormerUser(entry),
    ...toPredecessors(entry),
    relation: one.relation,
    from: one.from ?? (entry?.userId === null ? entry.from : null) ?? null,
    to: one.to ?? (entry?.userId === null ? entry.to : null) ?? null,
    since: since.toISOString(),
    until: OVER.includes(one.status) ? one.updatedAt.toISOString() : null,
  };
}

/** @returns the people in the order in which they were added, and the entries of residencies that did not know theirs */
export function occupantsOf(
  residents: readonly ResidencyDoc[],
  listed: readonly ContactDoc[],
  accounts: ReadonlyMap<string, Account>,
): { people: Occupant[]; paired: { _id: string; contactId: string }[] } {
  const byUnit = Map.groupBy(listed, ({ unitId }) => unitId);
  const joined = new Set<ContactDoc>();
  const paired: { _id: string; contactId: string }[] = [];
  const withLogin = residents
    .filter(({ isContinued }) => !isContinued)
    .map((one) => {
      const account = accounts.get(one.userId);
      const entry = findEntry(byUnit.get(one.unitId) ?? [], one, account);
      if (entry) joined.add(entry);
      const contactId = getRecordId(entry);
      if (
        contactId &&
        entry?.userId === null &&
        !listRecordIds(entry).includes(one.contactId ?? "")
      )
        paired.push({ _id: one._id, contactId });
      return { id: entry?.id ?? one._id, occupant: toOccupant(one, entry, account) };
    });
  const without = listed.flatMap((one) => {
    const { unitId, userId, name, relation, from = null, to = null } = one;
    if (userId !== null || joined.has(one) || !(name || one.formerLogin)) return [];
    const recordId = getRecordId(one);
    const occupant: Occupant = {
      unitId,
      userId,
      ...(recordId && { recordId }),
      name: name ?? null,
      ...(one.formerNames && { knownAs: one.formerNames }),
      ...toFormerUser(one),
      ...toPredecessors(one),
      relation: relation ?? "tenant",
      from,
      to,
      since: addedAt(one).toISOString(),
      until: one.removedAt?.toISOString() ?? null,
    };
    return { id: one.id ?? one._id, occupant };
  });
  // The rows of an import have the same time, and ascending ids.
  const keyOf = ({ id, occupant }: (typeof without)[number]) => occupant.since + id;
  const people = [...withLogin, ...without]
    .toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
    .map(({ occupant }) => occupant);
  return { people, paired };
}
