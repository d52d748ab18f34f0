import { setTimeout as delay } from "node:timers/promises";
import type { Document, MongoClient, ServerHeartbeatSucceededEvent } from "mongodb";
import type { Logger } from "../contracts/tools.ts";
import { isAuthFailure, messageOfError } from "../util/errors/failure.ts";
import { explainTlsError, MONGO_TLS } from "../util/servers/tls-fault.ts";
import { isRouter, markSharded } from "./sharding.ts";

const RETRY_MS = 2_000;

/**
 * Connects to MongoDB, and retries until a primary responds.
 * @param signal stops the retries, but does not interrupt an attempt that is running
 * @throws without a retry if the login is rejected, a certificate is invalid, or the server is of the wrong kind, such
 * as standalone
 */
export async function waitForMongo(
  client: MongoClient,
  logger: Logger,
  signal?: AbortSignal,
): Promise<void> {
  // The heartbeats are inspected to detect a standalone server or a mongos. If the URL has `replicaSet`, the driver
  // ignores such a server, and reports only that it has found no primary.
  let topologyError: Error | undefined;
  const onHeartbeat = ({ reply }: ServerHeartbeatSucceededEvent): void => {
    topologyError = findTopologyError(reply, client) ?? topologyError;
  };
  client.on("serverHeartbeatSucceeded", onHeartbeat);
  try {
    for (;;) {
      try {
        return await findPrimary(client);
      } catch (error) {
        signal?.throwIfAborted();
        const fatalError = topologyError ?? toFatalError(error);
        if (fatalError) throw fatalError;
        logger.warn(`MongoDB is not ready (${messageOfError(error)}); trying again.`);
        await delay(RETRY_MS, undefined, { signal }).catch(() =>
          signal?.throwIfAborted(),
        );
      }
    }
  } finally {
    client.off("serverHeartbeatSucceeded", onHeartbeat);
  }
}

async function findPrimary(client: MongoClient): Promise<void> {
  await client.connect();
  const hello = await client.db("admin").command({ hello: 1 });
  if (hello.setName) return;
  if (isRouter(hello)) return markSharded(client);
  throw (
    findTopologyError(hello, client) ??
    new Error("its replica set waits for rs.initiate()")
  );
}

/**
 * Returns an error if the server is standalone, or is a mongos although the URL names a replica set. A server that
 * reports `isreplicaset` is accepted, because it only waits for `rs.initiate()`.
 */
function findTopologyError(hello: Document, { options }: MongoClient): Error | undefined {
  const isUsable = isRouter(hello)
    ? !options.replicaSet
    : hello.setName || hello.isreplicaset;
  return isUsable ? undefined : new MongoNotReplicaSetError(isRouter(hello));
}

/** Returns the error to throw if retrying can't help, or undefined if the connection should be tried again. */
function toFatalError(error: unknown): Error | undefined {
  if (error instanceof MongoNotReplicaSetError) return error;
  if (isAuthFailure(error)) return error;
  const fault = explainTlsError(error, "MONGO_URL", MONGO_TLS);
  return (
    fault && new Error(`${fault.reason}; remedy: ${fault.remedy}.`, { cause: error })
  );
}

class MongoNotReplicaSetError extends Error {
  constructor(isMongos: boolean) {
    super(
      isMongos
        ? "MongoDB at MONGO_URL is the router of a sharded cluster (mongos), but the URL names a replica set. Remedy: remove replicaSet from it."
        : "MongoDB at MONGO_URL is a standalone server, but transactions and change streams require a replica set. " +
            "Remedy: start it with --replSet rs0 and run rs.initiate() once.",
    );
    this.name = "MongoNotReplicaSetError";
  }
}
