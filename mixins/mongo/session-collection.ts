/** A collection bound to a transaction's session, so that no write can forget the session. */
import type {
  AggregateOptions,
  AggregationCursor,
  AnyBulkWriteOperation,
  BulkWriteOptions,
  ClientSession,
  Collection,
  CountDocumentsOptions,
  DeleteOptions,
  DistinctOptions,
  Document,
  Filter,
  FindCursor,
  FindOneAndDeleteOptions,
  FindOneAndReplaceOptions,
  FindOneAndUpdateOptions,
  FindOptions,
  InsertManyResult,
  InsertOneResult,
  OptionalUnlessRequiredId,
  ReplaceOptions,
  UpdateFilter,
  UpdateOptions,
  UpdateResult,
  WithId,
  WithoutId,
} from "mongodb";
import { listMatchedIds } from "./batching/batch.ts";
import { Later } from "./batching/later.ts";
import { guardCollection, RUN } from "./guard-collection.ts";
import type { Run } from "./run.ts";
import { findRun } from "./scope.ts";

/** A document with a string as `_id`, usually a UUIDv7. */
export interface Doc {
  _id: string;
}

const AFTER = { returnDocument: "after" } as const;

export class SessionCollection<T extends Document> {
  readonly #collection: Collection<T>;
  readonly #isShared: boolean;
  readonly #run: Run | undefined;
  /** Adds the transaction to an operation's options. */
  readonly #bind: <O extends object>(options?: O) => O;
  /** @param isShared several tasks share the transaction; if it fails, each runs again in its own */
  constructor(
    collection: Collection<T>,
    session: ClientSession,
    isShared = false,
    run = findRun(session),
  ) {
    this.#collection = guardCollection(collection);
    this.#run = run;
    this.#bind = (options) => ({ ...options, session, [RUN]: run }) as never;
    this.#isShared = isShared;
  }

  /** For writes whose result is not needed. They cost no command of their own. */
  get later(): Later<T> {
    return new Later(this.#collection, this.#run);
  }

  insertOne(document: T): Promise<InsertOneResult<T>> {
    const toResult = () => ({ acknowledged: true, insertedId: document._id });
    return (
      this.#run?.defer(this.#collection as never, "insertOne", [document], toResult) ??
      this.#collection.insertOne(document as OptionalUnlessRequiredId<T>, this.#bind())
    );
  }
  insertMany(documents: T[], options?: BulkWriteOptions): Promise<InsertManyResult<T>> {
    const toResult = () => ({
      acknowledged: true,
      insertedCount: documents.length,
      insertedIds: { ...documents.map(({ _id }) => _id) },
    });
    return (
      (!options &&
        this.#run?.defer(this.#collection as never, "insertMany", documents, toResult)) ||
      this.#collection.insertMany(
        documents as OptionalUnlessRequiredId<T>[],
        this.#bind(options),
      )
    );
  }
  /**
   * Inserts the missing documents with one command and leaves existing ones unchanged. In a shared transaction all are
   * expected to be new, because an insert costs MongoDB half as much as an upsert.
   * @returns the inserted documents. A shared transaction fails with a duplicate key if one of them exists
   */
  async insertMissing(documents: readonly T[]): Promise<T[]> {
    if (documents.length === 0) return [];
    if (this.#isShared) {
      if (this.#run) this.later.insertMany(documents);
      else await this.insertMany([...documents]);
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
  /** Returns the ids that exist. */
  async idsAmong(ids: readonly string[]): Promise<Set<string>> {
    if (ids.length === 0) return new Set();
    const filter = { _id: { $in: [...new Set(ids)] } } as Document as Filter<T>;
    const found = await this.find(filter, {
      projection: { _id: 1 },
      // The batch has room for one more, so MongoDB closes the cursor with its first reply, which saves a `getMore`.
      batchSize: ids.length + 1,
    }).toArray();
    return new Set(found.map(({ _id }) => String(_id)));
  }
  /** Ordered by default, with one command. */
  bulkWrite(operations: AnyBulkWriteOperation<T>[], options?: BulkWriteOptions) {
    return this.#collection.bulkWrite(operations, this.#bind(options));
  }
  findOne(filter: Filter<T>, options?: FindOptions): Promise<WithId<T> | null> {
    const run = this.#run;
    const known =
      !options && run?.attempt.preloaded?.take(this.#collection.namespace, filter);
    if (known) run?.locks.noteRead(this.#collection.namespace, listMatchedIds(filter));
    return run && known
      ? run.enqueue([], async () => known as WithId<T>)
      : this.#collection.findOne(filter, this.#bind(options));
  }
  find(filter: Filter<T>, options?: FindOptions): FindCursor<WithId<T>> {
    return this.#collection.find(filter, this.#bind(options));
  }
  countDocuments(filter: Filter<T>, options?: CountDocumentsOptions) {
    return this.#collection.countDocuments(filter, this.#bind(options));
  }
  aggregate<R extends Document>(
    pipeline: Document[],
    options?: AggregateOptions,
  ): AggregationCursor<R> {
    return this.#collection.aggregate<R>(pipeline, this.#bind(options));
  }
  distinct(
    key: string,
    filter: Filter<T> = {},
    options?: DistinctOptions,
  ): Promise<unknown[]> {
    return this.#collection.distinct(key, filter, this.#bind(options));
  }
  replaceOne(
    filter: Filter<T>,
    document: WithoutId<T>,
    options?: ReplaceOptions,
  ): Promise<UpdateResult<T>> {
    return this.#collection.replaceOne(filter, document, this.#bind(options));
  }
  updateOne(
    filter: Filter<T>,
    update: UpdateFilter<T> | UpdateFilter<T>[],
    options?: UpdateOptions,
  ) {
    return this.#collection.updateOne(filter, update, this.#bind(options));
  }
  updateMany(
    filter: Filter<T>,
    update: UpdateFilter<T> | UpdateFilter<T>[],
    options?: UpdateOptions,
  ) {
    return this.#collection.updateMany(filter, update, this.#bind(options));
  }
  /** Returns the document after the change by default, or null. */
  findOneAndUpdate(
    filter: Filter<T>,
    update: UpdateFilter<T>,
    options?: FindOneAndUpdateOptions,
  ): Promise<WithId<T> | null> {
    return this.#collection.findOneAndUpdate(
      filter,
      update,
      this.#bind({ ...AFTER, ...options }),
    );
  }
  /** Returns the new document by default, or null. */
  findOneAndReplace(
    filter: Filter<T>,
    document: WithoutId<T>,
    options?: FindOneAndReplaceOptions,
  ): Promise<WithId<T> | null> {
    return this.#collection.findOneAndReplace(
      filter,
      document,
      this.#bind({ ...AFTER, ...options }),
    );
  }
  findOneAndDelete(
    filter: Filter<T>,
    options?: FindOneAndDeleteOptions,
  ): Promise<WithId<T> | null> {
    return this.#collection.findOneAndDelete(filter, this.#bind(options));
  }
  deleteOne(filter: Filter<T>, options?: DeleteOptions) {
    return this.#collection.deleteOne(filter, this.#bind(options));
  }
  deleteMany(filter: Filter<T>, options?: DeleteOptions) {
    return this.#collection.deleteMany(filter, this.#bind(options));
  }
}
