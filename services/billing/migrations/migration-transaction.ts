import type { Db } from "mongodb";
import { SessionCollection } from "#backbone/support";
import type { LedgerWriter } from "../books/ledger/postings.ts";

/**
 * Runs a migration's work in a MongoDB transaction. A migration has only the database and not the service's store, so
 * this transaction can't publish events or schedule jobs.
 */
export const inTransaction = <T>(
  db: Db,
  work: (tx: LedgerWriter) => Promise<T>,
): Promise<T> =>
  db.client.withSession((session) =>
    session.withTransaction(() =>
      work({
        db,
        session,
        now: new Date(),
        collection: (name) => new SessionCollection(db.collection(name), session),
      }),
    ),
  );
