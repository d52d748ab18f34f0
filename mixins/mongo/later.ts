/** `tx.collection(name).later`: writes without a result, which are sent together with the transaction's other ones. */
import type { Collection, Document, Filter, UpdateFilter, UpdateOptions } from "mongodb";
import { TransactionEndedError } from "../errors/errors.ts";
import type { TransactionAttempt } from "./attempt.ts";
import { keepFilters } from "./filters.ts";
import type { Write } from "./send-writes.ts";

type Update<T> = UpdateFilter<T> | UpdateFilter<T>[];
type Options = Pick<UpdateOptions, "upsert" | "arrayFilters">;

/**
 * Later operations of the transaction see these writes. If one of them fails, such as with a duplicate key, the whole
 * transaction fails with that error.
 */
export class Later<T extends Document> {
  readonly #collection: Collection;
  readonly #attempt: TransactionAttempt | undefined;
  constructor(collection: Collection<T>, attempt: TransactionAttempt | undefined) {
    this.#collection = collection as unknown as Collection;
    this.#attempt = attempt;
  }

  insertOne(document: T): void {
    this.#add({ name: "insertOne", document });
  }
  insertMany(documents: readonly T[]): void {
    for (const document of documents) this.insertOne(document);
  }
  updateOne(filter: Filter<T>, update: Update<T>, options: Options = {}): void {
    this.#add({ ...options, name: "updateOne", filter, update });
  }
  updateMany(filter: Filter<T>, update: Update<T>, options: Options = {}): void {
    this.#add({ ...options, name: "updateMany", filter, update });
  }
  deleteOne(filter: Filter<T>): void {
    this.#add({ name: "deleteOne", filter });
  }
  deleteMany(filter: Filter<T>): void {
    this.#add({ name: "deleteMany", filter });
  }

  #add(write: Write): void {
    if (!this.#attempt) throw new TransactionEndedError();
    const copy = copyOf(keepFilters(write, this.#collection.collectionName));
    this.#attempt.add(this.#collection, copy as Write);
  }
}

/** The caller may change its objects before they are sent. Instances of other classes, such as ids, are values. */
function copyOf(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(copyOf);
  if (value instanceof Date) return new Date(value);
  if (!isPlain(value)) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const key of Object.keys(copy)) copy[key] = copyOf(copy[key]);
  return copy;
}

/** Also for objects of another realm, whose `Object.prototype` is not ours. */
function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}
