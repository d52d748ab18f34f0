/**
 * Adds the default deadline to every read of a database, unless the read sets its own `maxTimeMS`. Reads in a
 * transaction end with it, after a minute at most. Only the relay reads without a deadline, because it may have to
 * process a long backlog.
 */
import type { Collection, CollectionOptions, Db } from "mongodb";
import { MAX_TIME_MS } from "./client.ts";
import { guardCollection } from "./guard-collection.ts";

/** Position of the options in each method. `findOne` and `countDocuments` use the first two methods. */
const READS = { find: 1, aggregate: 1, distinct: 2, estimatedDocumentCount: 0 } as const;

export function withTimedReads(db: Db): Db {
  const make = db.collection.bind(db);
  // Cached, because creating a collection object parses its options again.
  const known = new Map<string, Collection>();
  const collection = (name: string, options?: CollectionOptions): Collection => {
    if (options) return guardCollection(timed(make(name, options)));
    const found = known.get(name) ?? guardCollection(timed(make(name)));
    known.set(name, found);
    return found;
  };
  return Object.defineProperty(db, "collection", { value: collection });
}

function timed(collection: Collection): Collection {
  for (const [name, place] of Object.entries(READS)) {
    const read: unknown = Reflect.get(collection, name);
    if (typeof read !== "function") throw new Error(`The driver no longer has ${name}.`);
    const value = (...args: unknown[]): unknown => {
      const options: { session?: unknown } = Object(args[place]);
      if (!options.session) args[place] = { maxTimeMS: MAX_TIME_MS, ...options };
      return Reflect.apply(read, collection, args);
    };
    Object.defineProperty(collection, name, { value, configurable: true });
  }
  return collection;
}
