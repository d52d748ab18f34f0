/**
 * Keeps the ids of people whose accounts were deleted. Events can arrive late or out of order, so services check this
 * list before they store personal data.
 */
import type { ClientSession, Db, UpdateFilter } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { Tx } from "./tx.ts";

export const ERASED = "erased_people";
export interface ErasedDoc {
  _id: string;
  /** When the entry was written. A TTL index on this field deletes old entries. */
  at: Date;
  /**
   * Set while the stored responses ("answers") of idempotent calls may still mention the person. It is removed once
   * those responses are erased.
   */
  answersWait?: true;
  /**
   * Strings other than the id, such as an e-mail address, that identify the person in stored responses. It is removed
   * together with `answersWait`.
   */
  naming?: string[];
  /**
   * A counter that only the helper documents selected by `conflictDocFilter` have. Increasing it makes every update
   * change the document, so that two simultaneous transactions get a write conflict.
   */
  met?: number;
}

/**
 * Selects a document that is written both when a person is erased and when their data is stored. If both happen at
 * once, one transaction gets a write conflict, is retried, and sees the other's result. A read alone would cause no
 * conflict.
 */
const conflictDocFilter = (personId: string) => ({ _id: `meeting:${personId}` });
const conflictDocUpdate = (now: Date): UpdateFilter<ErasedDoc> => ({
  $set: { at: now },
  $inc: { met: 1 },
});

/** Adds a person to the list of erased people. Call it in the transaction that erases the person's data. */
export async function rememberErased(
  tx: Pick<Tx, "collection" | "now">,
  personId: string,
): Promise<void> {
  const erasedPeople = libraryCollection<ErasedDoc>(tx, ERASED);
  const update = { $setOnInsert: { at: tx.now }, $set: { answersWait: true as const } };
  await erasedPeople.updateOne({ _id: personId }, update, { upsert: true });
  await erasedPeople.updateOne(conflictDocFilter(personId), conflictDocUpdate(tx.now), {
    upsert: true,
  });
}

/**
 * Returns those of the given ids whose accounts were deleted. Handlers need this, because a deletion may be processed
 * before an older event about the person.
 */
export const findErasedIds = (
  tx: Pick<Tx, "collection">,
  personIds: readonly string[],
): Promise<Set<string>> => libraryCollection<ErasedDoc>(tx, ERASED).idsAmong(personIds);

/**
 * Whether the person's account was deleted. This is only a read, so it does not protect against an erasure at the same
 * moment.
 */
export const isErased = async (
  db: Db,
  personId: string,
  session?: ClientSession,
): Promise<boolean> =>
  (await libraryCollection<ErasedDoc>(db, ERASED).findOne(
    { _id: personId },
    { projection: { _id: 1 }, ...(session && { session }) },
  )) !== null;

/**
 * Returns whether the person's account was deleted, and makes the transaction conflict with a simultaneous erasure.
 * Call it in the transaction that stores the person's data, before the write.
 */
export async function checkErasedInTransaction(
  db: Db,
  session: ClientSession,
  personId: string,
  now: Date,
): Promise<boolean> {
  await libraryCollection<ErasedDoc>(db, ERASED).updateOne(
    conflictDocFilter(personId),
    conflictDocUpdate(now),
    {
      upsert: true,
      session,
    },
  );
  return isErased(db, personId, session);
}
