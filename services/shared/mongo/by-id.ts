/** Reads by `_id` outside of transactions. A round trip costs far more than a document, so simultaneous reads share one. */
import DataLoader from "dataloader";
import type { Collection, Filter, WithId } from "mongodb";
import type { Doc } from "#backbone/support";

const loaders = new WeakMap<object, DataLoader<string, unknown>>();

/**
 * Combines the reads of a collection in one turn of the event loop, also those of different requests. The query starts
 * after all of them were asked for and nothing is cached, so everybody reads their own writes. Readers of the same id
 * get the same object, and must not change it.
 */
export function byId<T extends Doc>(
  collection: Collection<T>,
): (id: string) => Promise<WithId<T> | null> {
  const loader = loaders.get(collection) ?? loaderOf(collection);
  loaders.set(collection, loader);
  return (id) => loader.load(id) as Promise<WithId<T> | null>;
}

function loaderOf<T extends Doc>(collection: Collection<T>): DataLoader<string, unknown> {
  const read = async (ids: readonly string[]) => {
    const filter = { _id: { $in: [...new Set(ids)] } } as Filter<T>;
    const found = await collection.find(filter).toArray();
    const docs = new Map(found.map((doc) => [String(doc._id), doc]));
    return ids.map((id) => docs.get(id) ?? null);
  };
  return new DataLoader(read, {
    cache: false,
    batchScheduleFn: (run) => setImmediate(run),
  });
}
