/**
 * Implements the option `preload`. For transactions that share a commit, it reads the listed documents with one query
 * for each collection. A preloaded document serves one `findOne`, and is dropped if the transaction may have changed
 * it. So `findOne` always returns what MongoDB would have returned.
 */
import type { ClientSession, Db, Document } from "mongodb";
import { isPlainObject } from "../../util/values/checkpoint.ts";
import { isPlainCollection } from "../catalog.ts";
import { type DocumentIds, toIdKey } from "./batch.ts";

/** A document's id. The type accepts any ObjectId, including those from another copy of the MongoDB driver. */
type Id = string | number | { toHexString(): string };

/** Maps each collection's name to the `_id`, or the list of `_id`s, to preload from it. */
export type Preload = Readonly<Record<string, Id | readonly Id[] | null | undefined>>;

/**
 * Whether the value is a valid `preload` option. It is false for mistakes such as a filter or a `Set` in place of an
 * id.
 */
export const isPreload = (value: object): boolean =>
  isPlainObject(value) &&
  Object.values(value)
    .flat()
    .every((id) => id === undefined || id === null || toIdKey(id) !== undefined);

export class PreloadCache {
  /** The preloaded documents, by the namespace of their collection and then by their id as a string. */
  readonly #documents = new Map<string, Map<string | undefined, Document>>();

  async load(
    db: Db,
    session: ClientSession,
    preloads: readonly Preload[],
  ): Promise<void> {
    const entriesByCollection = Map.groupBy(
      preloads.flatMap(Object.entries),
      ([name]) => name,
    );
    for (const [name, entries] of entriesByCollection) {
      const collection = db.collection(name);
      const ids = entries
        .flatMap(([, id]) => id)
        .filter((id) => toIdKey(id) !== undefined);
      if (ids.length < 2 || !isPlainCollection(collection)) continue;
      // The batch size is one more than the number of ids, so MongoDB closes the cursor with its first reply, which
      // saves a `getMore`.
      const options = { session, batchSize: ids.length + 1 };
      const documents = await collection.find({ _id: { $in: ids } }, options).toArray();
      const byKey = new Map(
        documents.map((document) => [toIdKey(document._id), document]),
      );
      this.#documents.set(collection.namespace, byKey);
    }
  }

  /**
   * Returns the preloaded document for a filter `{ _id }`, and removes it from the cache. Returns undefined if the
   * caller must query MongoDB.
   */
  take(namespace: string, filter: Document): Document | undefined {
    const documents = this.#documents.get(namespace);
    if (!documents || !filter || !isPlainObject(filter)) return undefined;
    const key = Object.keys(filter).length === 1 ? toIdKey(filter._id) : undefined;
    const document = key === undefined ? undefined : documents.get(key);
    // The types are compared too, because `toIdKey` returns the same key for the number 7 and the string "7", and
    // likewise for an ObjectId.
    if (!document || typeof document._id !== typeof filter._id) return undefined;
    documents.delete(key);
    return document;
  }

  forget(namespace: string, ids: DocumentIds): void {
    if (!ids) this.#documents.delete(namespace);
    for (const id of ids ?? []) this.#documents.get(namespace)?.delete(id);
  }
}
