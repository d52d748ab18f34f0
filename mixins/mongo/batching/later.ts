/**
 * Implements `tx.collection(name).later`, whose writes return no result. They are buffered and sent together with the
 * transaction's other writes.
 */
import type { Collection, Document, Filter, UpdateFilter, UpdateOptions } from "mongodb";
import { TransactionEndedError } from "../../util/errors/errors.ts";
import { rejectPromises } from "../../util/values/promises.ts";
import { deepCopy } from "../deep-copy.ts";
import { normalizeWrite } from "../filters.ts";
import type { CallbackRun } from "../run.ts";
import type { Write } from "./write.ts";

type Update<T> = UpdateFilter<T> | UpdateFilter<T>[];
type Options = Pick<UpdateOptions, "upsert" | "arrayFilters">;

/**
 * Write methods that return nothing and need no `await`. The writes are buffered, but later reads in the transaction
 * see them. If a write fails, for example with a duplicate key, the whole transaction fails with that error.
 */
export class Later<T extends Document> {
  readonly #collection: Collection;
  readonly #run: CallbackRun | undefined;
  constructor(collection: Collection<T>, run: CallbackRun | undefined) {
    this.#collection = collection as unknown as Collection;
    this.#run = run;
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
    if (!this.#run) throw new TransactionEndedError();
    rejectPromises(write, `${write.name} on ${this.#collection.collectionName}`);
    const copy = deepCopy(normalizeWrite(write, this.#collection));
    this.#run.add(this.#collection, copy as Write);
  }
}
