/** Ties a collection's name to the type of its documents, so that both are written once. */
import type { Collection, Db, Document } from "mongodb";
import type { Tx } from "#backbone";
import type { SessionCollection } from "#backbone/support";

export type DbOrTx = Db | Pick<Tx, "collection">;

export interface DeclaredCollection<T extends Document> {
  /** Every read and write belongs to the transaction. */
  (tx: Pick<Tx, "collection">): SessionCollection<T>;
  /** The driver's collection, outside of transactions. */
  (db: Db): Collection<T>;
  /** For a function that reads both inside and outside of transactions. */
  (source: DbOrTx): Pick<SessionCollection<T>, "find" | "findOne">;
  readonly collectionName: string;
}

/** `const tickets = declareCollection<TicketDoc>("tickets")` gives `tickets(tx)` and `tickets(db)`. */
export function declareCollection<T extends Document>(
  collectionName: string,
): DeclaredCollection<T> {
  const open = (source: Db): unknown => source.collection(collectionName);
  return Object.assign(open, { collectionName }) as DeclaredCollection<T>;
}
