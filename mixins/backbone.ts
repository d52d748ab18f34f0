/**
 * The process's shared connections: one MongoClient, two RabbitMQ connections for events, and the registry of
 * contracts. As a Moleculer middleware it starts before the first service and stops after the last one.
 */
import type { Middleware, ServiceBroker } from "moleculer";
import type { Db, MongoClient } from "mongodb";
import { EventConnection } from "./amqp/connection.ts";
import type { EventMeta } from "./amqp/envelope.ts";
import {
  assertTopology,
  earlierRemedy,
  TopologyMismatchError,
  topologyOf,
} from "./amqp/topology.ts";
import { Activity } from "./kit/activity.ts";
import { BackgroundSlots } from "./kit/background-slots.ts";
import { type Clock, systemClock } from "./kit/clock.ts";
import { armCrashPoint } from "./kit/crash-point.ts";
import type { Env } from "./kit/env.ts";
import type { Registry } from "./kit/registry.ts";
import { serveClassicMetrics } from "./metrics/classic/serve.ts";
import { Traffic } from "./metrics/classic/traffic.ts";
import { Metrics } from "./metrics/metrics.ts";
import { MinuteKeeper } from "./metrics/minute-keeper.ts";
import { samplePool } from "./metrics/pool.ts";
import { type MetricsAddress, MetricsServer } from "./metrics/server.ts";
import { createMongoClient } from "./mongo/client.ts";
import { endOrphans } from "./mongo/orphans.ts";
import { withTimedReads } from "./mongo/timed-reads.ts";
import { refuseHalfRestored } from "./mongo/unfinished-restore.ts";
import { waitForMongo } from "./mongo/wait.ts";
import { GroupCommit } from "./outbox/group-commit.ts";
import type { BackgroundStore, GroupOptions } from "./outbox/store.ts";
import {
  inTransaction,
  type TransactionOptions,
  type Tx,
  type WakerOf,
} from "./outbox/transaction.ts";
import { inActiveTrace, type Tracer } from "./tracing/span.ts";

export interface Backbone {
  readonly env: Env;
  readonly registry: Registry;
  readonly client: MongoClient;
  /** For publishing and for queries. */
  readonly connection: EventConnection;
  /**
   * For consumers. While a broker is in alarm, it stops reading from connections that have published. Their acks would
   * never arrive, and the queues could not drain.
   */
  readonly consuming: EventConnection;
  readonly clock: Clock;
  readonly metrics: Metrics;
  /** Shared by all background work of the node. */
  readonly slots: BackgroundSlots;
  readonly activity: Activity;
  /** Set before the first service starts if tracing is enabled. */
  tracer?: Tracer;
  /** `{prefix}_{service}`, which only this service may read. All reads have a deadline. */
  database(service: string): Db;
  /** Options for a transaction of the service, with the current time and its cause. */
  transactionOptions(service: string, cause: EventMeta): TransactionOptions;
  /** Registers the service's job runner, which is woken when jobs are due. */
  addWaker(service: string, wakerOf: WakerOf): void;
  /** The service's store. Events written through it carry `cause` and the active trace. */
  store<O extends string>(service: O, cause: EventMeta): BackgroundStore<O>;
}

declare module "moleculer" {
  interface ServiceBroker {
    backbone: Backbone;
  }
}

export interface BackboneOptions {
  env: Env;
  registry: Registry;
  clock?: Clock;
  /** Address for metrics. Default: none are collected. */
  metricsAt?: MetricsAddress;
}

export function backboneMiddleware(options: BackboneOptions): Middleware {
  let page: MetricsServer | undefined;
  let minutes: MinuteKeeper | undefined;
  const traffic = options.metricsAt && new Traffic();
  return {
    name: "Backbone",
    ...traffic?.brokerHooks(),
    created(broker: ServiceBroker) {
      broker.backbone = createBackbone(options, broker);
      page = metricsPage(options, broker);
      const { metrics, database, clock } = broker.backbone;
      if (traffic && metrics.registry)
        serveClassicMetrics(broker, metrics.registry, traffic);
      minutes = new MinuteKeeper(metrics, database("ops"), clock);
    },
    async starting(broker: ServiceBroker) {
      const { client, connection, consuming, env } = broker.backbone;
      page?.start();
      await waitForMongo(client, broker.getLogger("MONGO"));
      await refuseHalfRestored(client, env.DB_PREFIX);
      // Transactions left open by an earlier process of this node would block jobs and requests.
      await endOrphans(client);
      await connection.start();
      await consuming.start();
      broker.backbone.metrics.start();
      minutes?.start();
    },
    async started() {
      if (page) page.isReady = true;
    },
    async stopping() {
      if (page) page.isReady = false;
    },
    async stopped(broker: ServiceBroker) {
      minutes?.stop();
      broker.backbone.metrics.stop();
      await page?.stop();
      await broker.backbone.consuming.stop();
      await broker.backbone.connection.stop();
      await broker.backbone.client.close();
    },
  } as Middleware;
}

function metricsPage(
  { metricsAt }: BackboneOptions,
  broker: ServiceBroker,
): MetricsServer | undefined {
  const { registry } = broker.backbone.metrics;
  if (!metricsAt || !registry) return undefined;
  const onFatal = (message: string): void => broker.fatal(message);
  return new MetricsServer({
    ...metricsAt,
    registry,
    logger: broker.getLogger("METRICS"),
    onFatal,
  });
}

function createBackbone(
  { env, registry, clock = systemClock, metricsAt }: BackboneOptions,
  broker: ServiceBroker,
): Backbone {
  armCrashPoint(env.CRASH_AT);
  const client = createMongoClient(env.MONGO_URL, broker.nodeID);
  const topology = topologyOf(registry, env.ORDERED_SERVICES);
  const metrics = new Metrics(metricsAt && broker.nodeID);
  samplePool(metrics, client);
  const amqp = { url: env.AMQP_URL, logger: broker.getLogger("EVENTS") };
  /** Queues with outdated arguments, each reported once. */
  const told = new Set<string>();
  const connection = new EventConnection({
    ...amqp,
    name: `events ${broker.nodeID}`,
    setup: async (model) => {
      const older = (await assertTopology(model, topology)).filter(
        (name) => !told.has(name),
      );
      if (older.length > 0) amqp.logger.warn(earlierRemedy(older));
      for (const name of older) told.add(name);
    },
    isFinal: (error) =>
      error instanceof TopologyMismatchError || /ACCESS.REFUSED|403/.test(error.message),
  });
  const consuming = new EventConnection({ ...amqp, name: `consumers ${broker.nodeID}` });
  // Cached, because creating a Db object parses its options again, which took a quarter of the time of a read through
  // the gateway (measured).
  const databases = new Map<string, Db>();
  const slots = new BackgroundSlots();
  const activity = new Activity();
  const groups = new GroupCommit(slots);
  const database = (service: string): Db => {
    const known =
      databases.get(service) ?? withTimedReads(client.db(`${env.DB_PREFIX}_${service}`));
    databases.set(service, known);
    return known;
  };
  const wakers = new Map<string, WakerOf[]>();
  const transactionOptions = (service: string, cause: EventMeta): TransactionOptions => ({
    client,
    db: database(service),
    service,
    registry,
    now: clock(),
    cause,
    onCommitted: (row) => activity.committed(database(service).databaseName, row),
    wakerOf: (lane) => {
      const runners = wakers.get(service) ?? [];
      const wakes = runners.flatMap((wakerOf) => wakerOf(lane) ?? []);
      if (runners.length > 0 && wakes.length === 0)
        throw new Error(`${service}: no pool has the lane ${lane}.`);
      return () => {
        for (const wake of wakes) wake();
      };
    },
  });
  return {
    env,
    registry,
    client,
    connection,
    consuming,
    clock,
    metrics,
    slots,
    activity,
    database,
    transactionOptions,
    addWaker: (service, wakerOf) =>
      void wakers.set(service, [...(wakers.get(service) ?? []), wakerOf]),
    store: <O extends string>(service: O, cause: EventMeta): BackgroundStore<O> => {
      const optionsNow = () => transactionOptions(service, inActiveTrace(cause));
      return {
        db: database(service),
        inTransaction: <R>(
          work: (tx: Tx<O>) => Promise<R>,
          { group, lingerMs }: GroupOptions = {},
        ) => {
          if (group === undefined) return inTransaction<O, R>(optionsNow(), work);
          return groups.run<O, R>(`${service}/${group}`, optionsNow(), work, lingerMs);
        },
        inSharedTransaction: (item, all, { group, lingerMs }) =>
          groups.runAll(`${service}/${group}`, optionsNow(), item, all, lingerMs),
      };
    },
  };
}
