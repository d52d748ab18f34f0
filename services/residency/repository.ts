import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { earlier, NotFoundError, newId, VersionMismatchError } from "#backbone/basics";
import { isDuplicateKey, makeIndexes } from "#backbone/support";
import { type Actor, isManagerOf } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import { type ContactDoc, contactKey, VOUCHED } from "./contacts/contacts.ts";
import { ensureDocumentIndexes } from "./documents/store.ts";
import {
  AlreadyClaimedError,
  BuildingRetiredError,
  CodeInvalidError,
  UnitNameTakenError,
  UnitRetiredError,
} from "./errors.ts";
import {
  ACCOUNT_DELETED,
  type BuildingDoc,
  type CodeAttemptDoc,
  type CodeDoc,
  hashCode,
  type ResidencyDoc,
  type UnitDoc,
} from "./model.ts";

export const BUILDINGS = "buildings";
export const UNITS = "units";
export const CONTACTS = "contacts";
/** The owners and tenants of retired units, who owe the fees up to their last days. */
export const removedContacts = declareCollection<ContactDoc>("removed_contacts");
export const RESIDENCIES = "residencies";

export const units = declareCollection<UnitDoc>(UNITS);
export const buildings = declareCollection<BuildingDoc>(BUILDINGS);
export const codes = declareCollection<CodeDoc>("codes");
export const codeAttempts = declareCollection<CodeAttemptDoc>("code_attempts");
export const contacts = declareCollection<ContactDoc>(CONTACTS);
export const residencies = declareCollection<ResidencyDoc>(RESIDENCIES);

/** Whom a unit had when it was retired, so that this can be undone. `_id` is the unit's. */
interface RemovalDoc {
  _id: string;
  at: Date;
  contacts: ContactDoc[];
  residents: Pick<ResidencyDoc, "_id" | "userId">[];
}
export const removals = declareCollection<RemovalDoc>("removals");

export const CODE_ATTEMPTS_WINDOW_S = 900;
const REMOVALS_KEPT_S = 30 * 86_400;

export async function ensureIndexes(db: Db): Promise<void> {
  await Promise.all([
    ensureDocumentIndexes(db),
    buildings(db).createIndexes([{ key: { words: 1 } }]),
    // The index of names is a partial one, which a question for all units can't use.
    units(db).createIndex({ buildingId: 1, _id: -1 }),
    contacts(db).createIndexes([
      { key: { buildingId: 1, _id: -1 } },
      { key: { userId: 1 }, sparse: true },
      { key: { email: 1 } },
      // The filter uses a comparison, because no query uses a partial index with `$exists`.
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
    makeIndexes(removals(db), [
      { key: { "contacts.userId": 1 } },
      { key: { "contacts.email": 1 } },
      { key: { "residents.userId": 1 } },
      { key: { at: 1 }, expireAfterSeconds: REMOVALS_KEPT_S },
    ]),
    codes(db).createIndexes([
      { key: { unitId: 1, codeHash: 1 }, unique: true },
      { key: { codeHash: 1 } },
      { key: { createdBy: 1 }, sparse: true },
    ]),
    makeIndexes(codeAttempts(db), [
      { key: { userId: 1, at: 1 } },
      { key: { ip: 1, at: 1 } },
      { key: { at: 1 }, expireAfterSeconds: CODE_ATTEMPTS_WINDOW_S },
    ]),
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
    ]),
  ]);
}

/** @throws NotFoundError */
export async function findBuilding(db: Db, id: string): Promise<BuildingDoc> {
  const building = await buildings(db).findOne({ _id: id });
  if (!building) throw new NotFoundError("The building");
  return building;
}

/** @throws NotFoundError */
export async function findUnit(db: Db, id: string): Promise<UnitDoc> {
  const unit = await units(db).findOne({ _id: id });
  if (!unit) throw new NotFoundError("The unit");
  return unit;
}

/** Returns a building managed by the caller. @throws NotFoundError, BuildingRetiredError */
export async function findManagedBuilding(
  db: Db,
  id: string,
  actor: Actor,
): Promise<BuildingDoc> {
  if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
  const building = await findBuilding(db, id);
  if (building.retiredAt) throw new BuildingRetiredError();
  return building;
}

/** Returns a unit in a building managed by the caller. @throws NotFoundError */
export async function findManagedUnit(
  db: Db,
  id: string,
  actor: Actor,
): Promise<UnitDoc> {
  const unit = await findUnit(db, id);
  if (!isManagerOf(actor, unit.buildingId)) throw new NotFoundError("The unit");
  return unit;
}

/** Returns a unit that is not retired. @throws NotFoundError, UnitRetiredError */
export async function findOpenUnit(db: Db, id: string, actor: Actor): Promise<UnitDoc> {
  const unit = await findManagedUnit(db, id, actor);
  if (unit.retiredAt) throw new UnitRetiredError();
  return unit;
}

/** Returns the unit of a code, which is all that its user needs to know. @throws CodeInvalidError */
export async function findUnitOfCode(db: Db, code: string): Promise<UnitDoc> {
  const found = await codes(db).findOne({ codeHash: hashCode(code) });
  const unit = found && (await units(db).findOne({ _id: found.unitId }));
  if (!unit) throw new CodeInvalidError();
  return unit;
}

/** Returns a contact in a building managed by the caller. @throws NotFoundError */
export async function findManagedContact(
  from: { findOne(filter: Filter<ContactDoc>): Promise<ContactDoc | null> },
  id: string,
  actor: Actor,
): Promise<ContactDoc> {
  const contact = await from.findOne({ id });
  if (!contact || !isManagerOf(actor, contact.buildingId))
    throw new NotFoundError("The contact");
  return contact;
}

const HALF_A_DAY_MS = 12 * 3_600_000;

/**
 * Contacts that allow the owner of the address to move in. This is only a rough filter for dates, because days end at
 * different times; the claim checks them exactly.
 */
export function openContacts(email: string, now: Date): Filter<ContactDoc> {
  const today = earlier(now, HALF_A_DAY_MS).toISOString().slice(0, 10);
  return {
    email,
    userId: null,
    ...VOUCHED,
    $or: [{ to: null }, { to: { $gte: today } }],
  };
}

/** @throws UnitNameTakenError */
export async function insertUnit(tx: Tx<"residency">, unit: UnitDoc): Promise<void> {
  try {
    await units(tx).insertOne(unit);
  } catch (error) {
    throw isDuplicateKey(error) ? new UnitNameTakenError(unit.name) : error;
  }
}

/** @throws UnitNameTakenError */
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

/** Inserts or replaces a residency. @throws AlreadyClaimedError, VersionMismatchError */
export async function saveResidency(
  tx: Tx<"residency">,
  next: ResidencyDoc,
  old: ResidencyDoc | null,
): Promise<void> {
  const collection = residencies(tx);
  try {
    if (!old) {
      await collection.insertOne(next);
      return;
    }
    const { _id, ...fields } = next;
    const update = {
      $set: fields,
      ...(next.live === undefined && { $unset: { live: "" as const } }),
    };
    const { matchedCount } = await collection.updateOne(
      { _id, version: old.version },
      update,
    );
    if (matchedCount === 0) throw new VersionMismatchError(old.version, old.version + 1);
  } catch (error) {
    throw isDuplicateKey(error) ? new AlreadyClaimedError() : error;
  }
}

/** Deletes the contacts that the person could use to claim the unit. */
export async function dropContacts(
  tx: Tx<"residency">,
  { unitId, userId }: Pick<ResidencyDoc, "unitId" | "userId">,
): Promise<void> {
  await contacts(tx).deleteMany({ unitId, userId });
}

/** Copies name and phone number to the new unit when somebody moves, because the old contact is deleted. */
export async function copyContacts(
  tx: Tx<"residency">,
  old: Pick<ResidencyDoc, "unitId" | "userId">,
  { unitId, userId, from = null, to = null }: ResidencyDoc,
): Promise<void> {
  const known = await contacts(tx).find({ unitId: old.unitId, userId }).toArray();
  for (const {
    _id,
    userId: _,
    invitation,
    listedAt,
    recordId,
    predecessors,
    ...contact
  } of known) {
    const entry = { ...contact, id: newId(), unitId, from, to, createdAt: tx.now };
    await contacts(tx).updateOne(
      { _id: contactKey(entry) },
      { $set: { userId }, $setOnInsert: entry },
      { upsert: true },
    );
  }
}

export const zoneOf = async (
  tx: Tx<"residency">,
  { buildingId }: ResidencyDoc,
): Promise<string> =>
  (await buildings(tx).findOne({ _id: buildingId }))?.timeZone ?? "UTC";
