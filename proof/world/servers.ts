/**
 * The test servers, started by `npm test` or `npm run test:servers` and found through the environment or
 * .data/test/run.json.
 */
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./root.ts";
import { waitFor } from "./waits.ts";

export interface TestServers {
  mongoUrl: string;
  /** With user and password, without a vhost. */
  amqpUrl: string;
  managementUrl: string;
}

const RUN_FILE = join(ROOT, ".data/test/run.json");

/** @throws Error with the remedy when no servers run */
export function testServers(): TestServers {
  const { TEST_MONGO_URL, TEST_AMQP_URL, TEST_MANAGEMENT_URL } = process.env;
  if (TEST_MONGO_URL && TEST_AMQP_URL && TEST_MANAGEMENT_URL) {
    return {
      mongoUrl: TEST_MONGO_URL,
      amqpUrl: TEST_AMQP_URL,
      managementUrl: TEST_MANAGEMENT_URL,
    };
  }
  try {
    return JSON.parse(readFileSync(RUN_FILE, "utf8")) as TestServers;
  } catch {
    throw new Error(
      "No test servers: run `npm test`, or keep some with `npm run test:servers`.",
    );
  }
}

/** From now on, worlds of this process are made on these servers. */
export function useServers({ mongoUrl, amqpUrl, managementUrl }: TestServers): void {
  process.env.TEST_MONGO_URL = mongoUrl;
  process.env.TEST_AMQP_URL = amqpUrl;
  process.env.TEST_MANAGEMENT_URL = new URL(managementUrl).origin;
}

/** A database prefix that no other test uses. */
export const uniquePrefix = (): string =>
  `t${Date.now().toString(36)}${randomBytes(3).toString("hex")}`;

/** A fresh vhost; `dispose` deletes it with everything in it. */
export async function createVhost(
  servers = testServers(),
  name = uniquePrefix(),
): Promise<{ name: string; amqpUrl: string; dispose: () => Promise<void> }> {
  await management("PUT", `/api/vhosts/${name}`, undefined, servers).catch(
    (error: Error) => {
      if (!/: 500 .*timeout/.test(error.message)) throw error;
      return vhostRuns(name, servers);
    },
  );
  const url = new URL(servers.amqpUrl);
  const all = { configure: ".*", write: ".*", read: ".*" };
  await management("PUT", `/api/permissions/${name}/${url.username}`, all, servers);
  url.pathname = `/${name}`;
  return { name, amqpUrl: url.href, dispose: () => deleteVhost(name, servers) };
}

export const deleteVhost = (name: string, servers: TestServers): Promise<void> =>
  management("DELETE", `/api/vhosts/${name}`, undefined, servers);

/** If creating a vhost takes over 10 s on a busy machine, RabbitMQ responds with 500 but still completes it. */
const vhostRuns = (name: string, servers: TestServers): Promise<boolean> =>
  waitFor(
    async () => {
      const vhost: {
        cluster_state: Record<string, string>;
      } = await management("GET", `/api/vhosts/${name}`, undefined, servers);
      return Object.values(vhost.cluster_state).every((state) => state === "running");
    },
    { deadlineMs: 60_000, message: `vhost ${name} runs on every node` },
  );

/** RabbitMQ's management API. @returns the parsed answer, or undefined where it has none */
export async function management(
  method: string,
  path: string,
  body?: object,
  { amqpUrl, managementUrl }: TestServers = testServers(),
  // biome-ignore lint/suspicious/noExplicitAny: whatever RabbitMQ says
): Promise<any> {
  const { username, password } = new URL(amqpUrl);
  const authorization = `Basic ${Buffer.from(`${username}:${password}`).toString("base64")}`;
  const response = await fetch(new URL(path, managementUrl), {
    method,
    // No keep-alive: RabbitMQ closes idle connections, which a test blocked on a child process wouldn't notice.
    headers: { authorization, "content-type": "application/json", connection: "close" },
    ...(body && { body: JSON.stringify(body) }),
  });
  if (!response.ok)
    throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
  const text = await response.text();
  return text ? JSON.parse(text) : undefined;
}
