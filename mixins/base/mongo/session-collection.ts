/**
 * Defines the collection that `tx.collection(name)` returns. It adds the transaction's session to every operation, so
 * that no caller can forget the session.
 */
import type {
  Abortable,
  AggregateOptions,
  AggregationCursor,
  AnyBulkWriteOperation,
  BulkWriteOptions,
  ClientSession,
  Collection,
  CountDocumentsOptions,
  DeleteOptions,
  DeleteResult,
  DistinctOptions,
  Document,
  Filter,
  FindCursor,
  FindOneAndDeleteOptions,
  FindOneAndReplaceOptions,
  FindOneAndUpdateOptions,
  FindOptions,
  Flatten,
  InsertManyResult,
  InsertOneOptions,
  InsertOneResult,
  OptionalUnlessRequiredId,
  ReplaceOptions,
  Sort,
  UpdateFilter,
  UpdateOptions,
  UpdateResult,
  WithId,
  WithoutId,
} from "mongodb";
import { listMatchedIds } from "./batching/batch.ts";
import { Later } from "./batching/later.ts";
import { guardCollection, RUN } from "./guard-collection.ts";
import type { CallbackRun } from "./run.ts";
import { findRun } from "./scope.ts";

/** A document whose `_id` is a string, usually a UUIDv7. */
export interface Doc {
  _id: string;
}

type DeleteArguments<T> = [
  filter?: Filter<T> | undefined,
  options?: DeleteOptions | undefined,
];
type ReadOptions = FindOptions & Abortable;

const RETURN_NEW_DOCUMENT = { returnDocument: "after" } as const;

/**
 * A collection with the MongoDB driver's methods for reading and writing. All its operations are part of one
 * transaction, so you don't pass them a session.
 */
export class SessionCollection<T extends Document> {
  readonly #collection: Collection<T>;
  readonly #isShared: boolean;
  readonly #run: CallbackRun | undefined;
  readonly #session: ClientSession | undefined;
  /**
   * Binds a collection to a transaction's session.
   * @param session undefined for the session of `run`
   * @param isShared whether the callbacks of several callers share the transaction. If it fails, they are retried
   * separately
   */
  constructor(
    collection: Collection<T>,
    session: ClientSession | undefined,
    isShared = false,
    run = findRun(session),
  ) {
    this.#collection = guardCollection(collection);
    this.#run = run;
    this.#session = session;
    this.#isShared = isShared;
  }

  #withSession<O extends object>(options?: O): O {
    const session = this.#session ?? this.#run?.attempt.session;
    return { ...options, session, [RUN]: this.#run } as O;
  }

  /**
   * Write methods that return no result and need no `await`, as in `later.updateOne(…)`. Their writes are sent
   * together, which saves round trips to MongoDB.
   */
  get later(): Later<T> {
    return new Later(this.#collection, this.#run);
  }

  insertOne(document: T, options?: InsertOneOptions): Promise<InsertOneResult<T>>;
  /** This signature lets the method be the callback of `map`. */
  insertOne(document: T): Promise<InsertOneResult<T>>;
  insertOne(document: T, options?: InsertOneOptions): Promise<InsertOneResult<T>> {
    const toResult = () => ({ acknowledged: true, insertedId: document._id });
    const send = () =>
      this.#collection.insertOne(
        document as OptionalUnlessRequiredId<T>,
        this.#withSession(options),
      );
    return this.#run && !options
      ? this.#run.defer(
          this.#collection as never,
          "insertOne",
          [document],
          toResult,
          send,
        )
      : send();
  }
  insertMany(
    documents: readonly T[],
    options?: BulkWriteOptions,
  ): Promise<InsertManyResult<T>> {
    const toResult = () => ({
      acknowledged: true,
      insertedCount: documents.length,
      insertedIds: Object.fromEntries(documents.map(({ _id }, index) => [index, _id])),
    });
    const send = () =>
      this.#collection.insertMany(
        documents as readonly OptionalUnlessRequiredId<T>[],
        this.#withSession(options),
      );
    return this.#run && !options
      ? this.#run.defer(
          this.#collection as never,
          "insertMany",
          documents,
          toResult,
          send,
        )
      : send();
  }
  /**
   * Inserts the documents whose `_id` does not exist yet, and leaves existing documents unchanged.
   * If several callers share the transaction, plain inserts are used, because they cost MongoDB half as much as
   * upserts. If a document exists, that transaction fails with a duplicate key, and each caller is retried separately.
   * @returns the documents that were inserted
   */
  async insertMissing(documents: readonly T[]): Promise<T[]> {
    if (documents.length === 0) return [];
    this.#run?.noteRead();
    if (this.#isShared) {
      if (this.#run) this.later.insertMany(documents);
      else await this.insertMany(documents);
      return [...documents];
    }
    const upserts = documents.map(({ _id, ...fields }) => ({
      updateOne: { filter: { _id }, update: { $setOnInsert: fields }, upsert: true },
    }));
    const { upsertedIds } = await this.bulkWrite(
      upserts as unknown as AnyBulkWriteOperation<T>[],
    );
    return documents.filter((_, index) => index in upsertedIds);
  }
  /** Returns those of the given ids for which a document exists. */
  async idsAmong(ids: readonly string[]): Promise<Set<string>> {
    if (ids.length === 0) return new Set();
    const filter = { _id: { $in: [...new Set(ids)] } } as Document as Filter<T>;
    const documents = await this.find(filter, {
      projection: { _id: 1 },
      // The batch size is one more than the number of ids, so MongoDB closes the cursor with its first reply, which
      // saves a `getMore`.
      batchSize: ids.length + 1,
    }).toArray();
    return new Set(documents.map(({ _id }) => String(_id)));
  }
  /** Runs several writes with the driver's `bulkWrite`. By default, they run in the given order. */
  bulkWrite(operations: readonly AnyBulkWriteOperation<T>[], options?: BulkWriteOptions) {
    return this.#collection.bulkWrite(operations, this.#withSession(options));
  }
  // A call takes the first signature that fits, whereas `ReturnType` and `Parameters` take the last.
  findOne(filter?: Filter<T>, options?: ReadOptions): Promise<WithId<T> | null>;
  findOne<R>(filter?: Filter<T>, options?: ReadOptions): Promise<R | null>;
  findOne(filter: Filter<T>, options?: FindOptions): Promise<WithId<T> | null>;
  findOne(filter: Filter<T> = {}, options?: FindOptions): Promise<WithId<T> | null> {
    const run = this.#run;
    run?.noteRead();
    const preloadedDoc =
      !options && run?.attempt.preloaded?.take(this.#collection.namespace, filter);
    if (preloadedDoc)
      run?.locks.noteRead(this.#collection.namespace, listMatchedIds(filter));
    return run && preloadedDoc
      ? run.enqueue([], async () => preloadedDoc as WithId<T>)
      : this.#collection.findOne(filter, this.#withSession(options));
  }
  find(filter?: Filter<T>, options?: ReadOptions): FindCursor<WithId<T>>;
  find<R extends Document>(filter: Filter<T>, options?: ReadOptions): FindCursor<R>;
  find(filter: Filter<T>, options?: FindOptions): FindCursor<WithId<T>>;
  find(filter: Filter<T> = {}, options?: FindOptions): FindCursor<WithId<T>> {
    return this.#collection.find(filter, this.#withSession(options));
  }
  countDocuments(filter?: Filter<T>, options?: CountDocumentsOptions): Promise<number>;
  countDocuments(filter: Filter<T>, options?: CountDocumentsOptions): Promise<number>;
  countDocuments(filter: Filter<T> = {}, options?: CountDocumentsOptions) {
    return this.#collection.countDocuments(filter, this.#withSession(options));
  }
  aggregate<R extends Document>(
    pipeline?: Document[],
    options?: AggregateOptions,
  ): AggregationCursor<R>;
  aggregate<R extends Document>(
    pipeline: Document[],
    options?: AggregateOptions,
  ): AggregationCursor<R>;
  aggregate<R extends Document>(
    pipeline: Document[] = [],
    options?: AggregateOptions,
  ): AggregationCursor<R> {
    return this.#collection.aggregate<R>(pipeline, this.#withSession(options));
  }
  /** The result is also an `unknown[]`, so that its `includes` takes any value. */
  distinct<K extends keyof T & string>(
    key: K,
    filter?: Filter<T>,
    options?: DistinctOptions,
  ): Promise<Flatten<T[K]>[] & unknown[]>;
  distinct(
    key: string,
    filter?: Filter<T>,
    options?: DistinctOptions,
  ): Promise<Document[string][]>;
  distinct(
    key: string,
    filter?: Filter<T>,
    options?: DistinctOptions,
  ): Promise<unknown[]>;
  distinct(
    key: string,
    filter: Filter<T> = {},
    options?: DistinctOptions,
  ): Promise<unknown[]> {
    return this.#collection.distinct(key, filter, this.#withSession(options));
  }
  replaceOne(
    filter: Filter<T>,
    document: WithoutId<T>,
    options?: ReplaceOptions,
  ): Promise<UpdateResult<T>> {
    return this.#collection.replaceOne(filter, document, this.#withSession(options));
  }
  updateOne(
    filter: Filter<T>,
    update: UpdateFilter<T> | Document[],
    options?: UpdateOptions & { sort?: Sort },
  ) {
    return this.#collection.updateOne(filter, update, this.#withSession(options));
  }
  updateMany(
    filter: Filter<T>,
    update: UpdateFilter<T> | Document[],
    options?: UpdateOptions,
  ) {
    return this.#collection.updateMany(filter, update, this.#withSession(options));
  }
  /**
   * Updates one document, and returns it, or null if none matches. Unlike the driver, it returns the document as it is
   * after the update by default.
   */
  findOneAndUpdate(
    filter: Filter<T>,
    update: UpdateFilter<T> | Document[],
    options?: FindOneAndUpdateOptions,
  ): Promise<WithId<T> | null> {
    return this.#collection.findOneAndUpdate(
      filter,
      update,
      this.#withSession({ ...RETURN_NEW_DOCUMENT, ...options }),
    );
  }
  /**
   * Replaces one document, and returns it, or null if none matches. Unlike the driver, it returns the new document by
   * default.
   */
  findOneAndReplace(
    filter: Filter<T>,
    document: WithoutId<T>,
    options?: FindOneAndReplaceOptions,
  ): Promise<WithId<T> | null> {
    return this.#collection.findOneAndReplace(
      filter,
      document,
      this.#withSession({ ...RETURN_NEW_DOCUMENT, ...options }),
    );
  }
  findOneAndDelete(
    filter: Filter<T>,
    options?: FindOneAndDeleteOptions,
  ): Promise<WithId<T> | null> {
    return this.#collection.findOneAndDelete(filter, this.#withSession(options));
  }
  deleteOne(filter?: Filter<T>, options?: DeleteOptions): Promise<DeleteResult>;
  deleteOne(filter: Filter<T>, options?: DeleteOptions): Promise<DeleteResult>;
  deleteOne(...args: DeleteArguments<T>) {
    return this.#collection.deleteOne(readFilter(args), this.#withSession(args[1]));
  }
  deleteMany(filter?: Filter<T>, options?: DeleteOptions): Promise<DeleteResult>;
  deleteMany(filter: Filter<T>, options?: DeleteOptions): Promise<DeleteResult>;
  deleteMany(...args: DeleteArguments<T>) {
    return this.#collection.deleteMany(readFilter(args), this.#withSession(args[1]));
  }
}

/** A delete without arguments selects every document, as in the driver. A filter that is `undefined` is rejected later. */
const readFilter = <T>(args: DeleteArguments<T>): Filter<T> | undefined =>
  args.length === 0 ? {} : args[0];
