/** What differs when a client talks to the router (mongos) of a sharded cluster. */
import type { ClientSession, Db, Document, MongoClient } from "mongodb";
import { getField } from "../util/values/part-of.ts";

const NAMESPACE_EXISTS = 48;
const NOT_SUPPORTED_IN_TRANSACTION = 263;

const routed = new WeakSet<MongoClient>();
const namespacesUsed = new WeakMap<ClientSession, Set<string>>();

/** @param hello the server's reply to that command */
export const isRouter = (hello: Document): boolean => hello.msg === "isdbgrid";

export const noteSharded = (client: MongoClient): void => void routed.add(client);

/** Known after `waitForMongo`. */
export const isSharded = (client: MongoClient): boolean => routed.has(client);

/** The servers that hold the data. Routers come and go, so a sharded cluster is known by the members of its shards. */
export async function readMembers(
  db: Db,
): Promise<{ setName: string | undefined; hosts: string[] }> {
  const hello = await db.command({ hello: 1 });
  if (!isRouter(hello)) return { setName: hello.setName, hosts: hello.hosts ?? [] };
  // Unlike listShards, it needs no rights beyond this database. Its keys are `{set}/{host},{host}`.
  const { raw = {} } = await db.stats();
  const hosts = Object.keys(raw).flatMap((seeds) =>
    seeds.slice(seeds.indexOf("/") + 1).split(","),
  );
  return { setName: undefined, hosts };
}

export function noteNamespaces(
  client: MongoClient,
  session: ClientSession,
  namespaces: readonly string[],
): void {
  if (isSharded(client))
    namespacesUsed.set(
      session,
      new Set([...(namespacesUsed.get(session) ?? []), ...namespaces]),
    );
}

/**
 * A transaction that writes to several shards can't create a collection, and MongoDB does not say which one was missing.
 * @returns whether that may have caused the error; all collections that the transaction has used exist then
 */
export async function createMissingCollections(
  client: MongoClient,
  session: ClientSession,
  error: unknown,
): Promise<boolean> {
  const used = namespacesUsed.get(session);
  if (!used || getField(error, "code") !== NOT_SUPPORTED_IN_TRANSACTION) return false;
  for (const namespace of used) {
    const dot = namespace.indexOf(".");
    const [db, name] = [client.db(namespace.slice(0, dot)), namespace.slice(dot + 1)];
    if (await db.listCollections({ name }, { nameOnly: true }).hasNext()) continue;
    await db.createCollection(name).catch((refusal: unknown) => {
      if (getField(refusal, "code") !== NAMESPACE_EXISTS) throw refusal;
    });
  }
  return true;
}
