/**
 * An adapter of moleculer-db for a Mongoose model: every change of an entity and its event are one transaction. Moleculer
 * clones adapters with the schema, which loses `#private` members.
 * The generic overloads let it pass as moleculer-db's `DbAdapter`, whose results are never null, and whose `clear` has none.
 */
import type { Service, ServiceBroker } from "moleculer";
import type { Document } from "mongodb";
import { ambientClients } from "../../mongo/scope.ts";
import { backboneOf } from "../../service/backbone-of-service.ts";
import { SetupError } from "../../util/errors/setup-error.ts";
import { getField } from "../../util/values/part-of.ts";
import {
  changeEntities,
  changeEntity,
  type DbService,
  pickChanged,
} from "../entity-events.ts";
import type { Search } from "../search.ts";
import { takesPart } from "./middleware.ts";
import {
  type Connection,
  DISCONNECTED,
  type Entity,
  type Model,
  type Query,
} from "./types.ts";

/** The connections that an adapter has opened, with their users. The last one closes it. */
const opened = new WeakMap<Connection, Set<object>>();

/** @example { mixins: [DbService, outboxMixin()], adapter: new MongooseOutboxAdapter(uri), model: Post } */
export class MongooseOutboxAdapter {
  /** Tells the mixins that it needs the running call and transaction. */
  readonly writesEvents = true;
  readonly uri: string | undefined;
  readonly options: object | undefined;
  declare service: DbService;
  declare model: Model;

  /** Leave `uri` out if the application connects Mongoose itself. */
  constructor(uri?: string, options?: object) {
    this.uri = uri;
    this.options = options;
  }

  init(_: ServiceBroker, service: Service): void {
    this.service = service as DbService;
    this.model = getField(service.schema, "model") as Model;
    if (!this.model?.db)
      throw new SetupError(
        `${service.name} has the MongooseOutboxAdapter, but no model`,
        "set model: mongoose.model(name, schema)",
      );
    if (!ambientClients.has(backboneOf(service).client) || !takesPart(this.model.db.base))
      throw new SetupError(
        `The model of ${service.name} would not join its transactions`,
        "add mongooseTransactions(mongoose) to the broker's middlewares",
      );
    if (getField(service.settings, "useNativeMongooseVirtuals"))
      throw new SetupError(
        `The adapter of ${service.name} does not offer useNativeMongooseVirtuals`,
        "use settings.populates",
      );
  }

  async connect(): Promise<void> {
    const { db } = this.model;
    if (this.uri && db.readyState === DISCONNECTED) {
      opened.set(db, opened.get(db) ?? new Set());
      await db.openUri(this.uri, this.options);
    } else await db.asPromise();
    opened.get(db)?.add(this);
  }
  async disconnect(): Promise<void> {
    const { db } = this.model;
    const users = opened.get(db);
    if (!users?.delete(this) || users.size > 0) return;
    opened.delete(db);
    await db.close();
  }

  createCursor(search: Search = {}): Query<Entity[]> {
    const { sort, offset, limit } = search;
    const filter = buildFilter(search);
    const score = filter.$text ? { _score: { $meta: "textScore" } } : null;
    const order = sort ? [sort].flat().join(" ").replaceAll(",", " ") : score;
    return this.model.find(filter, score, {
      ...(order && { sort: order }),
      ...(offset && { skip: Number(offset) }),
      ...(limit && { limit: Number(limit) }),
    });
  }
  find(search?: Search): Promise<Entity[]> {
    return this.createCursor(search).exec();
  }
  count(search: Search = {}): Promise<number> {
    return this.model.countDocuments(buildFilter(search)).exec();
  }
  findOne(query: Document): Promise<Entity | null>;
  findOne<T>(query: Document): Promise<T>;
  findOne(query: Document): Promise<Entity | null> {
    return this.model.findOne(query).exec();
  }
  findById(id: unknown): Promise<Entity | null>;
  findById<T>(id: unknown): Promise<T>;
  findById(id: unknown): Promise<Entity | null> {
    return this.findOne(byId(id));
  }
  findByIds(ids: readonly unknown[]): Promise<Entity[]> {
    return this.find({ query: { _id: { $in: ids } } });
  }

  insert(entity: Document): Promise<Entity | undefined>;
  insert<T>(entity: Document): Promise<T>;
  async insert(entity: Document): Promise<Entity | undefined> {
    return (await this.insertMany([entity]))[0];
  }
  insertMany(entities: readonly Document[]): Promise<Entity[]> {
    return changeEntities(this.service, "created", () =>
      this.model.create(entities, { ordered: true }),
    );
  }
  updateById(id: unknown, update: Document): Promise<Entity | null>;
  updateById<T>(id: unknown, update: Document): Promise<T>;
  updateById(id: unknown, update: Document): Promise<Entity | null> {
    return changeEntity(this.service, "updated", id, () =>
      this.model.findOneAndUpdate(byId(id), update, { returnDocument: "after" }).exec(),
    );
  }
  removeById(id: unknown): Promise<Entity | null> {
    return changeEntity(this.service, "removed", id, () =>
      this.model.findOneAndDelete(byId(id)).exec(),
    );
  }
  /** One event for each entity that has changed. */
  async updateMany(query: Document, update: Document): Promise<number> {
    const { model } = this;
    const changed = await changeEntities(this.service, "updated", async () => {
      const ids = (await this.find({ query })).map(({ _id }) => _id);
      // As stored, because the model may hide the field that changes, or the changed entity.
      const read = () => model.collection.find({ _id: { $in: ids } }).toArray();
      const before = await read();
      await model.updateMany({ $and: [query, { _id: { $in: ids } }] }, update).exec();
      const after = pickChanged(before, await read(), model.db.base.mongo.BSON);
      const shown = await this.findByIds(after.map(({ _id }) => _id));
      const byKey = new Map(shown.map((entity) => [String(entity._id), entity]));
      return after.map(
        ({ _id }) => byKey.get(String(_id)) ?? model.hydrate({ _id }, { _id: 1 }),
      );
    });
    return changed.length;
  }
  /** One event for each entity. */
  async removeMany(query: Document): Promise<number> {
    const removed = await changeEntities(this.service, "removed", async () => {
      const found = await this.find({ query });
      await this.model.deleteMany({ _id: { $in: found.map(({ _id }) => _id) } }).exec();
      return found;
    });
    return removed.length;
  }
  clear(): Promise<number>;
  clear<T>(): Promise<T>;
  clear(): Promise<number> {
    return this.removeMany({});
  }

  entityToObject(entity: Entity): Document {
    const json: Document = { ...entity.toJSON(), _id: String(entity._id) };
    // `settings.populates` looks for the ids under the name of the virtual field.
    for (const [name, { options }] of Object.entries(this.model.schema.virtuals))
      if (typeof options?.localField === "string") json[name] = json[options.localField];
    return json;
  }
  beforeSaveTransformID(entity: Document, idField: string): Document {
    const { [idField]: _id, ...fields } = entity;
    return _id === undefined ? fields : { ...fields, _id };
  }
  afterRetrieveTransformID(entity: Document, idField: string): Document {
    if (idField === "_id") return entity;
    const { _id, ...fields } = entity;
    return { ...fields, [idField]: String(_id) };
  }
}

/** `$eq`, because moleculer-db lets callers send an object as the id. */
const byId = (id: unknown): Document => ({ _id: { $eq: id ?? null } });

function buildFilter({ query = {}, search, searchFields }: Search): Document {
  if (!search) return query;
  if (!searchFields?.length) return { ...query, $text: { $search: search } };
  const pattern = new RegExp(search.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "i");
  const fields =
    typeof searchFields === "string" ? searchFields.split(" ") : searchFields;
  return { $and: [query, { $or: fields.map((field) => ({ [field]: pattern })) }] };
}
