/**
 * Writes changes to a document that the same transaction has read. If another transaction changes the document at the
 * same time, the write conflicts and the transaction is retried.
 */
import type { Filter, MatchKeysAndValues } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion } from "#backbone/basics";
import type { Doc } from "#backbone/support";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { DeclaredCollection } from "./collection.ts";

/**
 * Saves changes to a document, increments its version and sets `updatedAt`.
 * @param ifMatch the version that the client expects the document to have, from the `If-Match` header
 * @returns the updated document
 * @throws VersionMismatchError if `ifMatch` differs from the document's version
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

/**
 * Writes the document's fields without incrementing its version, for callers that have already set the new version.
 * Stored fields that the given document lacks are kept.
 */
export async function overwrite<T extends Doc>(
  tx: Pick<Tx, "collection">,
  collection: DeclaredCollection<T>,
  { _id, ...fields }: NoInfer<T>,
): Promise<void> {
  await collection(tx).updateOne({ _id } as Filter<T>, {
    $set: fields as MatchKeysAndValues<T>,
  });
}
