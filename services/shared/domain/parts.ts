/**
 * The types of the parts that implement a domain, such as its actions and event handlers. They are derived from the
 * domain's contract, so a missing or undeclared part is a compile error.
 */
import type { ServiceBroker } from "moleculer";
import type { Db } from "mongodb";
import type {
  AnyJobKind,
  Backbone,
  DomainHandler,
  Logger,
  PoolOptions,
  Store,
} from "#backbone";
import type { ActionName, Contract, DepsOf, EventName } from "#shared/contract";
import type { ActionImplementation } from "./implement.ts";
import type { BuildingSources } from "./retired-building.ts";

type Bindings<C extends Contract> = C["consumes"][number];
type Pattern = `${string}*${string}` | `${string}#${string}`;
/**
 * The names of the events that match a RabbitMQ binding pattern, such as `ticket.*`. An event's name always has two
 * words, as in `ticket.created`.
 */
type MatchingEvents<P extends string> = P extends "#"
  ? EventName
  : P extends `*.${infer Action}`
    ? Extract<EventName, `${string}.${Action}`>
    : P extends `${infer Subject}.*`
      ? Extract<EventName, `${Subject}.${string}`>
      : never;

/** The event names in the contract's `consumes` that no contract declares. They are usually typing errors. */
type UnknownEvents<C extends Contract> = Exclude<Bindings<C>, EventName | Pattern>;
/**
 * Resolves to the contract's own type if all events that it consumes exist. Otherwise it resolves to a type that causes
 * a compile error with the unknown event's name.
 */
export type CheckedContract<C extends Contract> = [UnknownEvents<C>] extends [never]
  ? C
  : { "no contract knows the event": UnknownEvents<C> };

export type ContractActions<C extends Contract> = {
  readonly [K in Extract<
    keyof C["actions"],
    string
  >]: `${C["service"]}.${K}` extends ActionName
    ? ActionImplementation<`${C["service"]}.${K}`>
    : never;
};

/**
 * The event handlers of a domain. An event that the contract consumes by name must have a handler. For an event that
 * only matches a pattern, such as `ticket.*`, the handler is optional.
 */
export type ContractHandlers<C extends Contract> = {
  readonly [K in Extract<Bindings<C>, EventName>]: DomainHandler<K, C["service"]>;
} & {
  readonly [K in Exclude<
    MatchingEvents<Extract<Bindings<C>, Pattern>>,
    Bindings<C>
  >]?: DomainHandler<K, C["service"]>;
} & {
  readonly [P in Extract<Bindings<C>, Pattern>]?: DomainHandler<
    MatchingEvents<P>,
    C["service"]
  >;
};

/**
 * Converts stored data. It runs more than once, and while nodes serve requests, so it must change only what is still
 * outdated. If it needs another service, it schedules a job through `store`.
 */
export type DomainMigration<S extends string> = (
  db: Db,
  logger: Pick<Logger, "info" | "warn">,
  store: Store<S>,
) => Promise<void>;

/** The parts that a domain may have in addition to its actions and event handlers. */
export interface OptionalParts<S extends string> {
  /**
   * The name of the domain's main collection, which actions can then read through `context.reads` (using moleculer-db).
   */
  reads?: string;
  /** Says where the building of a write is looked up, so that a retired building can reject the write. */
  buildingSources?: BuildingSources;
  /** Creates the domain's indexes. It runs at every start, so it must be idempotent. */
  indexes?: (db: Db, backbone: Backbone) => Promise<void>;
  /**
   * The data migrations, which run after `indexes`. Add new migrations only at the end, because a migration's position
   * in the list is its version.
   */
  migrations?: readonly DomainMigration<S>[];
  /**
   * Does any other preparation before the service starts. It runs on every node, and is retried after a MongoDB
   * failure, so it must be idempotent.
   */
  prepare?: (backbone: Backbone, logger: Logger, deps: DepsOf<S>) => Promise<void>;
  /**
   * Creates the domain's dependencies, such as clients of outside services, once per broker. They are passed to
   * actions, handlers and jobs, and `close` releases them when the service stops.
   */
  deps?: (broker: ServiceBroker) => DepsOf<S>;
  close?: (deps: DepsOf<S>) => void;
  /**
   * The handlers for Moleculer broadcasts, by event name. A broadcast can get lost, so use these only for
   * optimisations.
   */
  broadcasts?: Readonly<Record<string, (deps: DepsOf<S>, params: never) => unknown>>;
  jobs?: readonly AnyJobKind<S>[];
  /** Returns the domain's job pools in addition to the default pool. Each pool has its own limit on running jobs. */
  pools?: (deps: DepsOf<S>) => readonly PoolOptions[];
}

export type Parts<C extends Contract> = OptionalParts<C["service"]> & {
  actions: ContractActions<C>;
} & ([Bindings<C>] extends [never]
    ? { handlers?: never }
    : { handlers: ContractHandlers<C> });
