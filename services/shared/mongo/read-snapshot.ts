/**
 * Reads for figures that must agree with each other. Outside a transaction even a single query can see half of a
 * commit, because MongoDB renews its view while the query runs.
 */
import type { ClientSession, Collection, Db, Document } from "mongodb";
import { MAX_TIME_MS, withTransaction } from "#backbone/support";

/**
 * `read` gets the database as of one moment. Its collections have only `find`, `findOne`, `aggregate` (without
 * `$unionWith`) and `countDocuments`. It is a transaction, so `read` may run several times.
 */
export const readSnapshot = <R>(db: Db, read: (db: Db) => Promise<R>): Promise<R> =>
  withTransaction(db.client, (session) =>
    read({ collection: (name: string) => bindReads(db.collection(name), session) } as Db),
  );

function bindReads(collection: Collection, session: ClientSession): Partial<Collection> {
  const bind = (options?: object): object => ({
    maxTimeMS: MAX_TIME_MS,
    ...options,
    session,
  });
  return {
    namespace: collection.namespace,
    find: (filter: Document = {}, options?: object) =>
      collection.find(filter, bind(options)),
    findOne: (filter: Document = {}, options?: object) =>
      collection.findOne(filter, bind(options)),
    aggregate: (pipeline, options) => collection.aggregate(pipeline, bind(options)),
    countDocuments: (filter, options) => collection.countDocuments(filter, bind(options)),
  };
}
