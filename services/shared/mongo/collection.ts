/** Ties a collection's name to the type of its documents, so that the name and the type are declared in one place. */
import type { Collection, Db, Document } from "mongodb";
import type { Tx } from "#backbone";
import type { SessionCollection } from "#backbone/support";

export type DbOrTx = Db | Pick<Tx, "collection">;

export interface DeclaredCollection<T extends Document> {
  /** Returns the collection bound to the transaction, so that every read and write is part of that transaction. */
  (tx: Pick<Tx, "collection">): SessionCollection<T>;
  /** Returns the MongoDB driver's own collection, for use outside of transactions. */
  (db: Db): Collection<T>;
  /** Returns the collection's read methods, for code that runs both inside and outside of transactions. */
  (source: DbOrTx): Pick<SessionCollection<T>, "find" | "findOne" | "aggregate">;
  readonly collectionName: string;
}

/**
 * Declares a typed collection. After `const tickets = declareCollection<TicketDoc>("tickets")`, use `tickets(tx)` in a
 * transaction and `tickets(db)` outside of it.
 */
export function declareCollection<T extends Document>(
  collectionName: string,
): DeclaredCollection<T> {
  const getCollection = (source: Db): unknown => source.collection(collectionName);
  return Object.assign(getCollection, { collectionName }) as DeclaredCollection<T>;
}
