/**
 * Finds the MongoDB and RabbitMQ servers that `npm test` or `npm run test:servers` has started. Their URLs come from
 * the environment, or else from .data/test/run.json.
 */
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./root.ts";
import { waitFor } from "./waits.ts";

export interface TestServers {
  mongoUrl: string;
  /** RabbitMQ's URL, with user and password but without a vhost. */
  amqpUrl: string;
  managementUrl: string;
}

const RUN_FILE = join(ROOT, ".data/test/run.json");

/**
 * Returns the URLs of the test servers.
 * @throws Error that says how to start the servers, if none are known
 */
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

/** Makes these servers the default for all test environments that this process creates from now on. */
export function useServers({ mongoUrl, amqpUrl, managementUrl }: TestServers): void {
  process.env.TEST_MONGO_URL = mongoUrl;
  process.env.TEST_AMQP_URL = amqpUrl;
  process.env.TEST_MANAGEMENT_URL = new URL(managementUrl).origin;
}

/** Returns a database prefix that no other test uses. */
export const createUniquePrefix = (): string =>
  `t${Date.now().toString(36)}${randomBytes(3).toString("hex")}`;

/** Creates a RabbitMQ vhost. The returned `dispose` deletes the vhost with all its queues and exchanges. */
export async function createVhost(
  servers = testServers(),
  name = createUniquePrefix(),
): Promise<{ name: string; amqpUrl: string; dispose: () => Promise<void> }> {
  await callManagementApi("PUT", `/api/vhosts/${name}`, undefined, servers).catch(
    (error: Error) => {
      if (!/: 500 .*timeout/.test(error.message)) throw error;
      return waitForVhost(name, servers);
    },
  );
  const url = new URL(servers.amqpUrl);
  const fullPermissions = { configure: ".*", write: ".*", read: ".*" };
  await callManagementApi(
    "PUT",
    `/api/permissions/${name}/${url.username}`,
    fullPermissions,
    servers,
  );
  url.pathname = `/${name}`;
  return { name, amqpUrl: url.href, dispose: () => deleteVhost(name, servers) };
}

export const deleteVhost = (name: string, servers: TestServers): Promise<void> =>
  callManagementApi("DELETE", `/api/vhosts/${name}`, undefined, servers);

/**
 * Waits until the vhost runs on every RabbitMQ node. This is needed if creating the vhost takes over 10 s, because
 * RabbitMQ then responds with 500 but still completes it.
 */
const waitForVhost = (name: string, servers: TestServers): Promise<boolean> =>
  waitFor(
    async () => {
      const vhost: {
        cluster_state: Record<string, string>;
      } = await callManagementApi("GET", `/api/vhosts/${name}`, undefined, servers);
      return Object.values(vhost.cluster_state).every((state) => state === "running");
    },
    { deadlineMs: 60_000, message: `vhost ${name} runs on every node` },
  );

/**
 * Sends a request to RabbitMQ's management API.
 * @returns the parsed JSON response, or undefined if the response has no body
 */
export async function callManagementApi(
  method: string,
  path: string,
  body?: object,
  { amqpUrl, managementUrl }: TestServers = testServers(),
  // biome-ignore lint/suspicious/noExplicitAny: RabbitMQ may send any JSON
): Promise<any> {
  const { username, password } = new URL(amqpUrl);
  const authorization = `Basic ${Buffer.from(`${username}:${password}`).toString("base64")}`;
  const response = await fetch(new URL(path, managementUrl), {
    method,
    // Keep-alive is off because RabbitMQ closes idle connections. A test that is blocked by a child process would miss
    // that, and reuse the closed connection.
    headers: { authorization, "content-type": "application/json", connection: "close" },
    ...(body && { body: JSON.stringify(body) }),
  });
  if (!response.ok)
    throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
  const text = await response.text();
  return text ? JSON.parse(text) : undefined;
}
