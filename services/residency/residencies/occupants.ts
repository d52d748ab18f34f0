/** Joins residencies and the contact list, so that a person occurs once and in the same place, with or without a login. Pure. */
import type { ResultOf } from "#shared/contract";
import { nameKey } from "#shared/text/name-key";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { ResidencyDoc, ResidencyStatus } from "../model.ts";

type Occupant = ResultOf<"residency.occupancy">["people"][number];
interface Account {
  displayName: string;
  email: string | null;
}

const OVER: readonly ResidencyStatus[] = ["ended", "revoked"];

/** Somebody who has joined with a code has not claimed their entry. */
function isEntryOf(
  { userId, email, name, relation }: ContactDoc,
  resident: ResidencyDoc,
  account: Account | undefined,
): boolean {
  if (userId !== null) return userId === resident.userId;
  if (!account || (relation ?? "tenant") !== resident.relation) return false;
  return email !== null && account.email !== null
    ? email === account.email
    : nameKey(name ?? "") === nameKey(account.displayName);
}

/** @returns in the order in which they were added */
export function occupantsOf(
  residents: readonly ResidencyDoc[],
  listed: readonly ContactDoc[],
  accounts: ReadonlyMap<string, Account>,
): Occupant[] {
  const byUnit = Map.groupBy(listed, ({ unitId }) => unitId);
  const joined = new Set<ContactDoc>();
  const withLogin = residents.map((one) => {
    const account = accounts.get(one.userId);
    const isOver = OVER.includes(one.status);
    // An entry that was made after the move-out is a return.
    const entry = byUnit
      .get(one.unitId)
      ?.find(
        (contact) =>
          !(isOver && contact.createdAt > one.updatedAt) &&
          isEntryOf(contact, one, account),
      );
    if (entry) joined.add(entry);
    const first = entry && entry.createdAt < one.createdAt ? entry : one;
    const occupant: Occupant = {
      unitId: one.unitId,
      userId: one.userId,
      name: null,
      knownAs: [entry?.name, account?.displayName].flatMap((name) => name || []),
      isListed: entry !== undefined || one.method === "contact",
      relation: one.relation,
      from: one.from ?? (entry?.userId === null ? entry.from : null) ?? null,
      to: one.to ?? (entry?.userId === null ? entry.to : null) ?? null,
      since: first.createdAt.toISOString(),
      until: isOver ? one.updatedAt.toISOString() : null,
    };
    return { id: entry?.id ?? one._id, occupant };
  });
  const without = listed.flatMap((one) => {
    const { unitId, userId, name, relation, from = null, to = null } = one;
    if (userId !== null || joined.has(one) || !name) return [];
    const occupant: Occupant = {
      unitId,
      userId,
      name,
      relation: relation ?? "tenant",
      from,
      to,
      since: one.createdAt.toISOString(),
      until: null,
    };
    return { id: one.id ?? one._id, occupant };
  });
  // The rows of an import have the same time, and ascending ids.
  const keyOf = ({ id, occupant }: (typeof without)[number]) => occupant.since + id;
  return [...withLogin, ...without]
    .toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
    .map(({ occupant }) => occupant);
}
