/** What a world stands on: databases with one prefix, one a service, and a vhost of RabbitMQ. */
import amqp from "amqplib";
import type { MongoClient } from "mongodb";
import { isAlive } from "../../cli/system/processes.ts";
import { databasesOf, dropAll, dropDatabases, emptyDatabases } from "./databases.ts";
import { createVhost, deleteVhost, management, type TestServers } from "./servers.ts";

export interface Ground {
  prefix: string;
  /** With the vhost. */
  amqpUrl: string;
  /** Call it when nothing uses them any more. */
  release: () => Promise<void>;
}

export type TakeGround = (client: MongoClient, servers: TestServers) => Promise<Ground>;

/** New ones, deleted on release. */
export const newGround: TakeGround = async (client, servers) => {
  const { name: prefix, amqpUrl, dispose } = await createVhost(servers);
  const release = async (): Promise<void> => {
    await dropDatabases(client, prefix);
    await dispose();
  };
  return { prefix, amqpUrl, release };
};

const KEPT = "kept(\\d+)x\\d+";
/** What this process has released. */
const free: Ground[] = [];
let made = 0;
const newPrefix = (): string => `kept${process.pid}x${made++}`;

/**
 * What an earlier world of this process has released, emptied; new ones where there is none. For the whole product: its 200
 * collections with their indexes take mongod 5 s of processor time to create, and its 85 queues RabbitMQ 1 to 5 s.
 */
export const keptGround: TakeGround = async (client, servers) => {
  const kept = free.pop();
  if (kept) {
    await Promise.all([
      emptyDatabases(client, kept.prefix),
      emptyQueues(kept.prefix, kept.amqpUrl, servers),
    ]);
    return kept;
  }
  // Another worker may be deleting the same orphans, and the next one takes what is left.
  await deleteOrphans(client, servers).catch(() => {});
  const prefix = newPrefix();
  const { amqpUrl } = await createVhost(servers, prefix);
  const ground: Ground = {
    prefix,
    amqpUrl,
    release: async () => void free.push(ground),
  };
  return ground;
};

/** By service, the prefixes that this process has released. */
const freePrefixes = new Map<string, string[]>();

/** The same for a service by itself, which has no vhost. Billing's indexes cost more than most of its test files. */
export async function keptDatabases(
  client: MongoClient,
  service: string,
): Promise<{ prefix: string; release: () => void }> {
  const released = freePrefixes.get(service) ?? [];
  freePrefixes.set(service, released);
  const kept = released.pop();
  await (kept ? emptyDatabases(client, kept) : dropOrphans(client).catch(() => {}));
  const prefix = kept ?? newPrefix();
  return { prefix, release: () => void released.push(prefix) };
}

/** Its process has ended. */
function isOrphan(name: string): boolean {
  const pid = new RegExp(`^${KEPT}`).exec(name)?.[1];
  return pid !== undefined && !isAlive(Number(pid));
}

async function dropOrphans(client: MongoClient): Promise<void> {
  const databases = await databasesOf(client, KEPT);
  await dropAll(databases.filter(({ databaseName }) => isOrphan(databaseName)));
}

async function deleteOrphans(client: MongoClient, servers: TestServers): Promise<void> {
  await dropOrphans(client);
  const vhosts = await management("GET", "/api/vhosts?columns=name", undefined, servers);
  for (const { name } of vhosts as { name: string }[])
    if (isOrphan(name)) await deleteVhost(name, servers);
}

interface Queue {
  name: string;
  auto_delete: boolean;
  exclusive: boolean;
}

async function emptyQueues(
  vhost: string,
  amqpUrl: string,
  servers: TestServers,
): Promise<void> {
  const path = `/api/queues/${vhost}?columns=name,auto_delete,exclusive`;
  const queues: Queue[] = await management("GET", path, undefined, servers);
  const isRetry = ({ name }: Queue): boolean => name.includes(".retry.");
  const connection = await amqp.connect(amqpUrl);
  const channel = await connection.createChannel();
  // Retry queues first: what expires meanwhile goes on to the others.
  queues.sort((a, b) => Number(isRetry(b)) - Number(isRetry(a)));
  // The transporter's queues may expire at any moment. Purging a missing queue fails; deleting it does not.
  await Promise.all(
    queues
      .filter(({ exclusive }) => !exclusive)
      .map(({ name, auto_delete }) =>
        auto_delete ? channel.deleteQueue(name) : channel.purgeQueue(name),
      ),
  );
  await connection.close();
}
