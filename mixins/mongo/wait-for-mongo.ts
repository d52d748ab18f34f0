import { setTimeout as delay } from "node:timers/promises";
import type { Document, MongoClient, ServerHeartbeatSucceededEvent } from "mongodb";
import type { Logger } from "../contracts/tools.ts";
import { isAuthFailure, messageOfError } from "../util/errors/failure.ts";
import { explainTlsError, MONGO_TLS } from "../util/servers/tls-fault.ts";
import { isRouter, noteSharded } from "./sharding.ts";

const RETRY_MS = 2_000;

/**
 * Connects, and waits until a primary answers. Throws immediately after a refused login, for an invalid certificate and
 * for a standalone server, and when the signal ends the wait.
 */
export async function waitForMongo(
  client: MongoClient,
  logger: Logger,
  signal?: AbortSignal,
): Promise<void> {
  // With `replicaSet` in the URL, the driver forgets such a server and only reports that it found no primary.
  let foreign: Error | undefined;
  const look = ({ reply }: ServerHeartbeatSucceededEvent): void => {
    foreign = refusalOf(reply, client) ?? foreign;
  };
  client.on("serverHeartbeatSucceeded", look);
  try {
    for (;;) {
      try {
        return await findPrimary(client);
      } catch (error) {
        signal?.throwIfAborted();
        const final = foreign ?? finalErrorOf(error);
        if (final) throw final;
        logger.warn(`MongoDB is not ready (${messageOfError(error)}); trying again.`);
        await delay(RETRY_MS, undefined, { signal }).catch(() =>
          signal?.throwIfAborted(),
        );
      }
    }
  } finally {
    client.off("serverHeartbeatSucceeded", look);
  }
}

async function findPrimary(client: MongoClient): Promise<void> {
  await client.connect();
  const hello = await client.db("admin").command({ hello: 1 });
  if (hello.setName) return;
  if (isRouter(hello)) return noteSharded(client);
  throw refusalOf(hello, client) ?? new Error("its replica set waits for rs.initiate()");
}

/** `isreplicaset`: the server waits for rs.initiate(). */
function refusalOf(hello: Document, { options }: MongoClient): Error | undefined {
  const isUsable = isRouter(hello)
    ? !options.replicaSet
    : hello.setName || hello.isreplicaset;
  return isUsable ? undefined : new MongoNotReplicaSetError(isRouter(hello));
}

/** The error to throw if waiting can't help. */
function finalErrorOf(error: unknown): Error | undefined {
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
