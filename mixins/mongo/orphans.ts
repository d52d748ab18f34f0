/**
 * Aborts the backbone's transactions of dead processes. MongoDB keeps the transaction of a killed process for
 * `transactionLifetimeLimitSeconds` (60 s), and everybody who needs the same documents would get write conflicts for
 * that long (measured). No additional permission is needed to list and kill one's own sessions.
 */
import type { MongoClient } from "mongodb";
import { DRIVER_NAME } from "./client.ts";

/** Minimum interval between checks, in milliseconds. */
const EVERY_MS = 250;

export interface Operation {
  type?: string;
  /** A UUID in the driver's form. */
  lsid?: { id: unknown };
  active?: boolean;
  clientMetadata?: { driver?: { name?: string } };
  transaction?: object;
}

/**
 * Sessions with an idle transaction whose client has no connection left. A handler may wait for a long time, and a pool
 * may close the connection that it has used, so neither proves that a process has died.
 */
export function orphansAmong(operations: readonly Operation[]): { id: unknown }[] {
  const identify = ({ clientMetadata }: Operation): string =>
    JSON.stringify(clientMetadata);
  const connected = new Set(operations.filter(({ type }) => type === "op").map(identify));
  return operations.flatMap((operation) => {
    const { type, lsid, transaction, active, clientMetadata } = operation;
    if (type !== "idleSession" || active || !lsid || !transaction) return [];
    if (!clientMetadata?.driver?.name?.includes(DRIVER_NAME)) return [];
    return connected.has(identify(operation)) ? [] : [{ id: lsid.id }];
  });
}

const lastLook = new WeakMap<MongoClient, number>();

/** Never rejects. Without permission (shared clusters, sessions of other users), the server's own limit applies. */
export async function endOrphans(client: MongoClient): Promise<number> {
  const now = performance.now();
  if (now - (lastLook.get(client) ?? Number.NEGATIVE_INFINITY) < EVERY_MS) return 0;
  lastLook.set(client, now);
  try {
    const admin = client.db("admin");
    const pipeline = [
      // A router must list its own connections: those of the shards outlive a client.
      {
        $currentOp: {
          allUsers: false,
          localOps: true,
          idleConnections: true,
          idleSessions: true,
        },
      },
    ];
    // This command does not support majority reads.
    const options = { maxTimeMS: 2_000, readConcern: { level: "local" as const } };
    const operations = await admin.aggregate<Operation>(pipeline, options).toArray();
    const orphans = orphansAmong(operations);
    if (orphans.length > 0) await admin.command({ killSessions: orphans });
    return orphans.length;
  } catch {
    return 0;
  }
}
