/**
 * Ids of deleted accounts. Events can arrive late or out of order, so services check this list before they store
 * personal data.
 */
import type { ClientSession, Db, UpdateFilter } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Tx } from "./tx.ts";

export const ERASED = "erased_people";
export interface ErasedDoc {
  _id: string;
  /** Used by the TTL index. */
  at: Date;
  /** Stored responses may still name the person. Absent: none does. */
  answersWait?: true;
  /** Other texts than the id by which those responses are recognised. Removed with `answersWait`. */
  naming?: string[];
  /** Only the documents of `meetingPoint` have this. It counts their writes, so that each write changes the document. */
  met?: number;
}

/**
 * Erasing a person and storing their data both write to this document. If they happen at the same time, one transaction
 * conflicts, starts again and sees the result of the other. Reading alone would not cause a conflict.
 */
const meetingPoint = (personId: string) => ({ _id: `meeting:${personId}` });
const met = (at: Date): UpdateFilter<ErasedDoc> => ({ $set: { at }, $inc: { met: 1 } });

/** Call it in the transaction that erases the person. */
export async function rememberErased(
  tx: Pick<Tx, "collection" | "now">,
  personId: string,
): Promise<void> {
  const erased = ownCollection<ErasedDoc>(tx, ERASED);
  const waiting = { $setOnInsert: { at: tx.now }, $set: { answersWait: true as const } };
  await erased.updateOne({ _id: personId }, waiting, { upsert: true });
  await erased.updateOne(meetingPoint(personId), met(tx.now), { upsert: true });
}

/** Returns the deleted accounts among them. The deletion may have been processed before the event. */
export const whoHasLeft = (
  tx: Pick<Tx, "collection">,
  personIds: readonly string[],
): Promise<Set<string>> => ownCollection<ErasedDoc>(tx, ERASED).idsAmong(personIds);

/** Without a transaction, so the person may be erased at the same moment. */
export const isErased = async (
  db: Db,
  personId: string,
  session?: ClientSession,
): Promise<boolean> =>
  (await ownCollection<ErasedDoc>(db, ERASED).findOne(
    { _id: personId },
    { projection: { _id: 1 }, ...(session && { session }) },
  )) !== null;

/** Call it in the transaction that stores the person's data, before the write. */
export async function wasErased(
  db: Db,
  session: ClientSession,
  personId: string,
  now: Date,
): Promise<boolean> {
  await ownCollection<ErasedDoc>(db, ERASED).updateOne(meetingPoint(personId), met(now), {
    upsert: true,
    session,
  });
  return isErased(db, personId, session);
}
