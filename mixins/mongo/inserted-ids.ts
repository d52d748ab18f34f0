/**
 * Records the ids of the documents that one attempt of a transaction has inserted. After a rollback, these ids refer to
 * no document.
 */
import type { Collection } from "mongodb";
import { getField } from "../util/values/get-field.ts";
import { toIdKey } from "./batching/batch.ts";

interface InsertedDocument {
  readonly collection: Collection;
  readonly id: unknown;
  /** Whether the insert has generated the id. If so, no code can have known the id before the insert. */
  readonly isGenerated: boolean;
}

type Command = () => Promise<unknown>;

const INSERT_METHODS = ["bulkWrite", "insertMany", "insertOne"];

export class InsertedIds {
  /** New entries, which `find` moves into `#byKey`. They are indexed lazily, because only a retry looks up ids. */
  readonly #unindexed: InsertedDocument[] = [];
  readonly #byKey = new Map<string | undefined, InsertedDocument>();

  add(collection: Collection, id: unknown, isGenerated: boolean): void {
    this.#unindexed.push({ collection, id, isGenerated });
  }

  /**
   * Wraps an insert or upsert command, so that the ids in its result are recorded. For `findOneAndUpdate` that is the
   * id of the returned document, which may have existed before.
   */
  watch(
    collection: Collection,
    method: string,
    args: readonly unknown[],
    options: object,
    command: Command,
  ): Command {
    if (!INSERT_METHODS.includes(method) && !getField(options, "upsert")) return command;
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

  /**
   * Looks up an inserted document, and returns undefined if this attempt has inserted none with that id.
   * @param value the id. An ObjectId may also be given as a string
   */
  find(value: unknown): { isGenerated: boolean; exists(): Promise<boolean> } | undefined {
    for (const document of this.#unindexed.splice(0))
      this.#byKey.set(toIdKey(document.id), document);
    const key = toIdKey(value);
    const document = key === undefined ? undefined : this.#byKey.get(key);
    return (
      document && {
        isGenerated: document.isGenerated,
        exists: () => documentExists(document),
      }
    );
  }
}

/**
 * Whether a document, list of documents, filter or update contains an `_id`, also inside an operator such as
 * `$setOnInsert`.
 */
function hasId(argument: unknown): boolean {
  if (Array.isArray(argument)) return argument.some(hasId);
  if (typeof argument !== "object" || argument === null) return false;
  return Object.entries(argument).some(
    ([key, value]) => key === "_id" || (key.startsWith("$") && hasId(value)),
  );
}

/**
 * Whether the document exists. The read runs outside the transaction, so it also finds what others have committed since
 * the transaction began.
 */
async function documentExists({ collection, id }: InsertedDocument): Promise<boolean> {
  const options = { projection: { _id: 1 }, readConcern: "local" } as const;
  return (await collection.findOne({ _id: id as never }, options)) !== null;
}
