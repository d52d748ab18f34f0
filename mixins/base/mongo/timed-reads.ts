/**
 * Adds a default time limit to the reads of a database's collections, unless a read sets its own `maxTimeMS`. Reads in
 * a transaction are left alone, because MongoDB ends a transaction after a minute by default. The relay reads the
 * outboxes without this limit, because it may have to process a long backlog.
 */
import type { Collection, CollectionOptions, Db } from "mongodb";
import { MAX_TIME_MS } from "./client.ts";
import { guardCollection } from "./guard-collection.ts";

/**
 * The position of the options argument in each read method. `findOne` and `countDocuments` are not listed, because they
 * call `find` and `aggregate`.
 */
const OPTIONS_POSITIONS = {
  find: 1,
  aggregate: 1,
  distinct: 2,
  estimatedDocumentCount: 0,
} as const;

export function withTimedReads(db: Db): Db {
  const createCollection = db.collection.bind(db);
  // The collection objects are cached, because creating one parses its options again.
  const cache = new Map<string, Collection>();
  const collection = (name: string, options?: CollectionOptions): Collection => {
    if (options) return guardCollection(addTimeLimit(createCollection(name, options)));
    return cache.getOrInsertComputed(name, () =>
      guardCollection(addTimeLimit(createCollection(name))),
    );
  };
  return Object.defineProperty(db, "collection", { value: collection });
}

function addTimeLimit(collection: Collection): Collection {
  for (const [name, position] of Object.entries(OPTIONS_POSITIONS)) {
    const read: unknown = Reflect.get(collection, name);
    if (typeof read !== "function") throw new Error(`The driver no longer has ${name}.`);
    const timedRead = (...args: unknown[]): unknown => {
      const options: { session?: unknown } = Object(args[position]);
      if (!options.session) args[position] = { maxTimeMS: MAX_TIME_MS, ...options };
      return Reflect.apply(read, collection, args);
    };
    Object.defineProperty(collection, name, { value: timedRead, configurable: true });
  }
  return collection;
}
