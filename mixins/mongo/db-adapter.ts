/**
 * moleculer-db's MongoDB adapter for driver 7, using the process's shared client. It only reads; writes go through
 * repositories. Ids are UUID strings.
 */
import type { Service, ServiceBroker } from "moleculer";
import BaseAdapter from "moleculer-db-adapter-mongo";
import type { Collection, Document, Filter, FindOptions } from "mongodb";
import { partOf } from "../kit/part-of.ts";
import { byId } from "./by-id.ts";
import type { Doc } from "./session-collection.ts";

type Stored = Doc & Document;

export class MongoAdapter extends BaseAdapter {
  constructor() {
    // Not used, because connect() is replaced.
    super("");
  }

  override init(broker: ServiceBroker, service: Service): void {
    super.init(broker, service);
    const name = String(partOf(service.schema, "collection"));
    this.collection = broker.backbone.database(service.name).collection(name) as never;
  }

  /** The shared client is connected before any service starts, and closed after the last one has stopped. */
  override async connect(): Promise<void> {}
  override async disconnect(): Promise<void> {}

  get #stored(): Collection<Stored> {
    return this.collection as unknown as Collection<Stored>;
  }

  get namespace(): string {
    return this.#stored.namespace;
  }

  override findById(id: string | number) {
    return byId(this.#stored)(String(id)) as Promise<never>;
  }

  /** Used by `findPage`. */
  page(filter: Filter<Stored>, options: FindOptions) {
    return this.#stored.find(filter, options);
  }

  /** Our ids are strings. */
  stringToObjectID<T>(id: T): T {
    return id;
  }
}
