/** The contact list of a building: current and future residents, with or without an account. */

import { v5 } from "uuid";
import { UUID } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { ContactExistsError } from "../errors.ts";
import type { PlaceNames, Relation } from "../model.ts";
import type { Stay } from "../residencies/stay.ts";

export interface Invitation {
  /** Part of the link in the e-mail, together with a proof. */
  id: string;
  /** Absent in older invitations. */
  sentBy?: string;
  sentAt: Date;
  expiresAt: Date;
}

/** What a manager knows about a person. All fields but the address may be absent in older entries. */
export interface ContactFields {
  /** In canonical form. null: none or unknown. */
  email: string | null;
  name?: string | null;
  phone?: string | null;
  relation?: Relation | null;
  from?: string | null;
  to?: string | null;
}
export interface ContactDoc extends ContactFields {
  /** `contactKey`, so that a person occurs once per unit. */
  _id: string;
  /** Public id. Absent in older entries until the next start. */
  id?: string;
  buildingId: string;
  unitId: string;
  /** Who has used it to claim the unit. */
  userId: string | null;
  /**
   * The manager on whose word the address verifies a claim. null: their right has ended, so it does not. Absent in older
   * entries, which do.
   */
  vouchedBy?: string | null;
  invitation?: Invitation;
  /** The person has deleted their login, and the entry stays as the firm's record. */
  formerLogin?: FormerLogin;
  /** Its names before a correction. Invoices and payer accounts of earlier releases know it by name only. */
  formerNames?: string[];
  /** What billing knows the person by, once somebody has been typed over. Default: `id`. */
  recordId?: string;
  predecessors?: Predecessor[];
  /** It has come back with its unit, so whoever enters the person again before changing it means this entry. */
  isRestored?: true;
  /** Its first `createdAt`, which a new address resets. */
  listedAt?: Date;
  /** Only in the collection of removed contacts: when its unit or building was retired. */
  removedAt?: Date;
  createdAt: Date;
}

/** Whom an entry named before it got another name and a later first day. Unless it is confirmed, billing decides whether that was a sale. */
export interface Predecessor
  extends Pick<ContactDoc, "recordId" | "formerNames" | "formerLogin" | "relation">,
    Stay {
  name: string;
  replacedAt: Date;
  replacedFrom: string;
  /** A manager has said that it was a sale or a move. */
  isConfirmed?: true;
  /** Only then. They return if the change is undone. */
  contactDetails?: Pick<ContactDoc, "email" | "phone">;
}

export const getRecordId = ({
  id,
  recordId = id,
}: Partial<ContactDoc> = {}): string | undefined => recordId;

/** Those of everybody whom the entry has named. */
export const listRecordIds = (entry: ContactDoc): string[] =>
  [entry, ...(entry.predecessors ?? [])].flatMap(
    ({ recordId = entry.id }) => recordId ?? [],
  );

export interface FormerLogin {
  deletedAt: Date;
  /** Their place among the unit's people, which decides who is charged. */
  since: Date;
  /** Absent if they had not joined this unit. The user's id no longer identifies anyone, but names their payer account. */
  residency?: { id: string; userId: string; wasListed: boolean };
}

export { contactKey } from "./contact-key.ts";

export const CONTACT_KEY = new RegExp(`^${UUID}/.+$`);

/** A fixed random UUID. */
const NAMESPACE = "0193a1f0-5d1c-7000-8000-6c6973740001";
/** Derives a stable id for entries that have none yet. */
export const idOfKey = (key: string): string => v5(key, NAMESPACE);

/** A filter for the entries that verify a claim. */
export const VOUCHED = { vouchedBy: { $not: { $type: "null" } } } as const;

export const stayOf = ({
  from = null,
  to = null,
}: Pick<ContactFields, "from" | "to">): Stay => ({ from, to });

export const viewContact = (
  doc: ContactDoc,
  { unitName }: Pick<PlaceNames, "unitName">,
) => ({
  id: doc.id ?? idOfKey(doc._id),
  unitId: doc.unitId,
  unitName,
  name: doc.name ?? null,
  email: doc.email,
  phone: doc.phone ?? null,
  relation: doc.relation ?? ("tenant" as const),
  ...stayOf(doc),
  claimed: doc.userId !== null,
  lapsed: doc.vouchedBy === null,
  invitedAt: doc.invitation?.sentAt.toISOString() ?? null,
  createdAt: doc.createdAt.toISOString(),
});

/** @throws ContactExistsError */
export function refuseTwin(error: unknown): never {
  throw isDuplicateKey(error) ? new ContactExistsError() : error;
}
