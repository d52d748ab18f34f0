import { randomBytes } from "node:crypto";
import type { Db } from "mongodb";
import { DAY_MS, later, NotFoundError, newId } from "#backbone/basics";
import { type ContactDoc, getRecordId, toStay } from "../contacts/contacts.ts";
import { ContactClaimedError, ContactLeftError, PersonalCodeError } from "../errors.ts";
import {
  type BuildingDoc,
  CODE_LENGTH,
  type CodeDoc,
  encodeCode,
  hashCode,
  type Relation,
} from "../model.ts";
import { contacts } from "../repository.ts";
import { hasEnded } from "../residencies/stay.ts";

const DEFAULT_EXPIRY_DAYS = 30;

export interface CodeOptions {
  maxUses?: number;
  expiresInDays?: number;
  relation?: Relation;
}

/** A new code with the document to store, which contains only its hash. So the code can't be shown again. */
export interface NewCode {
  code: string;
  doc: CodeDoc;
  /** The person to whom a personal code is addressed. */
  name?: string;
}

interface CodeRequest {
  building: BuildingDoc;
  options: CodeOptions;
  createdBy: string;
  now: Date;
}

function generateCode(
  { options, createdBy, now }: CodeRequest,
  fields: Pick<CodeDoc, "unitId" | "recordId" | "listed" | "relation">,
): NewCode {
  const { maxUses = 1, expiresInDays = DEFAULT_EXPIRY_DAYS, relation } = options;
  const code = encodeCode(randomBytes(CODE_LENGTH));
  const doc: CodeDoc = {
    _id: newId(),
    codeHash: hashCode(code),
    ...(relation && { relation }),
    ...fields,
    maxUses,
    uses: 0,
    expiresAt: later(now, expiresInDays * DAY_MS),
    revokedAt: null,
    createdBy,
    createdAt: now,
  };
  return { code, doc };
}

const hasLeft = (contact: ContactDoc, { building, now }: CodeRequest): boolean =>
  hasEnded(toStay(contact), building.timeZone, now);

/** Generates a code for each unit, with which anybody can join it. */
export async function generateUnitCodes(
  db: Db,
  unitIds: string[],
  request: CodeRequest,
): Promise<NewCode[]> {
  const contactDocs = await contacts(db)
    .find({ unitId: { $in: unitIds }, userId: null })
    .toArray();
  const contactsByUnit = Map.groupBy(contactDocs, ({ unitId }) => unitId);
  return unitIds.map((unitId) => {
    const listed = (contactsByUnit.get(unitId) ?? []).map((contact) => ({
      recordId: getRecordId(contact) ?? "",
      hasLeft: hasLeft(contact, request),
    }));
    return generateCode(request, { unitId, listed });
  });
}

/**
 * Generates a personal code for each of these listed people, with which they join as that entry.
 * @throws PersonalCodeError, NotFoundError, ContactClaimedError, ContactLeftError
 */
export async function generatePersonalCodes(
  db: Db,
  { contactIds, ...unitFilter }: { contactIds: string[]; unitId?: string },
  request: CodeRequest,
): Promise<NewCode[]> {
  const { relation, maxUses = 1 } = request.options;
  if (relation || maxUses > 1) throw new PersonalCodeError();
  const contactDocs = await contacts(db)
    .find({ id: { $in: contactIds }, buildingId: request.building._id, ...unitFilter })
    .toArray();
  if (contactDocs.length < new Set(contactIds).size)
    throw new NotFoundError("The contact");
  return contactDocs.map((contact) => {
    if (contact.userId !== null) throw new ContactClaimedError();
    if (hasLeft(contact, request)) throw new ContactLeftError();
    const fields = {
      unitId: contact.unitId,
      recordId: getRecordId(contact) ?? "",
      relation: contact.relation ?? "tenant",
    };
    return {
      ...generateCode(request, fields),
      name: contact.name ?? contact.email ?? "",
    };
  });
}

/** The maximum number of pages in a PDF of codes, which has one page for each code. */
export const MAX_SHEET_PAGES = 500;
