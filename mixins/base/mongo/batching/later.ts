/**
 * Implements `tx.collection(name).later`, whose writes return no result. They are buffered and sent together with the
 * transaction's other writes.
 */
import { isMap } from "node:util/types";
import type {
  BulkWriteOptions,
  Collection,
  DeleteOptions,
  Document,
  Filter,
  InsertOneOptions,
  Sort,
  UpdateFilter,
  UpdateOptions,
} from "mongodb";
import { TransactionEndedError } from "../../util/errors/errors.ts";
import { rejectUnknownOptions } from "../../util/errors/unknown-options.ts";
import { rejectPromises } from "../../util/values/promises.ts";
import { checkWrite } from "../filters.ts";
import { generateLaterId } from "../generated-ids.ts";
import type { CallbackRun } from "../run.ts";
import { snapshot } from "./snapshot.ts";
import type { Write, WriteCall } from "./write.ts";

type Update<T> = UpdateFilter<T> | Document[];

/** The driver's options that can change what a write stores, or whether it fails. */
const APPLIED_OPTIONS = [
  "arrayFilters",
  "bypassDocumentValidation",
  "checkKeys",
  "collation",
  "forceServerObjectId",
  "hint",
  "ignoreUndefined",
  "let",
  "serializeFunctions",
  "sort",
  "upsert",
];

/**
 * Write methods that return nothing and need no `await`. The writes are buffered, but later reads in the transaction
 * see them. If a write fails, for example with a duplicate key, the whole transaction fails with that error. The code
 * after the write has run by then, so use `await` if the failure must stop that code.
 */
export class Later<T extends Document> {
  readonly #collection: Collection;
  readonly #run: CallbackRun | undefined;
  constructor(collection: Collection<T>, run: CallbackRun | undefined) {
    this.#collection = collection as unknown as Collection;
    this.#run = run;
  }

  insertOne(document: T, options?: InsertOneOptions): void;
  /** This signature lets the method be the callback of `forEach`. */
  insertOne(document: T): void;
  insertOne(document: T, options?: InsertOneOptions): void {
    this.#insert(document, this.#describeCall("insertOne", options), 0);
  }
  insertMany(documents: readonly T[], options?: BulkWriteOptions): void {
    const call = this.#describeCall("insertMany", options);
    let index = 0;
    for (const document of documents) this.#insert(document, call, index++);
  }
  updateOne(
    filter: Filter<T>,
    update: Update<T>,
    options?: UpdateOptions & { sort?: Sort },
  ): void {
    this.#add({ name: "updateOne", filter, update }, options);
  }
  updateMany(filter: Filter<T>, update: Update<T>, options?: UpdateOptions): void {
    this.#add({ name: "updateMany", filter, update }, options);
  }
  deleteOne(filter: Filter<T>, options?: DeleteOptions): void {
    this.#add({ name: "deleteOne", filter }, options);
  }
  deleteMany(filter: Filter<T>, options?: DeleteOptions): void {
    this.#add({ name: "deleteMany", filter }, options);
  }

  #add(write: Write & { filter: Document }, options: object | undefined): void {
    if (!this.#run) throw new TransactionEndedError();
    const call = this.#describeCall(write.name, options);
    this.#run.add(this.#collection, Object.assign(this.#copy(write), { call }));
  }

  #insert(document: Document, call: WriteCall, index: number): void {
    if (!this.#run) throw new TransactionEndedError();
    if (!call.options?.forceServerObjectId && !isMap(document))
      generateLaterId(this.#run.attempt, document, this.#collection.namespace);
    rejectPromises({ document }, `insertOne on ${this.#collection.collectionName}`);
    const copy = snapshot(document, 1) as Document;
    // The property tells later reads which document this write inserts. BSON ignores it.
    if (isMap(copy)) Object.assign(copy, { _id: copy.get("_id") });
    this.#run.add(this.#collection, { name: "insertOne", document: copy, call, index });
  }

  #describeCall(method: WriteCall["method"], options: object | undefined): WriteCall {
    const later = this.#run?.nextCall;
    // `documents.forEach(later.insertOne, later)` passes an index in place of the options.
    if (typeof options !== "object" || options === null) return { method, later };
    rejectUnknownOptions(
      `later.${method} on ${this.#collection.collectionName}`,
      options,
      APPLIED_OPTIONS,
    );
    const entries = Object.entries(options).filter(
      ([name, value]) => value != null && APPLIED_OPTIONS.includes(name),
    );
    return { method, later, options: this.#copy(Object.fromEntries(entries), method) };
  }

  #copy<V extends Document>(value: V, method: string = value.name): V {
    rejectPromises(value, `${method} on ${this.#collection.collectionName}`);
    checkWrite(value, this.#collection.collectionName);
    return snapshot(value) as V;
  }
}
