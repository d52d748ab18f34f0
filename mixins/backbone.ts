/** What the services of a node share: one MongoClient, two RabbitMQ connections, the contracts and the settings. */

import type { Context, ServiceBroker } from "moleculer";
import type { Db, MongoClient } from "mongodb";
import { EventConnection } from "./amqp/connection.ts";
import type { EventMeta } from "./amqp/envelope.ts";
import { createHeldMessageCounter, type HeldMessages } from "./amqp/held-messages.ts";
import { type ManagementApi, openManagement } from "./amqp/management.ts";
import type { Subscriber } from "./amqp/topology.ts";
import { createInputRestorer } from "./compat/restore-input/input-restorer.ts";
import { createRegistry, type Registry } from "./contracts/registry.ts";
import { Declarations, isConfigurationError } from "./installation/declarations.ts";
import { Pauses } from "./installation/pauses.ts";
import { InstallationRecord } from "./installation/record.ts";
import { NodeReports } from "./installation/reports.ts";
import type { SendWrites } from "./mongo/batching/write-buffer.ts";
import { borrowed, createMongoClient } from "./mongo/client.ts";
import { withCollectionPrefix } from "./mongo/own-collection.ts";
import { refuseSharded } from "./mongo/refuse-sharded.ts";
import { isSharded } from "./mongo/sharding.ts";
import { withTimedReads } from "./mongo/timed-reads.ts";
import type { BackboneOptions, Settings } from "./options.ts";
import { GroupCommit } from "./outbox/batching/group-commit.ts";
import { createWriteOnlyCommits } from "./outbox/batching/write-only-commits.ts";
import { createHintSender } from "./outbox/commit-hints.ts";
import type { BackgroundStore } from "./outbox/store.ts";
import { openStore } from "./outbox/store.ts";
import type { TransactionOptions, WakerOf } from "./outbox/tx.ts";
import { createBrokerMetrics } from "./telemetry/broker-metrics.ts";
import type { Metrics } from "./telemetry/metrics.ts";
import { samplePool } from "./telemetry/pool.ts";
import { inActiveTrace, type Tracer } from "./telemetry/span.ts";
import { Activity } from "./util/process/activity.ts";
import { BackgroundSlots } from "./util/process/background-slots.ts";
import { type Clock, systemClock } from "./util/time/clock.ts";

/** What an application adds to `broker.backbone`, filled by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface BackboneExtras {}

export interface Backbone extends BackboneExtras {
  readonly settings: Settings;
  readonly registry: Registry;
  readonly client: MongoClient;
  /** For publishing and for queries. */
  readonly connection: EventConnection;
  /**
   * For consumers. While a broker is in alarm, it stops reading from connections that have published. Their acks would
   * never arrive, and the queues could not drain.
   */
  readonly consuming: EventConnection;
  readonly heldMessages: HeldMessages;
  /** @throws SetupError without the option `managementUrl` */
  management(): ManagementApi;
  readonly clock: Clock;
  readonly metrics: Metrics;
  /** Shared by all background work of the node. */
  readonly slots: BackgroundSlots;
  readonly activity: Activity;
  /** Set before the first service starts if tracing is enabled. */
  tracer?: Tracer;
  readonly declarations: Declarations;
  readonly record: InstallationRecord;
  readonly reports: NodeReports;
  readonly pauses: Pauses;
  /** Run when MongoDB answers, before the node writes anything. An error ends the start. */
  readonly startChecks: (() => Promise<void>)[];
  /** Those of the contracts, and those of this node. */
  services(): readonly Subscriber[];
  /** The service's database, which only it may read. All reads have a deadline. */
  database(service: string): Db;
  /** @param collections default: all of its database @throws SetupError */
  refuseSharded(service: string, collections?: readonly string[]): Promise<void>;
  /** Options for a transaction of the service, with the current time and its cause. */
  transactionOptions(service: string, cause: EventMeta): TransactionOptions;
  /** Registers the service's job runner, which is woken when jobs are due. */
  addWaker(service: string, wakerOf: WakerOf): void;
  /**
   * The service's store. Events written through it carry `cause` and the active trace.
   * @param ctx the call that uses it. Default: the one that is running when a transaction begins
   */
  store<O extends string>(
    service: O,
    cause: EventMeta,
    ctx?: Context | null,
  ): BackgroundStore<O>;
}

declare module "moleculer" {
  interface ServiceBroker {
    backbone: Backbone;
  }
}

export function createBackbone(
  options: BackboneOptions,
  settings: Settings,
  broker: ServiceBroker,
): Omit<Backbone, keyof BackboneExtras> {
  const { clock = systemClock, mongoClient, mongoUrl = "" } = options;
  const registry = createRegistry(
    options.contracts,
    options.tenantField,
    options.omitServices,
  );
  const client = withCollectionPrefix(
    mongoClient ? borrowed(mongoClient) : createMongoClient(mongoUrl, broker.nodeID),
    settings.collectionPrefix,
  );
  const metrics = options.metrics ?? createBrokerMetrics(broker, options.metricPrefix);
  samplePool(metrics, client);
  const amqp = { url: options.amqpUrl || "", logger: broker.getLogger("EVENTS") };
  const record = new InstallationRecord(
    client.db(settings.databaseOf("relay")),
    settings,
    clock,
  );
  const declarations = new Declarations(
    registry.contracts,
    settings,
    record,
    amqp.logger,
  );
  const connection = new EventConnection({
    ...amqp,
    name: `events ${broker.nodeID}`,
    setup: (model) => declarations.assert(model),
    isFinal: (error) =>
      isConfigurationError(error) || /ACCESS.REFUSED/.test(error.message),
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
      databases.get(service) ?? withTimedReads(client.db(settings.databaseOf(service)));
    databases.set(service, known);
    return known;
  };
  const writeOnlyCommits = new Map<string, SendWrites>();
  const getWriteOnlyCommits = (service: string): SendWrites => {
    const known = writeOnlyCommits.get(service) ?? createWriteOnlyCommits(client);
    writeOnlyCommits.set(service, known);
    return known;
  };
  const inputRestorer = createInputRestorer(settings);
  const sendHint = createHintSender(broker);
  const wakers = new Map<string, WakerOf[]>();
  const transactionOptions = (service: string, cause: EventMeta): TransactionOptions => ({
    client,
    db: database(service),
    service,
    registry,
    now: clock(),
    cause,
    writeOnlyCommits: getWriteOnlyCommits(service),
    isPlain: settings.plain,
    isStrict: settings.strict,
    inputRestorer,
    onCommitted: (row) => {
      const db = database(service);
      activity.committed(db.databaseName, row);
      if (!row.target) activity.traffic.add(service, "published", 1, row.eventType);
      if (isSharded(client)) void sendHint(db, row._id);
    },
    wakerOf: (lane, kind) => {
      const runners = wakers.get(service) ?? [];
      const wakes = runners.flatMap((wakerOf) => wakerOf(lane, kind) ?? []);
      if (runners.length > 0 && wakes.length === 0)
        throw new Error(`${service}: no pool has the lane ${lane}.`);
      return (dueAt, isDue) => {
        for (const wake of wakes) wake(dueAt, isDue);
      };
    },
  });
  const urls = { managementUrl: options.managementUrl ?? "", amqpUrl: amqp.url };
  return {
    settings,
    declarations,
    record,
    reports: new NodeReports(
      client,
      client.db(settings.databaseOf("relay")),
      () => ({
        _id: broker.instanceID,
        node: broker.nodeID,
        lacksRabbitmq:
          settings.hasAmqp &&
          [connection, consuming].some((one) => !one.connected || one.stalled),
      }),
      activity,
      settings.relay.leaseMs,
    ),
    pauses: new Pauses(client.db(settings.databaseOf("relay")), activity),
    startChecks: [],
    services: () => declarations.services,
    registry,
    client,
    connection,
    consuming,
    heldMessages: createHeldMessageCounter({ ...urls, logger: amqp.logger }),
    management: () => openManagement(urls),
    clock,
    metrics,
    slots,
    activity,
    database,
    refuseSharded: (service, names) => refuseSharded(client, database(service), names),
    transactionOptions,
    addWaker: (service, wakerOf) =>
      void wakers.set(service, [...(wakers.get(service) ?? []), wakerOf]),
    store: <O extends string>(service: O, cause: EventMeta, ctx?: Context | null) =>
      openStore<O>(
        database(service),
        () => transactionOptions(service, inActiveTrace(cause)),
        groups,
        ctx,
      ),
  };
}
