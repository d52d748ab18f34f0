/**
 * Gives access to the library's own collections, such as `outbox`, whose names start with the option
 * `collectionPrefix`.
 */
import type { Collection, Db, Document, MongoClient } from "mongodb";
import { overrideMembers } from "./client.ts";
import type { SessionCollection } from "./session-collection.ts";

const PREFIX = Symbol("collectionPrefix");

interface CollectionSource {
  readonly db?: Db;
  collection<T extends Document>(name: string): SessionCollection<T>;
}

/**
 * Returns a client whose `Db` objects carry the prefix in a hidden property, so that functions don't need it as a
 * parameter.
 */
export function withCollectionPrefix(client: MongoClient, prefix: string): MongoClient {
  if (prefix === "") return client;
  const db: MongoClient["db"] = (name, options) =>
    Object.assign(client.db(name, options), { [PREFIX]: prefix });
  return overrideMembers(client, { db });
}

/** Returns the name of a library collection with the database's `collectionPrefix`, such as `backbone_outbox`. */
export const toPrefixedName = (db: Db | undefined, name: string): string =>
  `${(db && Reflect.get(db, PREFIX)) ?? ""}${name}`;

/** Returns one of the library's own collections, with the option `collectionPrefix` applied to its name. */
export function libraryCollection<T extends Document>(
  db: Db,
  name: string,
): Collection<T>;
export function libraryCollection<T extends Document>(
  tx: CollectionSource,
  name: string,
): SessionCollection<T>;
export function libraryCollection(source: Db | CollectionSource, name: string): unknown {
  return "databaseName" in source
    ? source.collection(toPrefixedName(source, name))
    : source.collection(toPrefixedName(source.db, name));
}
