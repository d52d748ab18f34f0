import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { earlier, NotFoundError, newId, VersionMismatchError } from "#backbone/basics";
import { isDuplicateKey, makeIndexes } from "#backbone/support";
import { ensureAttemptIndexes } from "#shared/access/attempt-limits";
import { type Actor, isManagerOf } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import { type ContactDoc, contactKey, VOUCHED_FILTER } from "./contacts/contacts.ts";
import { findReplacedPerson } from "./contacts/correct-contact.ts";
import { formerStays, keepFormerStays } from "./contacts/former-stays.ts";
import { ensureDocumentIndexes } from "./documents/store.ts";
import {
  AlreadyClaimedError,
  CodeInvalidError,
  UnitNameTakenError,
  UnitRetiredError,
} from "./errors.ts";
import {
  ACCOUNT_DELETED,
  type BuildingDoc,
  type CodeDoc,
  hashCode,
  type ResidencyDoc,
  type UnitDoc,
} from "./model.ts";

export const BUILDINGS = "buildings";
export const UNITS = "units";
export const CONTACTS = "contacts";
/**
 * The collection that keeps the owners and tenants from the contact lists of retired units, because they still owe the
 * fees up to the unit's last day.
 */
export const removedContacts = declareCollection<ContactDoc>("removed_contacts");
export const RESIDENCIES = "residencies";

export const units = declareCollection<UnitDoc>(UNITS);
export const buildings = declareCollection<BuildingDoc>(BUILDINGS);
export const codes = declareCollection<CodeDoc>("codes");
export const contacts = declareCollection<ContactDoc>(CONTACTS);
export const residencies = declareCollection<ResidencyDoc>(RESIDENCIES);

/**
 * A snapshot of a unit's contacts and residents at its retirement, so that the retirement can be undone. `_id` is the
 * unit's id.
 */
interface RetirementSnapshotDoc {
  _id: string;
  at: Date;
  contacts: ContactDoc[];
  residents: Pick<ResidencyDoc, "_id" | "userId">[];
}
export const retirementSnapshots = declareCollection<RetirementSnapshotDoc>("removals");

export const PARTNER_REQUEST_FILTER = { "partnerRequest.email": { $gt: "" } };

const SNAPSHOT_TTL_S = 30 * 86_400;

export async function ensureIndexes(db: Db): Promise<void> {
  await Promise.all([
    ensureDocumentIndexes(db),
    buildings(db).createIndexes([{ key: { words: 1 } }]),
    // This index serves queries for all units of a building. The unique index on the names is a partial index, so such
    // queries can't use it.
    units(db).createIndex({ buildingId: 1, _id: -1 }),
    contacts(db).createIndexes([
      { key: { buildingId: 1, _id: -1 } },
      { key: { userId: 1 }, sparse: true },
      { key: { email: 1 } },
      { key: { "predecessors.contactDetails.email": 1 }, sparse: true },
      // The partial filters use `$gt: ""` instead of `$exists`, so that MongoDB uses these indexes for lookups by id.
      { key: { id: 1 }, unique: true, partialFilterExpression: { id: { $gt: "" } } },
      {
        key: { "invitation.id": 1 },
        partialFilterExpression: { "invitation.id": { $gt: "" } },
      },
      { key: { unitId: 1 } },
      { key: { vouchedBy: 1 }, sparse: true },
      { key: { "invitation.sentBy": 1 }, sparse: true },
    ]),
    removedContacts(db).createIndex({ buildingId: 1 }),
    formerStays(db).createIndexes([
      { key: { buildingId: 1, unitId: 1 } },
      { key: { email: 1 } },
    ]),
    makeIndexes(retirementSnapshots(db), [
      { key: { "contacts.userId": 1 } },
      { key: { "contacts.email": 1 } },
      { key: { "contacts.predecessors.contactDetails.email": 1 }, sparse: true },
      { key: { "residents.userId": 1 } },
      { key: { at: 1 }, expireAfterSeconds: SNAPSHOT_TTL_S },
    ]),
    codes(db).createIndexes([
      { key: { unitId: 1, codeHash: 1 }, unique: true },
      { key: { codeHash: 1 } },
      { key: { createdBy: 1 }, sparse: true },
    ]),
    ensureAttemptIndexes(db),
    residencies(db).createIndexes([
      { key: { live: 1 }, unique: true, sparse: true },
      { key: { userId: 1, _id: -1 } },
      {
        key: { buildingId: 1, reason: 1 },
        partialFilterExpression: { reason: ACCOUNT_DELETED },
      },
      { key: { buildingId: 1, updatedAt: 1, _id: 1 } },
      { key: { buildingId: 1, status: 1, _id: -1 } },
      { key: { buildingId: 1, _id: -1 } },
      { key: { unitId: 1, status: 1 } },
      {
        key: { "partnerRequest.email": 1, buildingId: 1 },
        partialFilterExpression: PARTNER_REQUEST_FILTER,
      },
    ]),
  ]);
}

/**
 * Loads a building.
 * @throws NotFoundError
 */
export async function findBuilding(db: Db, id: string): Promise<BuildingDoc> {
  const building = await buildings(db).findOne({ _id: id });
  if (!building) throw new NotFoundError("The building");
  return building;
}

/**
 * Loads a unit.
 * @throws NotFoundError
 */
export async function findUnit(db: Db, id: string): Promise<UnitDoc> {
  const unit = await units(db).findOne({ _id: id });
  if (!unit) throw new NotFoundError("The unit");
  return unit;
}

/**
 * Loads a building that the actor manages.
 * @throws NotFoundError
 */
export async function findManagedBuilding(
  db: Db,
  id: string,
  actor: Actor,
): Promise<BuildingDoc> {
  if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
  return findBuilding(db, id);
}

/**
 * Loads a unit in a building that the actor manages.
 * @throws NotFoundError
 */
export async function findManagedUnit(
  db: Db,
  id: string,
  actor: Actor,
): Promise<UnitDoc> {
  const unit = await findUnit(db, id);
  if (!isManagerOf(actor, unit.buildingId)) throw new NotFoundError("The unit");
  return unit;
}

/**
 * Loads a unit that is not retired, in a building that the actor manages.
 * @throws NotFoundError, UnitRetiredError
 */
export async function findActiveUnit(db: Db, id: string, actor: Actor): Promise<UnitDoc> {
  const unit = await findManagedUnit(db, id, actor);
  if (unit.retiredAt) throw new UnitRetiredError();
  return unit;
}

/**
 * Loads the unit that a join code belongs to, so that a newcomer needs to enter only the code.
 * @throws CodeInvalidError
 */
export async function findUnitByCode(db: Db, code: string): Promise<UnitDoc> {
  const codeDoc = await codes(db).findOne({ codeHash: hashCode(code) });
  const unit = codeDoc && (await units(db).findOne({ _id: codeDoc.unitId }));
  if (!unit) throw new CodeInvalidError();
  return unit;
}

/**
 * Loads a contact in a building that the actor manages.
 * @throws NotFoundError
 */
export async function findManagedContact(
  collection: { findOne(filter: Filter<ContactDoc>): Promise<ContactDoc | null> },
  id: string,
  actor: Actor,
): Promise<ContactDoc> {
  const contact = await collection.findOne({ id });
  if (!contact || !isManagerOf(actor, contact.buildingId))
    throw new NotFoundError("The contact");
  return contact;
}

const HALF_A_DAY_MS = 12 * 3_600_000;

/**
 * Builds a filter for the contacts through which a user with this e-mail address can join a unit. Contacts whose last
 * day (`to`) has passed are left out, with a tolerance of half a day because buildings have different time zones. The
 * exact day is checked when the user joins.
 */
export function buildJoinableContactsFilter(
  email: string,
  now: Date,
): Filter<ContactDoc> {
  const today = earlier(now, HALF_A_DAY_MS).toISOString().slice(0, 10);
  return {
    email,
    userId: null,
    ...VOUCHED_FILTER,
    $or: [{ to: null }, { to: { $gte: today } }],
  };
}

/**
 * Inserts a new unit.
 * @throws UnitNameTakenError if the building already has a unit with this name
 */
export async function insertUnit(tx: Tx<"residency">, unit: UnitDoc): Promise<void> {
  try {
    await units(tx).insertOne(unit);
  } catch (error) {
    throw isDuplicateKey(error) ? new UnitNameTakenError(unit.name) : error;
  }
}

/**
 * Saves a changed unit.
 * @throws UnitNameTakenError if the building has another unit with this name
 */
export async function replaceUnit(
  tx: Tx<"residency">,
  { _id, ...fields }: UnitDoc,
): Promise<void> {
  try {
    await units(tx).updateOne({ _id }, { $set: fields });
  } catch (error) {
    throw isDuplicateKey(error) ? new UnitNameTakenError(fields.name) : error;
  }
}

/**
 * Inserts the residency if `previous` is null, and otherwise updates it.
 * @throws AlreadyClaimedError if the user already has a current residency in the unit
 * @throws VersionMismatchError if the residency has changed since `previous` was read
 */
export async function saveResidency(
  tx: Tx<"residency">,
  next: ResidencyDoc,
  previous: ResidencyDoc | null,
): Promise<void> {
  const collection = residencies(tx);
  try {
    if (!previous) {
      await collection.insertOne(next);
      return;
    }
    const { _id, ...fields } = next;
    const update = {
      $set: fields,
      ...(next.live === undefined && { $unset: { live: "" as const } }),
    };
    const { matchedCount } = await collection.updateOne(
      { _id, version: previous.version },
      update,
    );
    if (matchedCount === 0)
      throw new VersionMismatchError(previous.version, previous.version + 1);
  } catch (error) {
    throw isDuplicateKey(error) ? new AlreadyClaimedError() : error;
  }
}

/** Stores the contact, unless its unit already lists that e-mail address or name. */
export async function addContactOnce(
  tx: Tx<"residency">,
  contact: Omit<ContactDoc, "_id">,
): Promise<void> {
  await contacts(tx).updateOne(
    { _id: contactKey(contact) },
    { $setOnInsert: contact },
    { upsert: true },
  );
}

/**
 * Deletes the unit's contacts that are linked to an ended residency's user, so that the user can't use them to join the
 * unit again. The residency keeps how the person was listed.
 */
export async function deleteLinkedContacts(
  tx: Tx<"residency">,
  { _id, unitId, userId, status }: ResidencyDoc,
): Promise<void> {
  const contact = await contacts(tx).findOne({ unitId, userId });
  if (!contact) return;
  await contacts(tx).deleteMany({ unitId, userId });
  const { _id: _, invitation, ...entry } = contact;
  const { email, createdAt } = entry;
  const replacedAt = findReplacedPerson(contact)?.replacedAt ?? createdAt;
  // A seller can have joined as the buyer, if the contact has kept her address. The buyer then stays listed without it.
  if (status === "revoked" && email && createdAt < replacedAt)
    return addContactOnce(tx, { ...entry, userId: null, email: null, phone: null });
  await keepListedAs(tx, { _id }, contact);
  await keepFormerStays(tx, [contact]);
}

export const toListedAs = ({
  name = null,
  email,
  phone = null,
  formerNames,
}: ContactDoc) => ({
  name,
  email,
  phone,
  ...(formerNames && { formerNames }),
});

/** Copies the details of a contact that is being deleted to the person's residency. */
export async function keepListedAs(
  tx: Tx<"residency">,
  filter: Filter<ResidencyDoc>,
  contact: ContactDoc,
): Promise<void> {
  await residencies(tx).updateOne(filter, { $set: { listedAs: toListedAs(contact) } });
}

/**
 * Copies a resident's contacts, with the name and phone number, to the unit that the resident moves to. The contacts in
 * the old unit are deleted when the resident moves out.
 */
export async function copyContacts(
  tx: Tx<"residency">,
  oldResidency: Pick<ResidencyDoc, "unitId" | "userId">,
  { unitId, userId, from = null, to = null }: ResidencyDoc,
): Promise<void> {
  const oldContacts = await contacts(tx)
    .find({ unitId: oldResidency.unitId, userId })
    .toArray();
  for (const {
    _id,
    userId: _,
    invitation,
    listedAt,
    recordId,
    predecessors,
    ...contact
  } of oldContacts) {
    const entry = { ...contact, id: newId(), unitId, from, to, createdAt: tx.now };
    await contacts(tx).updateOne(
      { _id: contactKey(entry) },
      { $set: { userId }, $setOnInsert: entry },
      { upsert: true },
    );
  }
}

export const loadTimeZone = async (
  tx: Tx<"residency">,
  { buildingId }: { buildingId: string },
): Promise<string> =>
  (await buildings(tx).findOne({ _id: buildingId }))?.timeZone ?? "UTC";
