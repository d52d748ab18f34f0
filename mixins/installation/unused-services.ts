/** Services that a contract has brought into the record, although they have never started. */
import type { Db } from "mongodb";
import type { EventConnection } from "../amqp/connection.ts";
import { onOwnChannel } from "../amqp/own-channel.ts";
import { queuesOf } from "../amqp/topology.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Doc } from "../mongo/session-collection.ts";
import type { Settings } from "../options.ts";
import { SERVICES } from "./databases.ts";
import { readReleases, retireService } from "./record.ts";

interface Node {
  readonly connection: EventConnection;
  readonly settings: Settings;
  database(service: string): Db;
}

/** Whether the service has started on any node, and so may have data. */
export async function hasEverStarted(node: Node, service: string): Promise<boolean> {
  const db = node.database("relay");
  if (await ownCollection<Doc>(db, SERVICES).findOne({ _id: service })) return true;
  return (await readReleases(db)).some((one) => one.service === service && one.handles);
}

/** Retires it and deletes its queues, unless it has started, or a running node has its contract. @returns whether it did */
export async function removeIfUnused(node: Node, service: string): Promise<boolean> {
  const { connection, settings } = node;
  const db = node.database("relay");
  const releases = (await readReleases(db)).filter((one) => one.service === service);
  if (releases.length === 0 || releases.some(({ isRunning }) => isRunning)) return false;
  if (await hasEverStarted(node, service)) return false;
  await retireService(db, service);
  const queues = queuesOf(service, false, settings.retryDelaysSeconds, settings.queues);
  await onOwnChannel(connection, async (channel) => {
    for (const { name } of queues) await channel.deleteQueue(name);
  });
  return true;
}
