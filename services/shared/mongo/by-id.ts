/** Loads documents by `_id` outside of transactions. */
import type { Collection, Db, Document, WithId } from "mongodb";
import type { Doc } from "#backbone/support";
import { shareReads } from "./share-reads.ts";

interface DocumentKey {
  collection: string;
  id: string;
}

const loadById = shareReads(async (db, keys: readonly DocumentKey[]) => {
  const loadedDocs = await loadDocuments(db, keys);
  const docs = new Map(loadedDocs.map(({ from, doc }) => [`${from}/${doc._id}`, doc]));
  return keys.map(({ collection, id }) => docs.get(`${collection}/${id}`) ?? null);
});

/**
 * Returns a function that loads a document of the collection by its id. Simultaneous reads of a database share one query
 * (see `shareReads`), even across collections, so callers must not modify the document.
 */
export const createIdLoader =
  <T extends Doc>({ db, collectionName: collection }: Collection<T>) =>
  (id: string): Promise<WithId<T> | null> =>
    loadById(db, { collection, id }) as Promise<WithId<T> | null>;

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
