/**
 * Prevents a restore while nodes are running, because they would write to the databases and keep outdated data in
 * memory.
 */
import type { MongoClient } from "mongodb";
import {
  deadLetterQueueName,
  LEASE_ID,
  type LeaseDoc,
  mainQueueName,
} from "#backbone/operations";
import type { MongoConnection } from "../servers/connect.ts";
import { StartError } from "../terminal/say.ts";
import { findRunningServices } from "./queues.ts";

export interface RestoreTarget {
  client: MongoClient;
  prefix: string;
  source: MongoConnection["source"];
  amqpUrl: string | undefined;
  services: readonly string[];
}

/**
 * Checks that none of the services to restore is running. A service is running if one of its queues has a consumer. The
 * relay, which publishes the outboxes, is running if it holds an unexpired lock in MongoDB.
 * @throws StartError if a service is running
 */
export async function assertServicesStopped(target: RestoreTarget): Promise<void> {
  const { client, prefix, source, amqpUrl, services } = target;
  const runningServices: string[] = [];
  // No relay can be using a MongoDB that this command has just started, even if a lock is left.
  if (
    source === "given" &&
    services.includes("relay") &&
    (await isRelayRunning(client, prefix))
  )
    runningServices.push("relay");
  // The dead-letter queue is checked too, because a paused service stops consuming its main queue but still consumes
  // its dead letters.
  const queueNamers = [mainQueueName, deadLetterQueueName];
  if (amqpUrl)
    runningServices.push(...(await findRunningServices(amqpUrl, services, queueNamers)));
  if (runningServices.length > 0)
    throw new StartError(
      `Nodes still run ${runningServices.join(", ")}; nothing was restored`,
      "stop them, wait a few seconds, then run it again; or, if you are restoring a copy beside them, give it its own databases and vhost",
    );
}

const isRelayRunning = async (client: MongoClient, prefix: string): Promise<boolean> =>
  (await client
    .db(`${prefix}_relay`)
    .collection<LeaseDoc>("leases")
    .findOne({ _id: LEASE_ID, $expr: { $gt: ["$expiresAt", "$$NOW"] } })) !== null;
