/**
 * moleculer-db's MongoDB adapter on the backbone's client: every change of an entity and its event are one transaction.
 * Moleculer clones adapters with the schema, which loses `#private` members.
 */
import type { Service, ServiceBroker } from "moleculer";
import MongoDbAdapter from "moleculer-db-adapter-mongo";
import {
  type ClientSession,
  type Collection,
  type Document,
  type Filter,
  ObjectId,
  type Sort,
} from "mongodb";
import { SetupError } from "../errors/setup-error.ts";
import type { Tx } from "../outbox/transaction.ts";
import { nameOf } from "../schema/checked-action.ts";
import { backboneOf } from "../service/member.ts";
import { transaction } from "../service/outbox-mixin.ts";
import { scopeOf } from "../service/scope.ts";
import { partOf } from "../values/part-of.ts";

/** What moleculer-db passes to `find` and `count`. */
interface Search {
  query?: Document;
  search?: string;
  sort?: string | string[];
  offset?: number;
  limit?: number | null;
}

/** The methods that moleculer-db gives a service. */
interface DbService extends Service {
  transformDocuments(ctx: unknown, params: object, doc: Document): Promise<Document>;
  clearCache(): Promise<void>;
}

/** What the official adapter does the same way for driver 7. Its own types describe driver 3. */
interface Official {
  service: DbService;
  collection: Collection;
  init(broker: ServiceBroker, service: Service): void;
  transformSort(sort: string | string[]): Sort;
}
const Official = MongoDbAdapter as unknown as new (uri: string) => Official;

type Change = "created" | "updated" | "removed";

/**
 * Inside `this.transaction` or a handler of `consumes` it joins that transaction.
 * @example { mixins: [DbService, outboxMixin()], adapter: new OutboxAdapter(), collection: "products" }
 */
export class OutboxAdapter extends Official {
  /** Tells the mixins that it needs the running call and transaction. */
  readonly writesEvents = true;

  constructor() {
    super("");
  }

  override init(broker: ServiceBroker, service: Service): void {
    super.init(broker, service);
    const name = String(partOf(service.schema, "collection"));
    this.collection = backboneOf(service).database(nameOf(service)).collection(name);
  }

  /** The backbone connects before any service starts, and disconnects after the last one has stopped. */
  async connect(): Promise<void> {}
  async disconnect(): Promise<void> {}

  stringToObjectID(id: unknown): unknown {
    return typeof id === "string" && /^[0-9a-f]{24}$/i.test(id) ? new ObjectId(id) : id;
  }

  find({ query, search, sort, offset, limit }: Search = {}): Promise<Document[]> {
    const score = { _score: { $meta: "textScore" } } as const;
    return this.collection
      .find(filterOf({ ...(query && { query }), ...(search && { search }) }), {
        ...sessionOf(this),
        ...(search
          ? { projection: score, sort: score }
          : sort && { sort: this.transformSort(sort) }),
        ...(offset && { skip: offset }),
        ...(limit && { limit }),
      })
      .toArray();
  }
  count(search: Search = {}): Promise<number> {
    return this.collection.countDocuments(filterOf(search), sessionOf(this));
  }
  findOne(query: Document): Promise<Document | null> {
    return this.collection.findOne(query, sessionOf(this));
  }
  findById(id: unknown): Promise<Document | null> {
    return this.findOne(byId(this, id));
  }
  findByIds(ids: readonly unknown[]): Promise<Document[]> {
    return this.find({
      query: { _id: { $in: ids.map((id) => this.stringToObjectID(id)) } },
    });
  }

  async insert(entity: Document): Promise<Document | undefined> {
    return (await this.insertMany([entity]))[0];
  }
  insertMany(entities: readonly Document[]): Promise<Document[]> {
    return changing(this, "created", async (session) => {
      const docs = entities.map((entity) => ({ ...entity }));
      if (docs.length > 0) await this.collection.insertMany(docs, { session });
      return docs;
    });
  }
  async updateById(id: unknown, update: Document): Promise<Document | null> {
    const [doc = null] = await changing(this, "updated", async (session) => {
      const options = { session, returnDocument: "after" } as const;
      return [
        (await this.collection.findOneAndUpdate(byId(this, id), update, options)) ?? [],
      ].flat();
    });
    return doc;
  }
  async removeById(id: unknown): Promise<Document | null> {
    const [doc = null] = await changing(this, "removed", async (session) =>
      [
        (await this.collection.findOneAndDelete(byId(this, id), { session })) ?? [],
      ].flat(),
    );
    return doc;
  }
  /** One event for each entity that matches. */
  async updateMany(query: Document, update: Document): Promise<number> {
    const docs = await changing(this, "updated", async (session) => {
      const found = {
        _id: { $in: await this.collection.distinct("_id", query, { session }) },
      };
      await this.collection.updateMany(found, update, { session });
      return this.collection.find(found, { session }).toArray();
    });
    return docs.length;
  }
  /** One event for each entity. */
  async removeMany(query: Document): Promise<number> {
    const docs = await changing(this, "removed", async (session) => {
      const found = await this.collection.find(query, { session }).toArray();
      await this.collection.deleteMany(
        { _id: { $in: found.map(({ _id }) => _id) } },
        { session },
      );
      return found;
    });
    return docs.length;
  }
  clear(): Promise<number> {
    return this.removeMany({});
  }
}

/** `$eq`, because moleculer-db lets callers send an object as the id. */
const byId = (adapter: OutboxAdapter, id: unknown): Document => ({
  _id: { $eq: adapter.stringToObjectID(id) },
});

const filterOf = ({ query = {}, search }: Search): Filter<Document> =>
  search ? { ...query, $text: { $search: search } } : query;

function sessionOf({ service }: OutboxAdapter): { session?: ClientSession } {
  const { tx } = scopeOf(service);
  return tx ? { session: tx.session } : {};
}

/** Makes a change and publishes each changed entity, as the service's `fields` and `excludeFields` show it. */
async function changing(
  { service }: OutboxAdapter,
  change: Change,
  write: (session: ClientSession) => Promise<Document[]>,
): Promise<Document[]> {
  if (typeof partOf(service, "transaction") !== "function")
    throw new SetupError(
      `${service.name} has the OutboxAdapter, but no outbox`,
      "add outboxMixin() to its mixins",
    );
  const { ctx, tx: running } = scopeOf(service);
  const eventType = `${partOf(service.schema, "entity") ?? nameOf(service)}.${change}`;
  let docs: Document[] = [];
  const work = async (tx: Tx): Promise<Document | Document[] | undefined> => {
    docs = await write(tx.session);
    const shown: Document[] = [];
    for (const doc of docs) {
      const entity = await service.transformDocuments(ctx, {}, doc);
      // As consumers will read it, which is also what a contract describes.
      const payload: unknown = JSON.parse(JSON.stringify(entity));
      tx.publish(eventType as never, payload as never, { aggregateId: String(doc._id) });
      shown.push(entity);
    }
    // An idempotency key stores this, so it must not contain hidden fields.
    return shown.length > 1 ? shown : shown[0];
  };
  if (running) {
    await work(running);
    // moleculer-db clears its cache before this commit, and a read in between would fill it with the old state.
    running.afterCommit(() => void service.clearCache().catch(() => {}));
  } else
    await transaction(
      service,
      ctx,
      async (tx) => (await work(tx)) ?? nothingChanged(),
    ).catch(unlessUnchanged);
  return docs;
}

/** Rolls back, so that an idempotency key is not used up by a call that moleculer-db then refuses as not found. */
class Unchanged extends Error {}
function nothingChanged(): never {
  throw new Unchanged();
}
function unlessUnchanged(error: unknown): void {
  if (!(error instanceof Unchanged)) throw error;
}
