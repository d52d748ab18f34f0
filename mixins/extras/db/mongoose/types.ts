/** Types for the parts of Mongoose that the library uses, so that the library does not depend on the package. */
import type { BSON, Collection, Db, Document, MongoClient } from "mongodb";

export interface Mongoose {
  readonly version: string;
  readonly mongo: {
    BSON: typeof BSON;
    Collection: typeof Collection;
    MongoClient: typeof MongoClient;
  };
  readonly connections: readonly Connection[];
  readonly Collection: { prototype: ModelCollection };
  readonly Document: { prototype: Entity };
  readonly Model: { prototype: Entity };
  readonly Query: { prototype: object };
  readonly Aggregate: { prototype: object };
}

export const DISCONNECTED = 0;
export const CONNECTING = 2;

export interface Connection {
  readonly base: Mongoose;
  readonly db: Db | undefined;
  readonly readyState: number;
  getClient(): MongoClient;
  asPromise(): Promise<unknown>;
  openUri(uri: string, options?: object): Promise<unknown>;
  close(): Promise<void>;
}

export interface ModelCollection {
  readonly conn: Connection;
  readonly name: string;
}

/** A Mongoose document, which is an instance of a model. */
export interface Entity extends Document {
  isNew: boolean;
  readonly $__schema: { options: { versionKey: string | false } };
  readonly $__: { version?: number | undefined };
  get(path: string, type?: null, options?: object): unknown;
  set(path: string, value: unknown): unknown;
  directModifiedPaths(): string[];
  markModified(path: string): void;
  unmarkModified(path: string): void;
  toJSON(): Document;
}

export interface Query<R> {
  exec(): Promise<R>;
}

export interface Model {
  readonly db: Connection;
  readonly schema: { virtuals: Record<string, { options?: { localField?: unknown } }> };
  readonly collection: Collection;
  hydrate(stored: Document, projection: Document): Entity;
  create(entities: readonly Document[], options: object): Promise<Entity[]>;
  find(filter: Document, projection?: Document | null, options?: object): Query<Entity[]>;
  findOne(filter: Document): Query<Entity | null>;
  countDocuments(filter: Document): Query<number>;
  findOneAndUpdate(
    filter: Document,
    update: Document,
    options: object,
  ): Query<Entity | null>;
  findOneAndDelete(filter: Document): Query<Entity | null>;
  updateMany(filter: Document, update: Document): Query<unknown>;
  deleteMany(filter: Document): Query<unknown>;
}
