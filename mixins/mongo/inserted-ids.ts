/** The ids of the documents that an attempt has inserted. After a rollback, they name nothing. */
import type { Collection } from "mongodb";
import { getField } from "../util/values/part-of.ts";
import { toKey } from "./batching/batch.ts";

interface Inserted {
  readonly collection: Collection;
  readonly id: unknown;
  /** The insert itself has made the id, so no code can have had it before. */
  readonly isGenerated: boolean;
}

type Command = () => Promise<unknown>;

const INSERTS = ["bulkWrite", "insertMany", "insertOne"];

export class InsertedIds {
  /** Only a repeated run looks for an id, so they are indexed then. */
  readonly #added: Inserted[] = [];
  readonly #byKey = new Map<string | undefined, Inserted>();

  add(collection: Collection, id: unknown, isGenerated: boolean): void {
    this.#added.push({ collection, id, isGenerated });
  }

  /** Notes the ids in the result of an insert or an upsert. `findOneAndUpdate` returns the document, which may be an old one. */
  watch(
    collection: Collection,
    method: string,
    args: readonly unknown[],
    options: object,
    command: Command,
  ): Command {
    if (!INSERTS.includes(method) && !getField(options, "upsert")) return command;
    return async () => {
      const isGenerated = method !== "bulkWrite" && !args.some(hasId);
      const result = await command();
      const ids = [
        ...["insertedId", "upsertedId", "_id"].map((name) => getField(result, name)),
        ...["insertedIds", "upsertedIds"].flatMap((name) =>
          Object.values(getField(result, name) ?? {}),
        ),
      ];
      for (const id of ids) if (id != null) this.add(collection, id, isGenerated);
      return result;
    };
  }

  /** @param value an id, or an ObjectId as a string */
  find(value: unknown): { isGenerated: boolean; exists(): Promise<boolean> } | undefined {
    for (const one of this.#added.splice(0)) this.#byKey.set(toKey(one.id), one);
    const key = toKey(value);
    const found = key === undefined ? undefined : this.#byKey.get(key);
    return found && { isGenerated: found.isGenerated, exists: () => exists(found) };
  }
}

/** @param part documents, a filter or an update, which may have the id inside an operator such as `$setOnInsert` */
function hasId(part: unknown): boolean {
  if (Array.isArray(part)) return part.some(hasId);
  if (typeof part !== "object" || part === null) return false;
  return Object.entries(part).some(
    ([key, value]) => key === "_id" || (key.startsWith("$") && hasId(value)),
  );
}

/** Reads outside of the transaction, and so finds what others have committed since it began. */
async function exists({ collection, id }: Inserted): Promise<boolean> {
  const options = { projection: { _id: 1 }, readConcern: "local" } as const;
  return (await collection.findOne({ _id: id as never }, options)) !== null;
}
