/** Helpers for clients that are connected to the router (mongos) of a sharded cluster. */
import type { ClientSession, Db, Document, MongoClient } from "mongodb";
import { getField } from "../util/values/get-field.ts";

const NAMESPACE_EXISTS = 48;
const NOT_SUPPORTED_IN_TRANSACTION = 263;

const shardedClients = new WeakSet<MongoClient>();
const namespacesBySession = new WeakMap<ClientSession, Set<string>>();

/** Whether a reply to MongoDB's `hello` command comes from a mongos router. */
export const isRouter = (hello: Document): boolean => hello.msg === "isdbgrid";

export const markSharded = (client: MongoClient): void => void shardedClients.add(client);

/** Whether the client is connected to a sharded cluster. The result is valid only after `waitForMongo` has finished. */
export const isSharded = (client: MongoClient): boolean => shardedClients.has(client);

/**
 * Returns the servers that hold the data, which identify a cluster. For a sharded cluster, these are the members of its
 * shards, because routers can be added and removed at any time.
 */
export async function readClusterMembers(
  db: Db,
): Promise<{ setName: string | undefined; hosts: string[] }> {
  const hello = await db.command({ hello: 1 });
  if (!isRouter(hello)) return { setName: hello.setName, hosts: hello.hosts ?? [] };
  // `dbStats` is used, because `listShards` needs privileges beyond this database. The keys of `raw` have the form
  // `{replicaSet}/{host},{host}`.
  const { raw = {} } = await db.stats();
  const hosts = Object.keys(raw).flatMap((seeds) =>
    seeds.slice(seeds.indexOf("/") + 1).split(","),
  );
  return { setName: undefined, hosts };
}

export function recordNamespaces(
  client: MongoClient,
  session: ClientSession,
  namespaces: readonly string[],
): void {
  if (isSharded(client))
    namespacesBySession.set(
      session,
      new Set([...(namespacesBySession.get(session) ?? []), ...namespaces]),
    );
}

/**
 * Creates the missing collections of a transaction that has failed on a sharded cluster. A transaction that writes to
 * several shards can't create a collection. MongoDB's error does not name the collection, so all collections that the
 * transaction has used are checked.
 * @returns whether a missing collection may have caused the error, so that a retry is worthwhile
 */
export async function createMissingCollections(
  client: MongoClient,
  session: ClientSession | undefined,
  error: unknown,
): Promise<boolean> {
  const usedNamespaces = session && namespacesBySession.get(session);
  if (!usedNamespaces || getField(error, "code") !== NOT_SUPPORTED_IN_TRANSACTION)
    return false;
  for (const namespace of usedNamespaces) {
    const dot = namespace.indexOf(".");
    const [db, name] = [client.db(namespace.slice(0, dot)), namespace.slice(dot + 1)];
    if (await db.listCollections({ name }, { nameOnly: true }).hasNext()) continue;
    await db.createCollection(name).catch((createError: unknown) => {
      if (getField(createError, "code") !== NAMESPACE_EXISTS) throw createError;
    });
  }
  return true;
}
