/** The options of `backbone()`. The library never reads the environment. */
import type { Context } from "moleculer";
import type { MongoClient } from "mongodb";
import type { QueueNames } from "./amqp/names.ts";
import type { Contract } from "./contracts/contract.ts";
import type { Metrics } from "./telemetry/metrics.ts";
import type { OpenTelemetryApi } from "./telemetry/propagation.ts";
import type { Clock } from "./util/time/clock.ts";

export interface BackboneOptions {
  /** A replica set, such as `mongodb://localhost/?replicaSet=rs0`. Required unless `mongoClient` is given. */
  mongoUrl?: string | undefined;
  /** Your own client, which the backbone does not close. Its databases get majority reads and writes. */
  mongoClient?: MongoClient | undefined;
  /**
   * `amqp[s]://user:password@host:port/vhost`, with the hosts of a cluster separated by commas. `false`: this node only
   * writes to outboxes, and neither relays nor consumes.
   */
  amqpUrl: string | false | undefined;
  /** RabbitMQ's management API. With it, health counts the replicas of the queues, and the metrics the retries that RabbitMQ holds. */
  managementUrl?: string | undefined;
  /** The topic exchange for all events. Default: `app.events`. */
  exchange?: string | undefined;
  /** Names the database of a service, and of the relay as `relay`. Default: `app_{service}`. */
  database?: ((service: string) => string) | undefined;
  /** Begins the names of the backbone's collections, such as `backbone_` in a database that has an `inbox` of its own. */
  collectionPrefix?: string | undefined;
  /** Begins the names of the queues and of the default exchange, such as `trial.` for a second application on a vhost. */
  queuePrefix?: string | undefined;
  /** Takes the queues of another installation if nobody consumes them. Use it for one start, after the data has moved. */
  takeOverQueues?: boolean | undefined;
  /** Delays after the first retry, which is immediate. Each has its own queue. Default: `[1, 2, 4, 8]`. */
  retryDelaysSeconds?: readonly number[] | undefined;
  /** Unacknowledged messages that a consumer may hold. Default: 128. */
  prefetch?: number | undefined;
  /** Services that handle their events in order: one node at a time consumes. Must be the same on all nodes. */
  ordered?: readonly string[] | undefined;
  /**
   * Runs every action, handler and job in a transaction of its own, and sends every insert at once. Results are the same,
   * only slower; use it to check that. Default: false.
   */
  plain?: boolean | undefined;
  /**
   * For tests: runs the function of every transaction twice and keeps the second run, as a conflict would. That shows
   * effects outside of `tx`. Default: false.
   */
  strict?: boolean | undefined;
  /**
   * Before a function runs again, takes back its changes to `ctx.params`, `meta` and `locals`. New programs should set `false`,
   * which is faster; `strict` then refuses a function that makes such a change. Default: true.
   */
  restoreInput?: boolean | undefined;
  retention?: Partial<Retention> | undefined;
  /** Whether this node runs a relay. One is active among all nodes, the others stand by. Default: true. */
  relay?: boolean | undefined;
  /** For the relay, wherever it runs. */
  relayOptions?: Partial<RelayLimits> | undefined;
  /** Begins the names of the metrics. Default: `backbone`. */
  metricPrefix?: string | undefined;
  /** Replaces Moleculer's registry of metrics. */
  metrics?: Metrics | undefined;
  /**
   * The contracts of all services of the cluster. Only their events can then be published, payloads are validated and
   * upcast, and every node declares all queues.
   */
  contracts?: readonly Contract[] | undefined;
  /** Services in `contracts` that this installation does not have. They get no queues, and health does not expect them. */
  omitServices?: readonly string[] | undefined;
  /**
   * Who acts in a call, for events, the audit of dead letters and idempotency keys. undefined refuses operators' steps.
   * Default: the id of `ctx.meta.user` under one of its usual names, and `system` without a user.
   */
  actorOf?: ((ctx: Context) => string | undefined) | undefined;
  /** The keys of `ctx.meta` that travel with events and jobs, and on into the calls of their handlers. */
  metaKeys?: readonly string[] | undefined;
  /** The module `@opentelemetry/api`. Handlers and jobs then run in the trace that was active in their transaction. */
  openTelemetry?: OpenTelemetryApi | undefined;
  /** The field of a payload that names its tenant. Dead letters show it, and an edit can't change it. */
  tenantField?: string | undefined;
  /** Default: the system's. */
  clock?: Clock | undefined;
}

/** Days to keep what the backbone stores. */
export interface Retention {
  /** Published events, which can be published again until then. Default: 7. */
  outboxDays: number;
  /** Ids of handled events. A later duplicate takes effect again. Default: 30. */
  inboxDays: number;
  /** Closed dead letters and failed jobs. Open ones always stay. Default: 0, for ever. */
  deadLetterDays: number;
}

export interface RelayLimits {
  /** Another relay takes over this long after the active one has died. Default: 5,000. */
  leaseMs: number;
  /** Messages that may be unconfirmed, and so the most that a crash sends twice. Default: 1,000. */
  window: number;
  /** Interval of the sweep, which publishes what the change stream has missed. Default: 30,000. */
  sweepMs: number;
  /** An event that no queue is bound for stays in the outbox until one is, or counts as published. Default: `keep`. */
  unrouted: "keep" | "drop";
}

/** The options with their defaults. */
export interface Settings {
  readonly exchange: string;
  readonly queues: QueueNames;
  readonly collectionPrefix: string;
  readonly takeOverQueues: boolean;
  readonly retryDelaysSeconds: readonly number[];
  readonly prefetch: number;
  readonly ordered: readonly string[];
  readonly plain?: boolean;
  readonly strict?: boolean;
  readonly restoreInput?: boolean;
  readonly retention: Readonly<Retention>;
  readonly relay: Readonly<RelayLimits>;
  readonly metaKeys: readonly string[];
  readonly openTelemetry: OpenTelemetryApi | undefined;
  readonly hasAmqp: boolean;
  readonly hasManagement?: boolean;
  readonly databaseOf: (service: string) => string;
  readonly actorOf: (ctx: Context) => string | undefined;
}
