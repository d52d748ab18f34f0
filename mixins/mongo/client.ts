/** One MongoClient per process with explicit concerns: majority and journaled writes, majority reads. */
import { randomBytes } from "node:crypto";
import { MongoClient, ReadConcern, type TransactionOptions } from "mongodb";
import { loadMongoTlsFiles } from "../util/servers/server-urls.ts";
import { chooseRuntimeOptions } from "./runtime.ts";

/** Default deadline for reads of a service's database, in milliseconds of MongoDB's execution time. */
export const MAX_TIME_MS = 10_000;

/** For reads of complete collections, which can take any time. */
export const WITHOUT_DEADLINE = { maxTimeMS: 0 } as const;

const CONCERNS = {
  writeConcern: { w: "majority", journal: true },
  readConcern: new ReadConcern("majority"),
  // This overrides a read preference in the URL, because a secondary may not yet have what was just written.
  readPreference: "primary",
  ignoreUndefined: true,
} as const;

/** MongoDB shows it with every session, which tells the backbone's transactions from those of other code. */
export const DRIVER_NAME = "moleculer-backbone";

/** Those that the URL does not set itself. */
const DEFAULTS = {
  maxPoolSize: 50,
  // One connection stays open, because other nodes take a client without any for dead, and end its transactions (`orphans.ts`).
  minPoolSize: 1,
  // Shorter than the deadline of HTTP requests, so that an outage causes a 503 instead of a time-out.
  serverSelectionTimeoutMS: 5_000,
  connectTimeoutMS: 5_000,
  // A hanging server is detected after the sum of both, and pending operations fail.
  heartbeatFrequencyMS: 5_000,
  socketTimeoutMS: 60_000,
};

export function createMongoClient(url: string, appName: string): MongoClient {
  // The names of a URL's options are not case-sensitive.
  const given = new URLSearchParams(url.toLowerCase().split("?")[1]);
  const defaults = Object.entries(DEFAULTS).filter(
    ([name]) => !given.has(name.toLowerCase()),
  );
  return new MongoClient(url, {
    ...loadMongoTlsFiles(url),
    ...chooseRuntimeOptions(url),
    ...Object.fromEntries(defaults),
    appName,
    // The version tells this client from an earlier one of the same node.
    driverInfo: { name: DRIVER_NAME, version: randomBytes(6).toString("hex") },
    ...CONCERNS,
    retryWrites: true,
  });
}

/** A view of somebody else's client, whose databases have our concerns and which `close` leaves open. */
export function borrowed(client: MongoClient): MongoClient {
  return overlay(client, {
    db: (name, options) => client.db(name, { ...CONCERNS, ...options }),
    close: async () => {},
  });
}

/** A view of a client with some members replaced. */
export function overlay(client: MongoClient, own: Partial<MongoClient>): MongoClient {
  return new Proxy(client, {
    get(_, key) {
      const value: unknown = Object.hasOwn(own, key)
        ? Reflect.get(own, key)
        : Reflect.get(client, key);
      return typeof value === "function" ? value.bind(client) : value;
    },
  });
}

export const TRANSACTION: TransactionOptions = {
  readConcern: { level: "snapshot" },
  writeConcern: { w: "majority", journal: true },
  readPreference: "primary",
};
