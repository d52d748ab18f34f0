/** Limits that simultaneous transactions can't pass. */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import type { Doc } from "#backbone/support";
import type { DeclaredCollection } from "./collection.ts";

export interface Limit<T extends Doc> {
  collection: DeclaredCollection<T>;
  /** The field that names whose limit it is, with its value: `{ userId }`. */
  per: { [K in keyof NoInfer<T>]?: string };
  /** Default: all documents of the owner count. */
  where?: Filter<NoInfer<T>>;
  most: number;
}

/** Whether the transaction may insert one more document. */
export async function hasRoom<T extends Doc>(
  tx: Pick<Tx, "collection" | "lock">,
  { collection, per, where, most }: Limit<T>,
): Promise<boolean> {
  await tx.lock(`${collection.collectionName}/${Object.values(per).join()}`);
  const counted = { ...per, ...where } as Filter<T>;
  return (await collection(tx).countDocuments(counted)) < most;
}
