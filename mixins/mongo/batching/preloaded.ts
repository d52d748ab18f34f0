/**
 * Reads the documents that a group's tasks name in `preload`, with one command for each collection. Each document answers one
 * `findOne`, unless the transaction may have changed it since. So `findOne` always returns what MongoDB would have returned.
 */
import type { ClientSession, Db, Document } from "mongodb";
import { isPlainObject } from "../../util/values/checkpoint.ts";
import { groupBy } from "../../util/values/tables.ts";
import { isOrdinary } from "../catalog.ts";
import { type Ids, toKey } from "./batch.ts";

/** Any ObjectId fits, also that of another copy of the driver. */
type Id = string | number | { toHexString(): string };

/** By collection: the `_id` of a document, or a list of them. */
export type Preload = Readonly<Record<string, Id | readonly Id[] | null | undefined>>;

/** @returns false for such slips as a filter or a `Set` in the place of an id */
export const isPreload = (value: object): boolean =>
  isPlainObject(value) &&
  Object.values(value)
    .flat()
    .every((id) => id === undefined || id === null || toKey(id) !== undefined);

export class Preloaded {
  /** By namespace and key. */
  readonly #documents = new Map<string, Map<string | undefined, Document>>();

  async load(db: Db, session: ClientSession, all: readonly Preload[]): Promise<void> {
    const byName = groupBy(all.flatMap(Object.entries), ([name]) => name);
    for (const [name, entries] of byName) {
      const collection = db.collection(name);
      const ids = entries.flatMap(([, id]) => id).filter((id) => toKey(id) !== undefined);
      if (ids.length < 2 || !isOrdinary(collection)) continue;
      // The batch has room for one more, so MongoDB closes the cursor with its first reply, which saves a `getMore`.
      const options = { session, batchSize: ids.length + 1 };
      const found = await collection.find({ _id: { $in: ids } }, options).toArray();
      const byKey = new Map(found.map((one) => [toKey(one._id), one]));
      this.#documents.set(collection.namespace, byKey);
    }
  }

  /** @returns undefined: MongoDB must be asked */
  take(namespace: string, filter: Document): Document | undefined {
    const documents = this.#documents.get(namespace);
    if (!documents || !filter || !isPlainObject(filter)) return undefined;
    const key = Object.keys(filter).length === 1 ? toKey(filter._id) : undefined;
    const found = key === undefined ? undefined : documents.get(key);
    // The types are compared too, because `toKey` gives a number or an ObjectId the same key as its string.
    if (!found || typeof found._id !== typeof filter._id) return undefined;
    documents.delete(key);
    return found;
  }

  forget(namespace: string, ids: Ids): void {
    if (!ids) this.#documents.delete(namespace);
    for (const id of ids ?? []) this.#documents.get(namespace)?.delete(id);
  }
}
