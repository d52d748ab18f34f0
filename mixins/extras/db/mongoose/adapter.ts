/**
 * An adapter for moleculer-db that uses a Mongoose model, and stores every change of an entity in one transaction with
 * its event.
 *
 * The class has no `#private` members, because Moleculer clones the adapter with the service's schema, which would lose
 * them. The generic overloads exist only to match moleculer-db's type `DbAdapter`, whose methods never return null.
 */

import type { Service, ServiceBroker } from "moleculer";
import type { Document } from "mongodb";
import { checkWriteFilter } from "../../../base/mongo/filters.ts";
import { mongooseEnabledClients } from "../../../base/mongo/scope.ts";
import { SetupError } from "../../../base/util/errors/setup-error.ts";
import { escapeRegExp } from "../../../base/util/values/escape-regexp.ts";
import { getField } from "../../../base/util/values/get-field.ts";
import { getBackbone } from "../../../service/backbone-of-service.ts";
import {
  changeEntities,
  changeEntity,
  type DbService,
  pickChanged,
} from "../entity-events.ts";
import type { Search } from "../search.ts";
import { joinsTransactions } from "./middleware.ts";
import {
  type Connection,
  DISCONNECTED,
  type Entity,
  type Model,
  type Query,
} from "./types.ts";

/**
 * For each connection that an adapter has opened, the adapters that use it. The last adapter to disconnect closes the
 * connection.
 */
const adaptersByConnection = new WeakMap<Connection, Set<object>>();

/**
 * A moleculer-db adapter for a Mongoose model. It publishes an event for every created, updated or removed entity.
 * @example { mixins: [DbService, outboxMixin()], adapter: new MongooseOutboxAdapter(uri), model: Post }
 */
export class MongooseOutboxAdapter {
  /**
   * Marks this adapter as publishing events. `outboxMixin()` rejects a moleculer-db service whose adapter lacks this
   * flag.
   */
  readonly writesEvents = true;
  readonly uri: string | undefined;
  readonly options: object | undefined;
  declare service: DbService;
  declare model: Model;

  /**
   * Creates the adapter.
   * @param uri the connection string for Mongoose. Omit it if your application connects Mongoose itself
   */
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
    if (
      !mongooseEnabledClients.has(getBackbone(service).client) ||
      !joinsTransactions(this.model.db.base)
    )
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
      adaptersByConnection.set(db, adaptersByConnection.get(db) ?? new Set());
      await db.openUri(this.uri, this.options);
    } else await db.asPromise();
    adaptersByConnection.get(db)?.add(this);
  }
  async disconnect(): Promise<void> {
    const { db } = this.model;
    const adapters = adaptersByConnection.get(db);
    if (!adapters?.delete(this) || adapters.size > 0) return;
    adaptersByConnection.delete(db);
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
  /** Updates the matching entities, publishes one event for each entity that has changed, and returns their number. */
  async updateMany(query: Document, update: Document): Promise<number> {
    const { model } = this;
    const changedEntities = await changeEntities(this.service, "updated", async () => {
      const ids = (await this.find({ query })).map(({ _id }) => _id);
      // The raw documents are compared, because the model may hide the changed field, or the whole entity after the
      // change.
      const readRawDocs = () => model.collection.find({ _id: { $in: ids } }).toArray();
      const docsBefore = await readRawDocs();
      await model.updateMany({ $and: [query, { _id: { $in: ids } }] }, update).exec();
      const changedDocs = pickChanged(
        docsBefore,
        await readRawDocs(),
        model.db.base.mongo.BSON,
      );
      const visibleEntities = await this.findByIds(changedDocs.map(({ _id }) => _id));
      const entitiesById = new Map(
        visibleEntities.map((entity) => [String(entity._id), entity]),
      );
      return changedDocs.map(
        ({ _id }) => entitiesById.get(String(_id)) ?? model.hydrate({ _id }, { _id: 1 }),
      );
    });
    return changedEntities.length;
  }
  /** Deletes the matching entities, publishes one event for each, and returns their number. */
  async removeMany(query: Document): Promise<number> {
    checkWriteFilter(query, this.service.name);
    const removedEntities = await changeEntities(this.service, "removed", async () => {
      const entities = await this.find({ query });
      await this.model
        .deleteMany({ _id: { $in: entities.map(({ _id }) => _id) } })
        .exec();
      return entities;
    });
    return removedEntities.length;
  }
  clear(): Promise<number>;
  clear<T>(): Promise<T>;
  clear(): Promise<number> {
    return this.removeMany({});
  }

  entityToObject(entity: Entity): Document {
    const json: Document = { ...entity.toJSON(), _id: String(entity._id) };
    // Each virtual reference gets the ids from its `localField`, because `settings.populates` looks for them under the
    // virtual's name.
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

/** Builds the filter for an id. It uses `$eq`, because a caller could send an object with a query operator as the id. */
const byId = (id: unknown): Document => ({ _id: { $eq: id ?? null } });

function buildFilter({ query = {}, search, searchFields }: Search): Document {
  if (!search) return query;
  if (!searchFields?.length) return { ...query, $text: { $search: search } };
  const pattern = new RegExp(escapeRegExp(search), "i");
  const fields =
    typeof searchFields === "string" ? searchFields.split(" ") : searchFields;
  return { $and: [query, { $or: fields.map((field) => ({ [field]: pattern })) }] };
}
