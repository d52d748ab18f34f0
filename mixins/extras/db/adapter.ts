/**
 * An adapter for moleculer-db that uses the library's MongoDB client, and stores every change of an entity in one
 * transaction with its event.
 *
 * The class has no `#private` members, because Moleculer clones the adapter with the service's schema, which would lose
 * them. The generic overloads exist only to match moleculer-db's type `DbAdapter`, whose methods never return null.
 */

import type { Service, ServiceBroker } from "moleculer";
import MongoDbAdapter from "moleculer-db-adapter-mongo";
import {
  type ClientSession,
  type Collection,
  type Db,
  type Document,
  type Filter,
  type FindCursor,
  type MongoClient,
  ObjectId,
  type Sort,
} from "mongodb";
import { normalizeServiceName } from "../../base/contracts/schema/checked-action.ts";
import { checkWriteFilter } from "../../base/mongo/filters.ts";
import { SetupError } from "../../base/util/errors/setup-error.ts";
import { rejectUnknownOptions } from "../../base/util/errors/unknown-options.ts";
import { isPlainObject } from "../../base/util/values/checkpoint.ts";
import { getField } from "../../base/util/values/get-field.ts";
import { findOuterTx } from "../../outbox/join-or-begin.ts";
import { getBackbone } from "../../service/backbone-of-service.ts";
import {
  changeEntities,
  changeEntity,
  type DbService,
  getAdapterSession,
  pickChanged,
} from "./entity-events.ts";
import type { Search } from "./search.ts";

/**
 * The members that are inherited from moleculer-db-adapter-mongo, because they also work with version 7 of the MongoDB
 * driver. They are declared here, because that package's types describe version 3.
 */
interface BaseAdapter {
  service: DbService;
  collection: Collection;
  init(broker: ServiceBroker, service: Service): void;
  transformSort(sort: string | string[]): Sort;
  entityToObject(entity: Document): Document;
  beforeSaveTransformID(entity: Document, idField: string): Document;
  afterRetrieveTransformID(entity: Document, idField: string): Document;
}
const BaseAdapter = MongoDbAdapter as unknown as new (uri: string) => BaseAdapter;

interface AdapterOptions {
  /**
   * Whether updates behave as in moleculer-db-adapter-mongo. By default they do, but `undefined` is an error.
   * - true: `undefined` in an update stores null, and `updateMany` counts and publishes only the entities that have
   *   changed.
   * - false: `undefined` leaves the field unchanged, and `updateMany` counts and publishes all entities that match.
   */
  dropIn?: boolean;
}

/**
 * A moleculer-db adapter that publishes an event for every created, updated or removed entity. Inside
 * `this.transaction` or an event handler, its writes are part of that transaction.
 * @example { mixins: [DbService, outboxMixin()], adapter: new OutboxAdapter(), collection: "products", settings: { fields } }
 */
export class OutboxAdapter extends BaseAdapter {
  /**
   * Marks this adapter as publishing events. `outboxMixin()` rejects a moleculer-db service whose adapter lacks this
   * flag.
   */
  readonly writesEvents = true;
  readonly dropIn: boolean | undefined;
  declare client: MongoClient;
  declare db: Db;

  constructor(options?: AdapterOptions) {
    super("");
    if (typeof options === "string")
      throw new SetupError(
        "OutboxAdapter takes no URI, because it uses the service's database",
        "leave the URI out, and name your database with backbone({ database })",
      );
    rejectUnknownOptions("OutboxAdapter", options ?? {}, ["dropIn"]);
    this.dropIn = options?.dropIn;
  }

  override init(broker: ServiceBroker, service: Service): void {
    super.init(broker, service);
    const name = String(getField(service.schema, "collection"));
    const { client, database } = getBackbone(service);
    this.client = client;
    this.db = database(normalizeServiceName(service));
    this.collection = this.db.collection(name);
  }

  /** Does nothing, because the `backbone()` middleware opens and closes the connection to MongoDB. */
  async connect(): Promise<void> {}
  async disconnect(): Promise<void> {}

  stringToObjectID(id: unknown): unknown {
    return typeof id === "string" && /^[0-9a-f]{24}$/i.test(id) ? new ObjectId(id) : id;
  }

  createCursor(params?: Search, isCounting?: false): FindCursor;
  createCursor(params: Search | undefined, isCounting: true): Promise<number>;
  createCursor(params?: Search, isCounting = false): FindCursor | Promise<number> {
    if (isCounting) return this.count(params ?? {});
    const { query, search, sort, offset, limit } = params ?? {};
    const score = { _score: { $meta: "textScore" } } as const;
    const order = sort ? this.transformSort(sort) : search && score;
    return this.collection.find(
      buildFilter({ ...(query && { query }), ...(search && { search }) }),
      {
        ...getSessionOptions(this),
        ...(search && { projection: score }),
        ...(order && { sort: order }),
        ...(offset && { skip: Number(offset) }),
        ...(limit && { limit: Number(limit) }),
      },
    );
  }
  find(search: Search = {}): Promise<Document[]> {
    return this.createCursor(search).toArray();
  }
  count(search: Search = {}): Promise<number> {
    return this.collection.countDocuments(buildFilter(search), getSessionOptions(this));
  }
  findOne(query: Document): Promise<Document | null>;
  findOne<T>(query: Document): Promise<T>;
  findOne(query: Document): Promise<Document | null> {
    return this.collection.findOne(query, getSessionOptions(this));
  }
  findById(id: unknown): Promise<Document | null>;
  findById<T>(id: unknown): Promise<T>;
  findById(id: unknown): Promise<Document | null> {
    return this.findOne(byId(this, id));
  }
  findByIds(ids: readonly unknown[]): Promise<Document[]> {
    return this.find({
      query: {
        _id: {
          $in: ids
            .filter((id) => !hasOperator(id))
            .map((id) => this.stringToObjectID(id)),
        },
      },
    });
  }

  insert(entity: Document): Promise<Document | undefined>;
  insert<T>(entity: Document): Promise<T>;
  async insert(entity: Document): Promise<Document | undefined> {
    return (await this.insertMany([entity]))[0];
  }
  insertMany(entities: readonly Document[]): Promise<Document[]> {
    return changeEntities(this.service, "created", async (session) => {
      const docs = entities.map((entity) => ({ ...entity }));
      if (docs.length > 0) await this.collection.insertMany(docs, { session });
      return docs;
    });
  }
  updateById(id: unknown, update: Document): Promise<Document | null>;
  updateById<T>(id: unknown, update: Document): Promise<T>;
  updateById(id: unknown, update: Document): Promise<Document | null> {
    return changeEntity(this.service, "updated", id, (session) =>
      this.collection.findOneAndUpdate(byId(this, id), update, {
        ignoreUndefined: ignoresUndefined(this, update),
        session,
        returnDocument: "after",
      }),
    );
  }
  removeById(id: unknown): Promise<Document | null> {
    return changeEntity(this.service, "removed", id, (session) =>
      this.collection.findOneAndDelete(byId(this, id), { session }),
    );
  }
  /**
   * Updates the matching entities, and returns the number of changed entities (with `dropIn: false`, of matched ones).
   * It publishes one event for each entity that it counts.
   */
  async updateMany(query: Document, update: Document): Promise<number> {
    const docs = await changeEntities(this.service, "updated", async (session) => {
      const docsBefore = await this.collection.find(query, { session }).toArray();
      const idFilter = { _id: { $in: docsBefore.map(({ _id }) => _id) } };
      // The original query is passed in addition to the ids, because the positional operator `$` in an update depends
      // on it.
      await this.collection.updateMany({ $and: [query, idFilter] }, update, {
        ignoreUndefined: ignoresUndefined(this, update),
        session,
      });
      const docsAfter = await this.collection.find(idFilter, { session }).toArray();
      const changedDocs = pickChanged(docsBefore, docsAfter);
      return this.dropIn === false ? docsAfter : changedDocs;
    });
    return docs.length;
  }
  /** Deletes the matching entities, publishes one event for each, and returns their number. */
  async removeMany(query: Document): Promise<number> {
    checkWriteFilter(query, this.service.name);
    const docs = await changeEntities(this.service, "removed", async (session) => {
      const matchedDocs = await this.collection.find(query, { session }).toArray();
      await this.collection.deleteMany(
        { _id: { $in: matchedDocs.map(({ _id }) => _id) } },
        { session },
      );
      return matchedDocs;
    });
    return docs.length;
  }
  clear(): Promise<number>;
  clear<T>(): Promise<T>;
  clear(): Promise<number> {
    return this.removeMany({});
  }
}

function ignoresUndefined(adapter: OutboxAdapter, update: Document): boolean {
  if (
    adapter.dropIn === undefined &&
    Object.values(update.$set ?? {}).includes(undefined)
  )
    throw new SetupError(
      `An update of ${adapter.service.name} sets a field to undefined`,
      "leave the field out, or set it to null. new OutboxAdapter({ dropIn: false }) skips such fields, and dropIn: true stores null",
    );
  return adapter.dropIn === false;
}

/** No stored id has a field that begins with `$`, so a caller who sends a query object as the id finds nothing. */
const hasOperator = (id: unknown): boolean =>
  Object(id) === id &&
  isPlainObject(id as object) &&
  Object.entries(id as object).some(
    ([field, value]) => field.startsWith("$") || hasOperator(value),
  );

const byId = (adapter: OutboxAdapter, id: unknown): Document => ({
  _id: hasOperator(id) ? { $in: [] } : { $eq: adapter.stringToObjectID(id) },
});

const buildFilter = ({ query = {}, search }: Search): Filter<Document> =>
  search ? { ...query, $text: { $search: search } } : query;

function getSessionOptions({ service }: OutboxAdapter): { session?: ClientSession } {
  const tx = findOuterTx(getBackbone(service).database(normalizeServiceName(service)));
  return tx ? { session: getAdapterSession(tx) } : {};
}
