/** Who owns or rents a flat is the firm's record, which outlives the person's login. Pure. */
import type { Relation, ResidencyDoc } from "../model.ts";
import { type Account, toOccupant } from "../residencies/occupants.ts";
import { type ContactDoc, contactKey, type FormerLogin } from "./contacts.ts";

/** Family members have no contract with the firm. */
export const PAYING: readonly Relation[] = ["owner", "tenant"];

export const hasContract = ({ relation, status }: ResidencyDoc): boolean =>
  PAYING.includes(relation) && (status === "verified" || status === "upcoming");

function withoutLogin(entry: ContactDoc, formerLogin: FormerLogin): ContactDoc {
  const { invitation: _, formerNames: __, ...rest } = entry;
  const record = { ...rest, email: null, phone: null, userId: null, formerLogin };
  return { ...record, _id: contactKey(record) };
}

/** The entry that takes the residency's place, with the same days and the same rank among the unit's people. */
export function continueResidency(
  residency: ResidencyDoc,
  entry: ContactDoc | undefined,
  account: Account | undefined,
  now: Date,
): ContactDoc {
  const { _id: id, userId, buildingId, unitId, relation } = residency;
  const { from, to, since, isListed = false } = toOccupant(residency, entry, account);
  const blank = { _id: id, id, buildingId, unitId, email: null, userId, createdAt: now };
  const name = entry?.name || account?.displayName || null;
  return withoutLogin(
    { ...blank, ...entry, name, relation, from, to },
    {
      deletedAt: now,
      since: new Date(since),
      residency: { id, userId, wasListed: isListed },
    },
  );
}

/** An entry with the person's address, for a unit that they had not joined. undefined: the firm does not need it. */
export const keepEntry = (entry: ContactDoc, now: Date): ContactDoc | undefined =>
  entry.name && entry.userId === null && PAYING.includes(entry.relation ?? "tenant")
    ? withoutLogin(entry, {
        since: entry.listedAt ?? entry.createdAt,
        ...entry.formerLogin,
        deletedAt: now,
      })
    : undefined;
