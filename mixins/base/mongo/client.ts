/**
 * Creates the node's MongoClient. Its writes wait for a majority and the journal, and its reads use majority read
 * concern.
 */
import { randomBytes } from "node:crypto";
import { MongoClient, ReadConcern, type TransactionOptions } from "mongodb";
import { loadMongoTlsFiles } from "../util/servers/server-urls.ts";
import { chooseRuntimeOptions } from "./runtime.ts";

/** The default time limit for reads of a service's database, in milliseconds of MongoDB's execution time. */
export const MAX_TIME_MS = 10_000;

/**
 * The option that turns off the default time limit. Use it to read a whole collection, which can take arbitrarily long.
 */
export const WITHOUT_DEADLINE = { maxTimeMS: 0 } as const;

const CONCERNS = {
  writeConcern: { w: "majority", journal: true },
  readConcern: new ReadConcern("majority"),
  // This overrides a read preference in the URL, because a secondary may not yet have what was just written.
  readPreference: "primary",
  ignoreUndefined: true,
} as const;

/**
 * The driver name that the library's client reports. MongoDB shows it for every session, which distinguishes the
 * library's transactions from those of other code.
 */
export const DRIVER_NAME = "moleculer-backbone";

/** Client options that apply unless the connection string sets them. */
const DEFAULT_OPTIONS = {
  maxPoolSize: 50,
  // One connection always stays open. Other nodes assume that a client without connections has crashed, and abort its
  // transactions.
  minPoolSize: 1,
  // This is shorter than the deadline of HTTP requests, so that an outage of MongoDB causes a 503 response instead of a
  // time-out.
  serverSelectionTimeoutMS: 5_000,
  connectTimeoutMS: 5_000,
  // The driver detects a hanging server after `heartbeatFrequencyMS` plus `connectTimeoutMS`, and then fails the
  // pending operations.
  heartbeatFrequencyMS: 5_000,
  socketTimeoutMS: 60_000,
};

export function createMongoClient(url: string, appName: string): MongoClient {
  // The URL is converted to lower case, because the names of its options are not case-sensitive.
  const urlOptions = new URLSearchParams(url.toLowerCase().split("?")[1]);
  const defaults = Object.entries(DEFAULT_OPTIONS).filter(
    ([name]) => !urlOptions.has(name.toLowerCase()),
  );
  return new MongoClient(url, {
    ...loadMongoTlsFiles(url),
    ...chooseRuntimeOptions(url),
    ...Object.fromEntries(defaults),
    appName,
    // The random version distinguishes this client from the client of an earlier process with the same node id.
    driverInfo: { name: DRIVER_NAME, version: randomBytes(6).toString("hex") },
    ...CONCERNS,
    retryWrites: true,
  });
}

/**
 * Wraps a client that the application has created. The wrapper's databases use the library's read and write concerns,
 * and its `close` leaves the client open.
 */
export function wrapExternalClient(client: MongoClient): MongoClient {
  return overrideMembers(client, {
    db: (name, options) => client.db(name, { ...CONCERNS, ...options }),
    close: async () => {},
  });
}

/** Returns a proxy of the client in which the members of `overrides` replace the client's own. */
export function overrideMembers(
  client: MongoClient,
  overrides: Partial<MongoClient>,
): MongoClient {
  return new Proxy(client, {
    get(_, key) {
      const value: unknown = Object.hasOwn(overrides, key)
        ? Reflect.get(overrides, key)
        : Reflect.get(client, key);
      return typeof value === "function" ? value.bind(client) : value;
    },
  });
}

export const TRANSACTION_OPTIONS: TransactionOptions = {
  readConcern: { level: "snapshot" },
  writeConcern: { w: "majority", journal: true },
  readPreference: "primary",
};
