import DataLoader from "dataloader";
import type { Db } from "mongodb";

/**
 * Returns a function that reads the value of one key outside of transactions. All its calls within one turn of the event
 * loop share one query, even across requests, because a round trip to MongoDB costs far more than another document.
 *
 * The query starts after all of these calls, and nothing is cached, so callers see their own writes. Callers with the
 * same key may get the same object, so they must not modify it.
 * @param loadAll returns the values in the order of the keys
 */
export function shareReads<K, V>(
  loadAll: (db: Db, keys: readonly K[]) => Promise<V[]>,
): (db: Db, key: K) => Promise<V> {
  const loaders = new WeakMap<Db, DataLoader<K, V>>();
  const createLoader = (db: Db): DataLoader<K, V> =>
    new DataLoader((keys) => loadAll(db, keys), {
      cache: false,
      batchScheduleFn: (run) => setImmediate(run),
    });
  return (db, key) => loaders.getOrInsertComputed(db, createLoader).load(key);
}
