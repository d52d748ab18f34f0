/**
 * The stored types of the contact list: the managers' list of the owners, tenants and family members of each unit. A
 * contact needs no user account.
 */

import { UUID } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { ContactExistsError } from "../errors.ts";
import type { PlaceNames, Relation } from "../model.ts";
import type { Stay } from "../residencies/stay.ts";

export interface Invitation {
  /** The invitation's id. The link in the e-mail contains this id and an HMAC of it. */
  id: string;
  /** The manager who sent the invitation. Invitations from earlier releases don't have the field. */
  sentBy?: string;
  sentAt: Date;
  expiresAt: Date;
}

/** The details that a manager enters about a person. Contacts from earlier releases may have only `email`. */
export interface ContactFields {
  /** The e-mail address in canonical form (lower case), or null if the manager knows none. */
  email: string | null;
  name?: string | null;
  phone?: string | null;
  relation?: Relation | null;
  from?: string | null;
  to?: string | null;
}
export interface ContactDoc extends ContactFields {
  /** The unit's id plus the person's e-mail address or name, so that a person is listed only once in a unit. */
  _id: string;
  /** The id under which the API shows this contact. */
  id: string;
  buildingId: string;
  unitId: string;
  /** The user who has joined the unit as this contact, or null if nobody has. */
  userId: string | null;
  /**
   * The id of the manager who entered, and thereby approved, the e-mail address. A user with that address can then join
   * the unit without further checks. The field becomes null when the manager loses the role, which withdraws the
   * approval. Contacts from earlier releases lack the field, and count as approved.
   */
  vouchedBy?: string | null;
  invitation?: Invitation;
  /** The user id of the resident who has asked for this person to be added. */
  broughtBy?: string;
  /** Set if that resident's access was revoked before this person had joined. */
  isBringerRevoked?: true;
  /**
   * Set if the person has deleted their user account. The contact then stays, as the management's record of who owns or
   * rents the unit.
   */
  formerLogin?: FormerLogin;
  /**
   * The contact's names before they were corrected. They are kept because invoices and payer accounts from earlier
   * releases refer to a contact only by name.
   */
  formerNames?: string[];
  /**
   * The id by which the billing service identifies the person. It defaults to `id`. If the contact is overwritten with
   * another person, such as the unit's buyer, that person gets a new `recordId`.
   */
  recordId?: string;
  predecessors?: Predecessor[];
  /**
   * Whether the first day was entered for the contact's present person. If absent, it was unless the name or the e-mail
   * address has changed.
   */
  isFirstDayOwn?: boolean;
  /** The last days that a manager has replaced by hand. An import doesn't bring them back. */
  formerLastDays?: string[];
  /**
   * Set if the contact was restored together with its retired unit, and has not been edited since. Adding the same
   * person again then updates this contact instead of creating a second one.
   */
  isRestored?: true;
  /** The original `createdAt`, which is saved here because a change of the e-mail address resets `createdAt`. */
  listedAt?: Date;
  /**
   * When the contact's unit or building was retired. Only documents in the collection `removed_contacts` have the
   * field.
   */
  removedAt?: Date;
  createdAt: Date;
}

/**
 * The previous person of a contact, such as the seller of a unit, or an earlier stay of the same person. Earlier
 * releases recorded one without `isConfirmed` if the request didn't say whether a new name was a sale or a correction.
 * The billing service then decides that from the invoices.
 */
export interface Predecessor
  extends Pick<ContactDoc, "recordId" | "formerNames" | "formerLogin" | "relation">,
    Stay {
  name: string;
  replacedAt: Date;
  replacedFrom: string;
  /** Set if a manager has confirmed that the change was a sale or a move. */
  isConfirmed?: true;
  /**
   * The previous person's e-mail address and phone number, which are restored if the change is undone. They are saved
   * only for a confirmed change.
   */
  contactDetails?: Pick<ContactDoc, "email" | "phone">;
}

export const getRecordId = ({
  id,
  recordId = id,
}: Partial<ContactDoc> = {}): string | undefined => recordId;

/**
 * Returns the billing service's ids for the contact's current person and for its previous people, such as the unit's
 * sellers.
 */
export const listRecordIds = (contact: ContactDoc): string[] =>
  [contact, ...(contact.predecessors ?? [])].map(({ recordId = contact.id }) => recordId);

export interface FormerLogin {
  deletedAt: Date;
  /**
   * When the person was first added to the unit. The order in which people were added decides who is charged the fees.
   */
  since: Date;
  /**
   * The residency that the person had in this unit, if they had joined it. The deleted account's `userId` is kept,
   * because it identifies the person's payer account in the billing service.
   */
  residency?: { id: string; userId: string; wasListed: boolean };
}

export { contactKey } from "./contact-key.ts";

export const CONTACT_KEY_PATTERN = new RegExp(`^${UUID}/.+$`);

/**
 * Matches the contacts whose e-mail address is approved, so that a user with that address can join the unit. The
 * approval ends (`vouchedBy` becomes null) when the manager who entered the address loses the role.
 */
export const VOUCHED_FILTER = { vouchedBy: { $not: { $type: "null" } } } as const;

export const toStay = ({
  from = null,
  to = null,
}: Pick<ContactFields, "from" | "to">): Stay => ({ from, to });

export const viewContact = (
  doc: ContactDoc,
  { unitName }: Pick<PlaceNames, "unitName">,
) => ({
  id: doc.id,
  unitId: doc.unitId,
  unitName,
  name: doc.name ?? null,
  email: doc.email,
  phone: doc.phone ?? null,
  relation: doc.relation ?? ("tenant" as const),
  ...toStay(doc),
  claimed: doc.userId !== null,
  lapsed: doc.vouchedBy === null,
  invitedAt: doc.invitation?.sentAt.toISOString() ?? null,
  createdAt: doc.createdAt.toISOString(),
});

/** Rethrows an error from inserting a contact, and turns a duplicate key error into ContactExistsError. */
export function rethrowDuplicateContact(error: unknown): never {
  throw isDuplicateKey(error) ? new ContactExistsError() : error;
}
