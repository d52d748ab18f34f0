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
import { StartError, warn } from "../terminal/say.ts";
import { consumedAmong } from "./queues.ts";

export interface Target {
  client: MongoClient;
  prefix: string;
  amqpUrl: string | undefined;
  services: readonly string[];
}

/** @throws StartError */
export async function refuseWhileWorking(target: Target): Promise<void> {
  const { client, prefix, amqpUrl, services } = target;
  const working: string[] = [];
  if (services.includes("relay") && (await hasRelay(client, prefix)))
    working.push("relay");
  // A paused service still takes its dead letters.
  const queues = [mainQueueName, deadLetterQueueName];
  if (amqpUrl) working.push(...(await consumedAmong(amqpUrl, services, queues)));
  else
    warn(
      "AMQP_URL is not set, so only the relay can be detected; make sure that no other node runs these services",
    );
  if (working.length > 0)
    throw new StartError(
      `Nodes still run ${working.join(", ")}; nothing was restored`,
      "stop them, wait a few seconds, then run it again",
    );
}

const hasRelay = async (client: MongoClient, prefix: string): Promise<boolean> =>
  (await client
    .db(`${prefix}_relay`)
    .collection<LeaseDoc>("leases")
    .findOne({ _id: LEASE_ID, $expr: { $gt: ["$expiresAt", "$$NOW"] } })) !== null;
