/**
 * Finds and removes services that have never started. They are registered and have queues only because a node loaded
 * their contract.
 */
import type { Db } from "mongodb";
import type { EventConnection } from "../base/amqp/connection.ts";
import { withTemporaryChannel } from "../base/amqp/temporary-channel.ts";
import { buildQueueSpecs } from "../base/amqp/topology.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { Doc } from "../base/mongo/session-collection.ts";
import type { Settings } from "../options.ts";
import { SERVICES } from "./databases.ts";
import { readReleases, retireService } from "./record.ts";

interface NodeContext {
  readonly connection: EventConnection;
  readonly settings: Settings;
  database(service: string): Db;
}

/** Returns whether the service has ever started on any node, in which case it may have data. */
export async function hasEverStarted(
  node: NodeContext,
  service: string,
): Promise<boolean> {
  const db = node.database("relay");
  if (await libraryCollection<Doc>(db, SERVICES).findOne({ _id: service })) return true;
  return (await readReleases(db)).some(
    (release) => release.service === service && release.handles,
  );
}

/**
 * Unregisters a service and deletes its queues, unless it has ever started or a running node has its contract.
 * @returns whether the service was removed
 */
export async function removeIfUnused(
  node: NodeContext,
  service: string,
): Promise<boolean> {
  const { connection, settings } = node;
  const db = node.database("relay");
  const releases = (await readReleases(db)).filter(
    (release) => release.service === service,
  );
  if (releases.length === 0 || releases.some(({ isRunning }) => isRunning)) return false;
  if (await hasEverStarted(node, service)) return false;
  await retireService(db, service);
  const queues = buildQueueSpecs(
    service,
    false,
    settings.retryDelaysSeconds,
    settings.queues,
  );
  await withTemporaryChannel(connection, async (channel) => {
    for (const { name } of queues) await channel.deleteQueue(name);
  });
  return true;
}
