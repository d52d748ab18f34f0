/** Enforces limits on the number of documents per owner, in a way that concurrent transactions can't exceed. */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import type { Doc } from "#backbone/support";
import type { DeclaredCollection } from "./collection.ts";

export interface Limit<T extends Doc> {
  collection: DeclaredCollection<T>;
  /** The field and value that identify the owner whose documents are counted, such as `{ userId }`. */
  per: { [K in keyof NoInfer<T>]?: string };
  /** A filter for the documents that count towards the limit. By default, all of the owner's documents count. */
  where?: Filter<NoInfer<T>>;
  most: number;
}

/**
 * Returns whether the transaction may insert one more document without exceeding the limit. It first takes a lock on
 * the owner (`per`), so that two concurrent transactions can't both add the last allowed document.
 */
export async function canAddWithinLimit<T extends Doc>(
  tx: Pick<Tx, "collection" | "lock">,
  { collection, per, where, most: max }: Limit<T>,
): Promise<boolean> {
  await tx.lock(`${collection.collectionName}/${Object.values(per).join()}`);
  const filter = { ...per, ...where } as Filter<T>;
  return (await collection(tx).countDocuments(filter)) < max;
}
