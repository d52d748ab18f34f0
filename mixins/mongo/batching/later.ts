/**
 * Implements `tx.collection(name).later`, whose writes return no result. They are buffered and sent together with the
 * transaction's other writes.
 */
import { isMap } from "node:util/types";
import {
  type BulkWriteOptions,
  type Collection,
  type DeleteOptions,
  type Document,
  type Filter,
  type InsertOneOptions,
  MongoInvalidArgumentError,
  type Sort,
  type UpdateFilter,
  type UpdateOptions,
} from "mongodb";
import { TransactionEndedError } from "../../util/errors/errors.ts";
import { warnOfUnknownOptions, warnOnce } from "../../util/process/warnings.ts";
import { isPlainObject } from "../../util/values/checkpoint.ts";
import { rejectPromises } from "../../util/values/promises.ts";
import { normalizeWrite } from "../filters.ts";
import type { CallbackRun } from "../run.ts";
import type { TransactionAttempt } from "../transaction-attempt.ts";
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
    // The driver would delete every document if the filter is missing.
    if (write.filter === undefined)
      throw new MongoInvalidArgumentError(
        `later.${write.name} on ${this.#collection.collectionName} has no filter; remedy: pass {} to select every document.`,
      );
    const call = this.#describeCall(write.name, options);
    this.#run.add(this.#collection, Object.assign(this.#copy(write), { call }));
  }

  #insert(document: Document, call: WriteCall, index: number): void {
    if (!this.#run) throw new TransactionEndedError();
    const { attempt } = this.#run;
    if (attempt.isStrict)
      warnOfMissingId(attempt, document, this.#collection.collectionName);
    // A plain object gets no id, because a loop may reuse it. An instance of a class gets its id when it is sent, so
    // that copies of it get their own.
    const needsId =
      !isPlainObject(document) &&
      document._id == null &&
      !call.options?.forceServerObjectId;
    const original = { name: "insertOne" as const, document };
    if (needsId && document.toBSON) {
      // Its `toBSON` may use that id, so this instance can't be copied now.
      rejectPromises(original, `insertOne on ${this.#collection.collectionName}`);
      this.#run.add(this.#collection, { ...original, call, index });
      return;
    }
    const write = this.#copy(original);
    const instance = needsId ? document : undefined;
    // The property tells later reads which document this write inserts. BSON ignores it.
    if (isMap(write.document))
      Object.assign(write.document, { _id: write.document.get("_id") });
    this.#run.add(this.#collection, Object.assign(write, { call, index, instance }));
  }

  #describeCall(method: WriteCall["method"], options: object | undefined): WriteCall {
    const later = this.#run?.nextCall;
    // `documents.forEach(later.insertOne, later)` passes an index in place of the options.
    if (typeof options !== "object" || options === null) return { method, later };
    warnOfUnknownOptions(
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
    return snapshot(normalizeWrite(value, this.#collection)) as V;
  }
}

/**
 * Warns if a field of the document is undefined, and its name suggests that it should hold the id of an object that the
 * transaction has inserted without one. A getter on that object would catch every read, but validators would see it.
 */
function warnOfMissingId(
  attempt: TransactionAttempt,
  document: Document,
  collectionName: string,
): void {
  const { collectionWithoutId } = attempt;
  if (document._id == null) attempt.collectionWithoutId ??= collectionName;
  if (!collectionWithoutId) return;
  const field = Object.keys(document).find(
    (name) => /.(Id|ID|_id)$/.test(name) && document[name] === undefined,
  );
  if (field)
    warnOnce(
      "BACKBONE_MISSING_ID",
      `The field ${field} of a document for ${collectionName} is undefined, after a later insert into ${collectionWithoutId} has left an _id undefined; remedy: if the field refers to that document, create that document with _id: new ObjectId().`,
    );
}
