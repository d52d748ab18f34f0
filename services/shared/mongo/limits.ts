/**
 * Limits that simultaneous transactions can't pass. A transaction does not see what its rivals insert, and MongoDB
 * repeats it only if they write the same document. So all that look at the same documents first write one lock.
 */
import { crc32 } from "node:zlib";
import type { Filter } from "mongodb";
import type { Doc, SessionCollection } from "#backbone/support";

const LOCKS = "limit_locks";
/** Owners share a fixed number of locks, so the collection neither grows nor names a person. */
const LOCK_COUNT = 4_096;

interface Transaction {
  collection<T extends Doc>(name: string): SessionCollection<T>;
}

/**
 * Of simultaneous transactions that lock the documents of the same owner, one commits and the others start again. What
 * this one reads of them is therefore still true when it commits.
 */
export async function lockDocumentsOf(
  tx: Transaction,
  collection: string,
  owner: string,
): Promise<void> {
  const _id = `${collection}/${crc32(owner) % LOCK_COUNT}`;
  await tx
    .collection<Doc & { taken: number }>(LOCKS)
    .updateOne({ _id }, { $inc: { taken: 1 } }, { upsert: true });
}

export interface Limit<T> {
  collection: string;
  /** The field that names whose limit it is, with its value: `{ userId }`. */
  per: { [K in keyof T]?: string };
  /** Default: all documents of the owner count. */
  where?: Filter<T>;
  most: number;
}

/** Whether the transaction may insert one more document. */
export async function hasRoom<T extends Doc>(
  tx: Transaction,
  { collection, per, where, most }: Limit<T>,
): Promise<boolean> {
  await lockDocumentsOf(tx, collection, Object.values(per).join());
  const counted = { ...per, ...where } as Filter<T>;
  return (await tx.collection<T>(collection).countDocuments(counted)) < most;
}
