/**
 * Creates a "world": a test environment in which Moleculer brokers run in this process, on real MongoDB and RabbitMQ
 * servers. Each world has its own vhost and database prefix, so test files can run in parallel.
 */
import { type BrokerOptions, ServiceBroker, type ServiceSchema } from "moleculer";
import { MongoClient } from "mongodb";
import type { Clock } from "#backbone/basics";
import { settled as settledOn } from "#backbone/testing";
import type { Contract } from "#shared/contract";
import { AppErrorRegenerator } from "#shared/domain/app-error-regenerator";
import { createRegistry } from "#shared/domain/registry";
import { TypeBoxValidator } from "#shared/domain/validator";
import { MOLECULER_METRICS } from "#shared/metrics/moleculer-metrics";
import type { MetricsAddress } from "#shared/metrics/server";
import { backboneMiddlewares } from "#shared/node/backbone";
import type { Env } from "#shared/settings/env";
import { tracingMiddlewares } from "#shared/tracing/middleware";
import { readEnv } from "../../services/settings.ts";
import type { TestClock } from "./clock.ts";
import { createResources } from "./ground.ts";
import { testServers } from "./servers.ts";
import {
  coalesceRuns,
  createWhenSettled,
  DEADLINE_MS,
  LONG_LEASE_MS,
  type WhenSettled,
  waitFor,
} from "./waits.ts";

export interface World {
  env: Env;
  /** A MongoDB client for the test's own queries. */
  client: MongoClient;
  /** Starts a broker with the given services. A world can have any number of brokers, and `dispose` stops them all. */
  startBroker: (options: NodeOptions) => Promise<ServiceBroker>;
  /** Waits until all brokers of this world are idle, which means that no event or due job is left to process. */
  settled: () => Promise<void>;
  whenSettled: WhenSettled;
  /**
   * Things outside the brokers that `settled` also waits for, such as a payment provider that sends webhooks. The key
   * is a name for error messages, and the function returns true while there is still work.
   */
  outsiders: Map<string, () => boolean>;
  /** Stops all brokers, and releases the world's databases and vhost. */
  dispose: () => Promise<void>;
}

export interface NodeOptions {
  contracts: readonly Contract[];
  /** The services to start. Each is a service schema, or a function that builds the schema from the broker. */
  services: readonly (ServiceSchema | ((broker: ServiceBroker) => ServiceSchema))[];
  env?: Partial<Env>;
  clock?: Clock | TestClock;
  /** The address at which the broker serves its metrics. By default, no metrics are collected. */
  metricsAt?: MetricsAddress;
  broker?: BrokerOptions;
}

/**
 * Creates a test environment with its own databases and vhost, in which brokers can be started.
 * @param overrides settings that replace the tests' defaults, such as the relay's long lease and short sweep interval
 */
export async function createWorld(
  overrides: Partial<Env> = {},
  servers = testServers(),
  acquireResources = createResources,
): Promise<World> {
  const { mongoUrl } = servers;
  // The services read with the read concern "majority". The test does too, so whatever it reads is visible to them.
  const client = new MongoClient(mongoUrl, { readConcernLevel: "majority" });
  const { prefix, amqpUrl, release } = await acquireResources(client, servers);
  const defaultEnv = readEnv({
    NODE_ENV: "test",
    MONGO_URL: mongoUrl,
    AMQP_URL: amqpUrl,
    DB_PREFIX: prefix,
    PORT: "0",
    SEED_DEMO: "false",
    AI_MODEL_DIR: "off",
  });
  const env: Env = {
    ...defaultEnv,
    RELAY_LEASE_MS: LONG_LEASE_MS,
    RELAY_SWEEP_MS: 2_000,
    RATE_LIMIT_PER_MINUTE: 0,
    // The timeout is long so that a slow response on a busy machine does not turn into a 503.
    REQUEST_TIMEOUT_MS: 30_000,
    ADMIN_PASSWORD: "correct horse battery",
    ...overrides,
  };
  const brokers: ServiceBroker[] = [];
  const externalActors: World["outsiders"] = new Map();
  const listBusy = (): string[] =>
    [...externalActors].flatMap(([name, isBusy]) => (isBusy() ? name : []));
  const isIdle = async (): Promise<boolean> => {
    if (listBusy().length > 0) return false;
    await settledOn(brokers, { deadlineMs: DEADLINE_MS });
    return listBusy().length === 0;
  };
  const settled = coalesceRuns(async () => {
    await waitFor(isIdle, { message: () => `the end of ${listBusy().join(", ")}` });
  });
  const startBroker = async (options: NodeOptions): Promise<ServiceBroker> => {
    const broker = createBroker(
      { ...env, ...options.env, NODE_ID: `${prefix}-${brokers.length}` },
      options,
    );
    brokers.push(broker);
    if (options.clock && "worlds" in options.clock) options.clock.worlds.add(settled);
    await broker.start();
    return broker;
  };
  const dispose = async (): Promise<void> => {
    await Promise.all(brokers.map((broker) => broker.stop()));
    await release();
    await client.close();
  };
  const whenSettled = createWhenSettled(settled);
  return {
    env,
    client,
    startBroker,
    settled,
    whenSettled,
    outsiders: externalActors,
    dispose,
  };
}

function createBroker(
  env: Env,
  { contracts, services, clock, metricsAt, broker: options }: NodeOptions,
): ServiceBroker {
  const broker = new ServiceBroker({
    nodeID: env.NODE_ID,
    namespace: env.DB_PREFIX,
    logger: {
      type: "Console",
      options: { level: (process.env.TEST_LOG_LEVEL ?? "error") as "error" },
    },
    validator: new TypeBoxValidator(),
    errorRegenerator: new AppErrorRegenerator(),
    requestTimeout: env.REQUEST_TIMEOUT_MS,
    skipProcessEventRegistration: true,
    registry: { stopDelay: 0 },
    ...(metricsAt && { metrics: MOLECULER_METRICS }),
    middlewares: [
      ...backboneMiddlewares({
        env,
        registry: createRegistry(contracts),
        ...(clock && { clock }),
        ...(metricsAt && { metricsAt }),
      }),
      ...tracingMiddlewares(env),
    ],
    ...options,
  } as BrokerOptions);
  for (const service of services)
    broker.createService(typeof service === "function" ? service(broker) : service);
  return broker;
}

/** Returns the base URL of the HTTP gateway that runs on this broker. */
export function getGatewayUrl(broker: {
  getLocalService(name: string): unknown;
}): string {
  const { server } = broker.getLocalService("api") as {
    server: { address(): { port: number } };
  };
  return `http://127.0.0.1:${server.address().port}`;
}
