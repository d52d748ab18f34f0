/**
 * Provides consistent reads, for figures that must agree with each other. Outside a transaction, even a single query
 * can see only half of a commit, because MongoDB may move to a newer snapshot while the query runs.
 */
import type { ClientSession, Collection, Db, Document } from "mongodb";
import { MAX_TIME_MS, withTransaction } from "#backbone/support";

/**
 * Calls `read` with a view of the database at a single point in time. The view's collections support only `find`,
 * `findOne`, `aggregate` (without `$unionWith`) and `countDocuments`. `read` runs in a transaction, so it may be
 * retried.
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
