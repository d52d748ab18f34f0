/** The backbone's own collections, whose names begin with the option `collectionPrefix`. */
import type { Collection, Db, Document, MongoClient } from "mongodb";
import { overlay } from "./client.ts";
import type { SessionCollection } from "./session-collection.ts";

const PREFIX = Symbol("collectionPrefix");

interface InTransaction {
  readonly db?: Db;
  collection<T extends Document>(name: string): SessionCollection<T>;
}

/** Makes the databases of a client carry the prefix, so that no function has to pass it on. */
export function withCollectionPrefix(client: MongoClient, prefix: string): MongoClient {
  if (prefix === "") return client;
  const db: MongoClient["db"] = (name, options) =>
    Object.assign(client.db(name, options), { [PREFIX]: prefix });
  return overlay(client, { db });
}

export const ownName = (db: Db | undefined, name: string): string =>
  `${(db && Reflect.get(db, PREFIX)) ?? ""}${name}`;

export function ownCollection<T extends Document>(db: Db, name: string): Collection<T>;
export function ownCollection<T extends Document>(
  tx: InTransaction,
  name: string,
): SessionCollection<T>;
export function ownCollection(source: Db | InTransaction, name: string): unknown {
  return "databaseName" in source
    ? source.collection(ownName(source, name))
    : source.collection(ownName(source.db, name));
}
