/**
 * Loads documents by `_id` outside of transactions. Concurrent reads are combined into one query, because a round trip
 * to MongoDB costs far more than an additional document.
 */
import DataLoader from "dataloader";
import type { Collection, Db, Document, WithId } from "mongodb";
import type { Doc } from "#backbone/support";

interface DocumentKey {
  collection: string;
  id: string;
}

const loaders = new WeakMap<Db, DataLoader<DocumentKey, unknown>>();

/**
 * Returns a function that loads a document of the collection by its id. All such reads of a database within one turn of
 * the event loop share one query, even across requests and collections.
 *
 * The query starts after all of these reads were requested, and nothing is cached, so callers see their own writes.
 * Callers that request the same id get the same object, so they must not modify it.
 */
export function createIdLoader<T extends Doc>({
  db,
  collectionName: collection,
}: Collection<T>): (id: string) => Promise<WithId<T> | null> {
  const loader = loaders.getOrInsertComputed(db, createLoader);
  return (id) => loader.load({ collection, id }) as Promise<WithId<T> | null>;
}

const createLoader = (db: Db): DataLoader<DocumentKey, unknown> =>
  new DataLoader(
    async (keys) => {
      const loadedDocs = await loadDocuments(db, keys);
      const docs = new Map(
        loadedDocs.map(({ from, doc }) => [`${from}/${doc._id}`, doc]),
      );
      return keys.map(({ collection, id }) => docs.get(`${collection}/${id}`) ?? null);
    },
    { cache: false, batchScheduleFn: (run) => setImmediate(run) },
  );

interface LoadedDoc {
  from: string;
  doc: Document;
}

async function loadDocuments(db: Db, keys: readonly DocumentKey[]): Promise<LoadedDoc[]> {
  const queries = [...Map.groupBy(keys, ({ collection }) => collection)].map(
    ([from, collectionKeys]) => ({
      from,
      filter: { _id: { $in: [...new Set(collectionKeys.map(({ id }) => id))] } },
    }),
  );
  const [firstQuery, ...otherQueries] = queries;
  if (!firstQuery) return [];
  const collection = db.collection<Doc>(firstQuery.from);
  // The batch size is one more than the number of ids, so that MongoDB closes the cursor with its first reply and no
  // `getMore` is needed.
  const options = { batchSize: keys.length + 1 };
  if (otherQueries.length === 0) {
    const docs = await collection.find(firstQuery.filter, options).toArray();
    return docs.map((doc) => ({ from: firstQuery.from, doc }));
  }
  const buildStages = ({ from, filter }: typeof firstQuery): Document[] => [
    { $match: filter },
    { $replaceWith: { from: { $literal: from }, doc: "$$ROOT" } },
  ];
  const unions = otherQueries.map((query) => ({
    $unionWith: { coll: query.from, pipeline: buildStages(query) },
  }));
  return collection
    .aggregate<LoadedDoc>([...buildStages(firstQuery), ...unions], options)
    .toArray();
}
