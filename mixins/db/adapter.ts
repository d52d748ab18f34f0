/**
 * moleculer-db's MongoDB adapter on the backbone's client: every change of an entity and its event are one transaction.
 * Moleculer clones adapters with the schema, which loses `#private` members.
 * The generic overloads let it pass as moleculer-db's `DbAdapter`, whose results are never null, and whose `clear` has none.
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
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import { findOuterTx } from "../outbox/join-or-begin.ts";
import { backboneOf } from "../service/backbone-of-service.ts";
import { warnOnce } from "../util/process/warnings.ts";
import { getField } from "../util/values/part-of.ts";
import {
  changeEntities,
  changeEntity,
  type DbService,
  pickChanged,
  takeSession,
} from "./entity-events.ts";
import type { Search } from "./search.ts";

/** What the official adapter does the same way for driver 7. Its own types describe driver 3. */
interface Official {
  service: DbService;
  collection: Collection;
  init(broker: ServiceBroker, service: Service): void;
  transformSort(sort: string | string[]): Sort;
  entityToObject(entity: Document): Document;
  beforeSaveTransformID(entity: Document, idField: string): Document;
  afterRetrieveTransformID(entity: Document, idField: string): Document;
}
const Official = MongoDbAdapter as unknown as new (uri: string) => Official;

interface AdapterOptions {
  /**
   * true: as with moleculer-db-adapter-mongo, `undefined` in an update stores null, and `updateMany` counts and publishes
   * the entities that have changed. That is the default; with `false`, `undefined` leaves a field as it is, and all that match count.
   */
  dropIn?: boolean;
}

/**
 * Inside `this.transaction` or a handler of `consumes` it joins that transaction.
 * @example { mixins: [DbService, outboxMixin()], adapter: new OutboxAdapter(), collection: "products" }
 */
export class OutboxAdapter extends Official {
  /** Tells the mixins that it needs the running call and transaction. */
  readonly writesEvents = true;
  readonly dropIn: boolean | undefined;
  declare client: MongoClient;
  declare db: Db;

  constructor(options?: AdapterOptions) {
    super("");
    if (typeof options === "string")
      warnOnce(
        "BACKBONE_ADAPTER_URI",
        "OutboxAdapter ignores its URI, and looks for entities in the service's database; remedy: leave the URI out, and name your database with backbone({ database }).",
      );
    this.dropIn = options?.dropIn;
  }

  override init(broker: ServiceBroker, service: Service): void {
    super.init(broker, service);
    const name = String(getField(service.schema, "collection"));
    const { client, database } = backboneOf(service);
    this.client = client;
    this.db = database(normalizeServiceName(service));
    this.collection = this.db.collection(name);
  }

  /** The backbone connects before any service starts, and disconnects after the last one has stopped. */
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
    return this.collection.find(
      filterOf({ ...(query && { query }), ...(search && { search }) }),
      {
        ...sessionOf(this),
        ...(search
          ? { projection: score, sort: score }
          : sort && { sort: this.transformSort(sort) }),
        ...(offset && { skip: Number(offset) }),
        ...(limit && { limit: Number(limit) }),
      },
    );
  }
  find(search: Search = {}): Promise<Document[]> {
    return this.createCursor(search).toArray();
  }
  count(search: Search = {}): Promise<number> {
    return this.collection.countDocuments(filterOf(search), sessionOf(this));
  }
  findOne(query: Document): Promise<Document | null>;
  findOne<T>(query: Document): Promise<T>;
  findOne(query: Document): Promise<Document | null> {
    return this.collection.findOne(query, sessionOf(this));
  }
  findById(id: unknown): Promise<Document | null>;
  findById<T>(id: unknown): Promise<T>;
  findById(id: unknown): Promise<Document | null> {
    return this.findOne(byId(this, id));
  }
  findByIds(ids: readonly unknown[]): Promise<Document[]> {
    return this.find({
      query: { _id: { $in: ids.map((id) => this.stringToObjectID(id)) } },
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
  /** One event for each entity that it counts. */
  async updateMany(query: Document, update: Document): Promise<number> {
    const docs = await changeEntities(this.service, "updated", async (session) => {
      const before = await this.collection.find(query, { session }).toArray();
      const found = { _id: { $in: before.map(({ _id }) => _id) } };
      // The positional `$` needs the query.
      await this.collection.updateMany({ $and: [query, found] }, update, {
        ignoreUndefined: ignoresUndefined(this, update),
        session,
      });
      const after = await this.collection.find(found, { session }).toArray();
      const changed = pickChanged(before, after);
      return this.dropIn === false ? after : changed;
    });
    return docs.length;
  }
  /** One event for each entity. */
  async removeMany(query: Document): Promise<number> {
    const docs = await changeEntities(this.service, "removed", async (session) => {
      const found = await this.collection.find(query, { session }).toArray();
      await this.collection.deleteMany(
        { _id: { $in: found.map(({ _id }) => _id) } },
        { session },
      );
      return found;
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
    warnOnce(
      "BACKBONE_UNDEFINED_FIELD",
      `${adapter.service.name}: $set to undefined stores null, as with moleculer-db-adapter-mongo; remedy: use new OutboxAdapter({ dropIn: false }) to leave such fields as they are, or dropIn: true to confirm.`,
    );
  return adapter.dropIn === false;
}

/** `$eq`, because moleculer-db lets callers send an object as the id. */
const byId = (adapter: OutboxAdapter, id: unknown): Document => ({
  _id: { $eq: adapter.stringToObjectID(id) },
});

const filterOf = ({ query = {}, search }: Search): Filter<Document> =>
  search ? { ...query, $text: { $search: search } } : query;

function sessionOf({ service }: OutboxAdapter): { session?: ClientSession } {
  const tx = findOuterTx(backboneOf(service).database(normalizeServiceName(service)));
  return tx ? { session: takeSession(tx) } : {};
}
