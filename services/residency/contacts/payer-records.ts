/**
 * Builds the contacts that remain after an owner or tenant has deleted their user account. The management still needs
 * to know who owns or rents the unit, to charge the fees.
 */
import type { Relation, ResidencyDoc } from "../model.ts";
import { type Account, toOccupant } from "../residencies/occupants.ts";
import { type ContactDoc, contactKey, type FormerLogin } from "./contacts.ts";

/**
 * The relations to a unit that make a person pay fees. Family members don't pay, because they have no contract with the
 * management.
 */
export const PAYING_RELATIONS: readonly Relation[] = ["owner", "tenant"];

export const isCurrentPayer = ({ relation, status }: ResidencyDoc): boolean =>
  PAYING_RELATIONS.includes(relation) && (status === "verified" || status === "upcoming");

function detachAccount(contact: ContactDoc, formerLogin: FormerLogin): ContactDoc {
  const { invitation: _, formerNames: __, ...rest } = contact;
  const record = { ...rest, email: null, phone: null, userId: null, formerLogin };
  return { ...record, _id: contactKey(record) };
}

/**
 * Builds the contact that replaces a deleted user's residency, so that the person is still charged fees. It keeps the
 * first and last day, and the time when the person was added, because that time decides which of a unit's people is
 * charged.
 */
export function buildPayerRecord(
  residency: ResidencyDoc,
  contact: ContactDoc | undefined,
  account: Account | undefined,
  now: Date,
): ContactDoc {
  const { _id: id, userId, buildingId, unitId, relation } = residency;
  const {
    from,
    to,
    since: addedAt,
    isListed = false,
  } = toOccupant(residency, contact, account);
  const defaults = {
    _id: id,
    id,
    buildingId,
    unitId,
    email: null,
    userId,
    createdAt: now,
  };
  const name = contact?.name || account?.displayName || null;
  return detachAccount(
    { ...defaults, ...contact, name, relation, from, to },
    {
      deletedAt: now,
      since: new Date(addedAt),
      residency: { id, userId, wasListed: isListed },
    },
  );
}

/**
 * Returns the contact without its e-mail address and phone number, for a deleted user who had not joined this unit.
 * Returns undefined if the contact need not be kept: it has no name, is linked to an account, or is not an owner or
 * tenant.
 */
export const toPayerRecord = (contact: ContactDoc, now: Date): ContactDoc | undefined =>
  contact.name &&
  contact.userId === null &&
  PAYING_RELATIONS.includes(contact.relation ?? "tenant")
    ? detachAccount(contact, {
        since: contact.listedAt ?? contact.createdAt,
        ...contact.formerLogin,
        deletedAt: now,
      })
    : undefined;
