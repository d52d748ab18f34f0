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
}

/** `const tickets = declareCollection<TicketDoc>("tickets")` gives `tickets(tx)` and `tickets(db)`. */
export const declareCollection = <T extends Document>(
  name: string,
): DeclaredCollection<T> =>
  ((source: Db) => source.collection(name)) as DeclaredCollection<T>;
