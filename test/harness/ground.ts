/**
 * Provides the server resources of a test environment ("world"): a RabbitMQ vhost, and one MongoDB database for each
 * service. The names of these databases share a prefix.
 */
import { randomInt } from "node:crypto";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import amqp from "amqplib";
import type { MongoClient } from "mongodb";
import { isAlive } from "../../cli/system/processes.ts";
import { dropAll, dropDatabases, emptyDatabases, listDatabases } from "./databases.ts";
import {
  callManagementApi,
  createVhost,
  deleteVhost,
  type TestServers,
} from "./servers.ts";

export interface WorldResources {
  prefix: string;
  /** RabbitMQ's URL, including the vhost. */
  amqpUrl: string;
  /** Gives up the databases and the vhost. Call it after all brokers that use them have stopped. */
  release: () => Promise<void>;
}

export type AcquireResources = (
  client: MongoClient,
  servers: TestServers,
) => Promise<WorldResources>;

/** Creates a new vhost and database prefix. Releasing them deletes the vhost and the databases. */
export const createResources: AcquireResources = async (client, servers) => {
  const { name: prefix, amqpUrl, dispose } = await createVhost(servers);
  const release = async (): Promise<void> => {
    await dropDatabases(client, prefix);
    await dispose();
  };
  return { prefix, amqpUrl, release };
};

const POOLED_PREFIX_PATTERN = "kept(\\d+)x\\d+";
const createPrefix = (): string => `kept${process.pid}x${randomInt(1e9)}`;

/**
 * Returns the prefixes that this process has released, and can reuse. Node keeps them as text, because each test file
 * has its own modules and globals, and an object would keep the file that made it in memory.
 */
const listReleased = (pool: string): string[] =>
  JSON.parse(String(getEnvironmentData(`released ${pool}`) ?? "[]"));
const setReleased = (pool: string, prefixes: string[]): void =>
  setEnvironmentData(`released ${pool}`, JSON.stringify(prefixes));

/** Takes a released prefix from the pool, or else makes a new one. `release` puts it into the pool. */
function takePrefix(pool: string): {
  prefix: string;
  isReused: boolean;
  release: () => void;
} {
  const [released, ...others] = listReleased(pool);
  setReleased(pool, others);
  const prefix = released ?? createPrefix();
  const release = (): void => setReleased(pool, [prefix, ...listReleased(pool)]);
  return { prefix, isReused: released !== undefined, release };
}

/**
 * Empties and returns databases and a vhost that this process has released earlier, or creates new ones if there are
 * none.
 * Reuse saves time in tests of the whole product. MongoDB needs 5 s of CPU time to create its 200 collections with
 * their indexes, and RabbitMQ needs 1 to 5 s for its 85 queues.
 */
export const acquirePooledResources: AcquireResources = async (client, servers) => {
  const { prefix, isReused, release } = takePrefix("product");
  const amqpUrl = new URL(`/${prefix}`, servers.amqpUrl).href;
  if (isReused)
    await Promise.all([
      emptyDatabases(client, prefix),
      emptyQueues(prefix, amqpUrl, servers),
    ]);
  else {
    // Errors are ignored, because another test worker may be deleting the same orphans. A later call deletes the rest.
    await deleteOrphans(client, servers).catch(() => {});
    await createVhost(servers, prefix);
  }
  return { prefix, amqpUrl, release: async () => release() };
};

/**
 * Returns a database prefix for a test of a single service, which needs no vhost. A released prefix is emptied and
 * reused, because creating billing's indexes takes longer than most of billing's test files.
 */
export async function acquirePooledDatabases(
  client: MongoClient,
  service: string,
): Promise<{ prefix: string; release: () => void }> {
  const { prefix, isReused, release } = takePrefix(service);
  await (isReused ? emptyDatabases(client, prefix) : dropOrphans(client).catch(() => {}));
  return { prefix, release };
}

/** Returns true if the name belongs to a pooled database or vhost whose test process has exited. */
function isOrphan(name: string): boolean {
  const pid = new RegExp(`^${POOLED_PREFIX_PATTERN}`).exec(name)?.[1];
  return pid !== undefined && !isAlive(Number(pid));
}

async function dropOrphans(client: MongoClient): Promise<void> {
  const databases = await listDatabases(client, POOLED_PREFIX_PATTERN);
  await dropAll(databases.filter(({ databaseName }) => isOrphan(databaseName)));
}

async function deleteOrphans(client: MongoClient, servers: TestServers): Promise<void> {
  await dropOrphans(client);
  const vhosts = await callManagementApi(
    "GET",
    "/api/vhosts?columns=name",
    undefined,
    servers,
  );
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
  const queues: Queue[] = await callManagementApi("GET", path, undefined, servers);
  const isRetryQueue = ({ name }: Queue): boolean => name.includes(".retry.");
  const connection = await amqp.connect(amqpUrl);
  const channel = await connection.createChannel();
  // Retry queues are emptied first, because a message that expires there moves on to one of the other queues.
  queues.sort((a, b) => Number(isRetryQueue(b)) - Number(isRetryQueue(a)));
  // Auto-delete queues are deleted instead of purged. They belong to Moleculer's transporter and may expire at any
  // moment, and purging a missing queue would fail.
  await Promise.all(
    queues
      .filter(({ exclusive }) => !exclusive)
      .map(({ name, auto_delete }) =>
        auto_delete ? channel.deleteQueue(name) : channel.purgeQueue(name),
      ),
  );
  await connection.close();
}
