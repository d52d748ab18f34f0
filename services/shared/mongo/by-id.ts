/** Reads by `_id` outside of transactions. A round trip costs far more than a document, so simultaneous reads share one. */
import DataLoader from "dataloader";
import type { Collection, Db, Document, WithId } from "mongodb";
import type { Doc } from "#backbone/support";

interface Key {
  collection: string;
  id: string;
}

const loaders = new WeakMap<Db, DataLoader<Key, unknown>>();

/**
 * Combines the reads of a database in one turn of the event loop, also those of different requests and collections. The
 * query starts after all of them were asked for and nothing is cached, so everybody reads their own writes. Readers of the
 * same id get the same object, and must not change it.
 */
export function byId<T extends Doc>({
  db,
  collectionName: collection,
}: Collection<T>): (id: string) => Promise<WithId<T> | null> {
  const loader = loaders.get(db) ?? loaderOf(db);
  loaders.set(db, loader);
  return (id) => loader.load({ collection, id }) as Promise<WithId<T> | null>;
}

const loaderOf = (db: Db): DataLoader<Key, unknown> =>
  new DataLoader(
    async (keys) => {
      const found = await read(db, keys);
      const docs = new Map(found.map(({ from, doc }) => [`${from}/${doc._id}`, doc]));
      return keys.map(({ collection, id }) => docs.get(`${collection}/${id}`) ?? null);
    },
    { cache: false, batchScheduleFn: (run) => setImmediate(run) },
  );

interface Found {
  from: string;
  doc: Document;
}

async function read(db: Db, keys: readonly Key[]): Promise<Found[]> {
  const parts = [...Map.groupBy(keys, ({ collection }) => collection)].map(
    ([from, some]) => ({
      from,
      filter: { _id: { $in: [...new Set(some.map(({ id }) => id))] } },
    }),
  );
  const [first, ...others] = parts;
  if (!first) return [];
  const collection = db.collection<Doc>(first.from);
  // One more, so that the first answer also says that it is complete.
  const options = { batchSize: keys.length + 1 };
  if (others.length === 0) {
    const docs = await collection.find(first.filter, options).toArray();
    return docs.map((doc) => ({ from: first.from, doc }));
  }
  const stagesOf = ({ from, filter }: typeof first): Document[] => [
    { $match: filter },
    { $replaceWith: { from: { $literal: from }, doc: "$$ROOT" } },
  ];
  const unions = others.map((one) => ({
    $unionWith: { coll: one.from, pipeline: stagesOf(one) },
  }));
  return collection.aggregate<Found>([...stagesOf(first), ...unions], options).toArray();
}
