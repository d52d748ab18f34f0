import type { Db } from "mongodb";
import { SessionCollection } from "#backbone/support";
import type { LedgerWriter } from "./postings.ts";

/** A migration has a database but no store, so its transactions neither publish events nor schedule jobs. */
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
