/** In-process brokers on real servers, each test file with a vhost and a database prefix of its own. */
import { type BrokerOptions, ServiceBroker, type ServiceSchema } from "moleculer";
import { MongoClient } from "mongodb";
import type { Clock } from "#backbone/basics";
import { settled as settledOn } from "#backbone/testing";
import type { Contract } from "#shared/contract";
import { AppErrorRegenerator } from "#shared/domain/app-error-regenerator";
import { createRegistry } from "#shared/domain/registry";
import { TypeBoxValidator } from "#shared/domain/validator";
import type { MetricsAddress } from "#shared/metrics/server";
import { backboneMiddlewares } from "#shared/node/backbone";
import type { Env } from "#shared/settings/env";
import { tracingMiddlewares } from "#shared/tracing/middleware";
import { readEnv } from "../../services/settings.ts";
import type { TestClock } from "./clock.ts";
import { newGround } from "./ground.ts";
import { testServers } from "./servers.ts";
import {
  createWhenSettled,
  DEADLINE_MS,
  LONG_LEASE_MS,
  shared,
  type WhenSettled,
  waitFor,
} from "./waits.ts";

export interface World {
  env: Env;
  /** A client of the test's own. */
  client: MongoClient;
  /** A broker with these services, started; stopped by `dispose`. Any number of them share the world. */
  startBroker: (options: NodeOptions) => Promise<ServiceBroker>;
  /** Waits until all its brokers are idle; see `mixins/testing/settled.ts`. */
  settled: () => Promise<void>;
  whenSettled: WhenSettled;
  /** Others that `settled` waits for, such as a provider that sends webhooks. By name: whether it is still at work. */
  outsiders: Map<string, () => boolean>;
  /** Stops all brokers, releases databases and vhost. */
  dispose: () => Promise<void>;
}

export interface NodeOptions {
  contracts: readonly Contract[];
  /** A schema, or a function of the broker that makes one, as in a service file. */
  services: readonly (ServiceSchema | ((broker: ServiceBroker) => ServiceSchema))[];
  env?: Partial<Env>;
  clock?: Clock | TestClock;
  /** Default: no metrics are kept. */
  metricsAt?: MetricsAddress;
  broker?: BrokerOptions;
}

/** `overrides`: settings that differ from the defaults (a long lease, and a short sweep). */
export async function createWorld(
  overrides: Partial<Env> = {},
  servers = testServers(),
  takeGround = newGround,
): Promise<World> {
  const { mongoUrl } = servers;
  // As the services read: what the test has seen, they see too.
  const client = new MongoClient(mongoUrl, { readConcernLevel: "majority" });
  const { prefix, amqpUrl, release } = await takeGround(client, servers);
  const base = readEnv({
    NODE_ENV: "test",
    MONGO_URL: mongoUrl,
    AMQP_URL: amqpUrl,
    DB_PREFIX: prefix,
    PORT: "0",
    SEED_DEMO: "false",
    AI_MODEL_DIR: "off",
  });
  const env: Env = {
    ...base,
    RELAY_LEASE_MS: LONG_LEASE_MS,
    RELAY_SWEEP_MS: 2_000,
    RATE_LIMIT_PER_MINUTE: 0,
    // A slow answer of a busy machine is none of 503.
    REQUEST_TIMEOUT_MS: 30_000,
    ADMIN_PASSWORD: "correct horse battery",
    ...overrides,
  };
  const brokers: ServiceBroker[] = [];
  const outsiders: World["outsiders"] = new Map();
  const listBusy = (): string[] =>
    [...outsiders].flatMap(([name, isBusy]) => (isBusy() ? name : []));
  const isQuiet = async (): Promise<boolean> => {
    if (listBusy().length > 0) return false;
    await settledOn(brokers, { deadlineMs: DEADLINE_MS });
    return listBusy().length === 0;
  };
  const settled = shared(async () => {
    await waitFor(isQuiet, { message: () => `the end of ${listBusy().join(", ")}` });
  });
  const startBroker = async (options: NodeOptions): Promise<ServiceBroker> => {
    const broker = makeBroker(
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
  return { env, client, startBroker, settled, whenSettled, outsiders, dispose };
}

function makeBroker(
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

/** Base URL of the gateway on this broker. */
export function urlOf(broker: { getLocalService(name: string): unknown }): string {
  const { server } = broker.getLocalService("api") as {
    server: { address(): { port: number } };
  };
  return `http://127.0.0.1:${server.address().port}`;
}
