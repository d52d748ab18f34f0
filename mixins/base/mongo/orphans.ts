/**
 * Aborts the transactions that crashed processes of this library have left open. MongoDB would keep such a transaction
 * for `transactionLifetimeLimitSeconds` (60 s), and all other writes to its documents would get write conflicts for
 * that long. A MongoDB user needs no extra privilege to list and kill its own sessions.
 */
import type { MongoClient } from "mongodb";
import type { Logger } from "../contracts/tools.ts";
import { isUnauthorized, messageOfError } from "../util/errors/failure.ts";
import { DRIVER_NAME } from "./client.ts";

/** The minimum time between two searches for orphaned transactions. */
const MIN_CHECK_INTERVAL_MS = 250;

/** The fields of an entry in MongoDB's `$currentOp` output that are needed here. */
export interface CurrentOperation {
  type?: string;
  /** The id of the session. `id` is the driver's UUID object. */
  lsid?: { id: unknown };
  active?: boolean;
  clientMetadata?: { driver?: { name?: string } };
  transaction?: object;
}

/**
 * Returns the sessions that have an idle transaction, and whose client has no connection to the server at all. Being
 * idle does not prove a crash, because a handler may wait for a long time. Nor does one closed connection, because the
 * pool may have closed it.
 */
export function selectOrphanedSessions(
  operations: readonly CurrentOperation[],
): { id: unknown }[] {
  const toClientKey = ({ clientMetadata }: CurrentOperation): string =>
    JSON.stringify(clientMetadata);
  const connectedClients = new Set(
    operations.filter(({ type }) => type === "op").map(toClientKey),
  );
  return operations.flatMap((operation) => {
    const { type, lsid, transaction, active, clientMetadata } = operation;
    if (type !== "idleSession" || active || !lsid || !transaction) return [];
    if (!clientMetadata?.driver?.name?.includes(DRIVER_NAME)) return [];
    return connectedClients.has(toClientKey(operation)) ? [] : [{ id: lsid.id }];
  });
}

const lastCheckTimes = new WeakMap<MongoClient, number>();
/** The logger of each client that has not reported a missing privilege yet. */
const loggers = new WeakMap<MongoClient, Logger>();

/**
 * Aborts the open transactions of crashed processes, and returns their number. It does nothing within 250 ms of its
 * last search, and never rejects. If the MongoDB user may not see or kill those sessions, they stay open until
 * MongoDB's own time limit.
 * @param logger gets one warning if this or a later search with the client lacks a privilege
 */
export async function abortOrphanedTransactions(
  client: MongoClient,
  logger?: Logger,
): Promise<number> {
  if (logger) loggers.set(client, logger);
  const now = performance.now();
  if (
    now - (lastCheckTimes.get(client) ?? Number.NEGATIVE_INFINITY) <
    MIN_CHECK_INTERVAL_MS
  )
    return 0;
  lastCheckTimes.set(client, now);
  try {
    const admin = client.db("admin");
    const pipeline = [
      // `localOps` makes a mongos router list its own connections. The router's connections to the shards stay open
      // after a client has crashed.
      {
        $currentOp: {
          allUsers: false,
          localOps: true,
          idleConnections: true,
          idleSessions: true,
        },
      },
    ];
    // The read concern is "local", because `$currentOp` does not support majority reads.
    const options = { maxTimeMS: 2_000, readConcern: { level: "local" as const } };
    const operations = await admin
      .aggregate<CurrentOperation>(pipeline, options)
      .toArray();
    const orphans = selectOrphanedSessions(operations);
    if (orphans.length > 0) await admin.command({ killSessions: orphans });
    return orphans.length;
  } catch (error) {
    // Other errors are not logged, because the caller's own commands report an outage of MongoDB.
    if (!isUnauthorized(error)) return 0;
    loggers
      .get(client)
      ?.warn(
        `The transactions of a crashed node can't be aborted, so they may block their documents for a minute: ${messageOfError(error)}. Remedy: allow the MongoDB user $currentOp and killSessions for its own sessions.`,
      );
    loggers.delete(client);
    return 0;
  }
}
