/**
 * Starts services for a test, with MongoDB but without RabbitMQ. One service gets only the events that the test
 * delivers. A list of services also get each other's events, through queues in memory.
 */
import {
  type BrokerOptions,
  type CallingOptions,
  type Service,
  ServiceBroker,
  type ServiceSchema,
} from "moleculer";
import { backbone } from "../../backbone.middleware.ts";
import type { Envelope } from "../../base/amqp/envelope.ts";
import type { Untyped } from "../../base/contracts/contract.ts";
import { normalizeServiceName } from "../../base/contracts/schema/checked-action.ts";
import { SetupError } from "../../base/util/errors/setup-error.ts";
import { systemClock } from "../../base/util/time/clock.ts";
import { newId } from "../../base/util/values/ids.ts";
import type { BackboneOptions } from "../../options.ts";
import type { BackboneSchema } from "../../service/schema-types.ts";
import { stopBrokerWork } from "../../service/stop-work.ts";
import { buildEvent, type DeliverOptions } from "./deliver.ts";
import {
  type IsolatedService,
  type OpenDeadLetter,
  openService,
  readDeadLetters,
  readPublished,
} from "./isolated-service.ts";
import { MemoryQueues } from "./memory-queues.ts";
import type { SettleOptions } from "./settled.ts";
import { Timeline } from "./timeline.ts";

type Schema = BackboneSchema | ServiceSchema;

export interface IsolateOptions
  extends Omit<BackboneOptions, "amqpUrl" | "database" | "relay"> {
  /** Whether every transaction's function runs twice, to reveal code that is not safe to retry. Default: true. */
  strict?: boolean | undefined;
  /** Options for the Moleculer broker that runs the services, such as a validator or middlewares. */
  broker?: BrokerOptions | undefined;
  /** How many events may cause one another while no time passes, before the chain counts as endless. Default: 100. */
  maxChainLength?: number | undefined;
}

interface IsolatedBroker {
  /** The services' broker. If they call other services, create fake versions of those on this broker. */
  readonly broker: ServiceBroker;
  call<R = Untyped>(
    action: string,
    params?: object,
    options?: CallingOptions,
  ): Promise<R>;
  /**
   * Does all work that is due, and then moves the clock by `ms`. Retries, delayed events, jobs and schedules run on the
   * way, each at its own time.
   * @throws NotSettledError if the work of one moment takes longer than the deadline
   */
  advance(ms: number, options?: SettleOptions): Promise<void>;
  /**
   * Waits until no job is running or due, and each event is handled or a dead letter. It moves the clock as far as the
   * events' retries need.
   * @throws NotSettledError if that takes longer than the deadline, on that clock or in real time
   */
  settled(options?: SettleOptions): Promise<void>;
  /** Stops the broker and drops the databases. */
  stop(): Promise<void>;
}

export interface Isolated extends IsolatedBroker, IsolatedService {}

export interface IsolatedProcess extends IsolatedBroker {
  /** @throws SetupError if no service has this name */
  service(name: string): IsolatedService & { deadLetters(): Promise<OpenDeadLetter[]> };
  /**
   * Delivers an event from outside to each service that consumes it, and does all work that is then due. An event that
   * fails is retried, and an invalid one becomes a dead letter.
   * @throws if no service consumes this event type
   */
  deliver(eventType: string, payload: object, options?: DeliverOptions): Promise<void>;
  /** Returns the events that all services have published, oldest first. */
  published(): Promise<Envelope<Untyped>[]>;
  /** Returns the open dead letters of all services. */
  deadLetters(): Promise<OpenDeadLetter[]>;
}

/**
 * Starts services that get each other's events, on their own broker and with new, empty databases. Their clock stands
 * still until the test moves it. They need MongoDB, but not RabbitMQ.
 */
export function isolate(
  schemas: readonly Schema[],
  options: IsolateOptions,
): Promise<IsolatedProcess>;
/** Starts a service on its own broker, with a new, empty database. It needs MongoDB, but not RabbitMQ. */
export function isolate(schema: Schema, options: IsolateOptions): Promise<Isolated>;
export function isolate(
  schemas: Schema | readonly Schema[],
  options: IsolateOptions,
): Promise<Isolated | IsolatedProcess> {
  const prefix = `test_${newId().slice(-8)}`;
  return Array.isArray(schemas)
    ? isolateProcess(prefix, schemas, options)
    : isolateService(prefix, schemas as Schema, options);
}

async function isolateService(
  prefix: string,
  schema: Schema,
  options: IsolateOptions,
): Promise<Isolated> {
  const node = createNode(prefix, new Timeline(options.clock ?? systemClock), options);
  const instance = node.broker.createService(schema as ServiceSchema);
  await node.broker.start();
  return { ...node, ...openService(instance) };
}

/** Starts services like `isolate`, but with a given prefix for the names of their databases, which must be empty. */
export async function isolateProcess(
  prefix: string,
  schemas: readonly Schema[],
  options: IsolateOptions,
): Promise<IsolatedProcess> {
  // The clock stands still, so that a slow machine gets the same results as a fast one.
  const startedAt = new Date();
  const timeline = new Timeline(options.clock ?? (() => startedAt), () =>
    queues.chains.clear(),
  );
  const node = createNode(prefix, timeline, options);
  const { broker } = node;
  const queues = new MemoryQueues(broker.backbone, options.maxChainLength);
  for (const schema of schemas) broker.createService(schema as ServiceSchema);
  await broker.start();
  const listServices = (): Service[] =>
    broker.services.filter(({ name }) => name !== "$node");
  const listNames = (): string[] => [
    ...new Set(listServices().map(normalizeServiceName)),
  ];
  return {
    ...node,
    service(name) {
      const instance = listServices().find(
        (service) => normalizeServiceName(service) === name,
      );
      if (!instance)
        throw new SetupError(
          `No service is called ${name}`,
          `name one of ${listNames().join(", ")}`,
        );
      return {
        ...openService(instance),
        deadLetters: () => readDeadLetters(broker.backbone, [name]),
      };
    },
    async deliver(...event) {
      queues.add(buildEvent(broker.backbone, listNames(), ...event));
      await node.advance(0);
    },
    published: () => readPublished(broker.backbone, listNames()),
    deadLetters: () => readDeadLetters(broker.backbone, listNames()),
  };
}

function createNode(
  prefix: string,
  timeline: Timeline,
  { broker: brokerOptions, strict = true, maxChainLength: _, ...options }: IsolateOptions,
): IsolatedBroker {
  const middleware = backbone({
    ...options,
    strict,
    clock: timeline.clock,
    amqpUrl: false,
    managementUrl: undefined,
    database: (service) => `${prefix}_${service}`,
  });
  const broker = new ServiceBroker({
    logger: false,
    skipProcessEventRegistration: true,
    registry: { stopDelay: 0 },
    ...brokerOptions,
    middlewares: [middleware, ...(brokerOptions?.middlewares ?? [])],
  });
  return {
    broker,
    call: (action, params = {}, callOptions) => broker.call(action, params, callOptions),
    advance: (ms, settleOptions) => timeline.advance(broker, ms, settleOptions),
    settled: (settleOptions) => timeline.settle(broker, settleOptions),
    async stop() {
      // The work ends first, because a running job or handler would create its database again.
      await stopBrokerWork(broker);
      const { database, services } = broker.backbone;
      const names = ["relay", ...services().map(({ service }) => service)];
      await Promise.all(names.map((name) => database(name).dropDatabase()));
      await broker.stop();
    },
  };
}
