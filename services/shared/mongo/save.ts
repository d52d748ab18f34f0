/** Writes a change to a document that the same transaction has read. A simultaneous change makes the transaction run again. */
import type { Filter, MatchKeysAndValues } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion } from "#backbone/basics";
import type { Doc } from "#backbone/support";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { DeclaredCollection } from "./collection.ts";

/**
 * Applies the changes, raises the version and sets `updatedAt`.
 * @param ifMatch the version that the caller has seen, from `If-Match`
 * @returns the document as it is now
 * @throws VersionMismatchError
 */
export async function save<T extends Omit<ResourceDoc, "createdAt">>(
  tx: Pick<Tx, "collection" | "now">,
  collection: DeclaredCollection<T>,
  before: NoInfer<T>,
  changes: Partial<NoInfer<T>>,
  ifMatch?: number,
): Promise<T> {
  checkVersion(before, ifMatch);
  const after = revise(before, tx.now, changes);
  await overwrite(tx, collection, after);
  return after;
}

/** Writes the fields as they are, for a decision that has set the version itself. Other stored fields stay. */
export async function overwrite<T extends Doc>(
  tx: Pick<Tx, "collection">,
  collection: DeclaredCollection<T>,
  { _id, ...fields }: NoInfer<T>,
): Promise<void> {
  await collection(tx).updateOne({ _id } as Filter<T>, {
    $set: fields as MatchKeysAndValues<T>,
  });
}
