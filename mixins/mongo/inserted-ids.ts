/** The ids of the documents that an attempt has inserted. After a rollback, they name nothing. */
import type { Collection } from "mongodb";
import { partOf } from "../util/values/part-of.ts";
import { toKey } from "./batching/batch.ts";

interface Inserted {
  readonly collection: Collection;
  readonly id: unknown;
}

export class InsertedIds {
  /** Only a repeated run looks for an id, so they are indexed then. */
  readonly #added: Inserted[] = [];
  readonly #byKey = new Map<string | undefined, Inserted>();

  add(collection: Collection, id: unknown): void {
    this.#added.push({ collection, id });
  }

  /** Notes the ids in the result of an insert or an upsert. `findOneAndUpdate` returns the document, which may be an old one. */
  addResult<R>(collection: Collection, result: R): R {
    const ids = [
      ...["insertedId", "upsertedId", "_id"].map((name) => partOf(result, name)),
      ...["insertedIds", "upsertedIds"].flatMap((name) =>
        Object.values(partOf(result, name) ?? {}),
      ),
    ];
    for (const id of ids) if (id != null) this.add(collection, id);
    return result;
  }

  /** @param value an id, or an ObjectId as a string */
  find(value: unknown): { exists(): Promise<boolean> } | undefined {
    for (const one of this.#added.splice(0)) this.#byKey.set(toKey(one.id), one);
    const key = toKey(value);
    const found = key === undefined ? undefined : this.#byKey.get(key);
    return found && { exists: () => exists(found) };
  }
}

/** Reads outside of the transaction, and so finds what others have committed since it began. */
async function exists({ collection, id }: Inserted): Promise<boolean> {
  const options = { projection: { _id: 1 }, readConcern: "local" } as const;
  return (await collection.findOne({ _id: id as never }, options)) !== null;
}
