/**
 * Starts one service for a test, with MongoDB but without RabbitMQ. The test can deliver events to the service, and
 * inspect the events that it publishes.
 */
import {
  type BrokerOptions,
  type CallingOptions,
  type Service,
  ServiceBroker,
  type ServiceSchema,
} from "moleculer";
import type { Db } from "mongodb";
import { backbone } from "../../backbone.middleware.ts";
import { decode, type Envelope, type IncomingEvent } from "../../base/amqp/envelope.ts";
import type { Untyped } from "../../base/contracts/contract.ts";
import { normalizeServiceName } from "../../base/contracts/schema/checked-action.ts";
import { libraryCollection } from "../../base/mongo/library-collection.ts";
import { newId } from "../../base/util/values/ids.ts";
import { handleEvents } from "../../consumer/handle-events.ts";
import { acceptsEvent, findHandler, matches } from "../../consumer/handler.ts";
import { isInboxDuplicate } from "../../idempotency/inbox.ts";
import type { BackboneOptions } from "../../options.ts";
import { OUTBOX, type OutboxRow } from "../../outbox/row.ts";
import { createTools } from "../../service/backbone-of-service.ts";
import { buildHandlers } from "../../service/consumes.ts";
import type { BackboneSchema } from "../../service/schema-types.ts";
import { type SettleOptions, waitForJobs } from "./settled.ts";

export interface IsolateOptions
  extends Omit<BackboneOptions, "amqpUrl" | "database" | "relay"> {
  /** Whether every transaction's function runs twice, to reveal code that is not safe to retry. Default: true. */
  strict?: boolean | undefined;
  /** Options for the Moleculer broker that runs the service, such as a validator or middlewares. */
  broker?: BrokerOptions | undefined;
}

type DeliverOptions = Partial<Pick<Envelope, "eventId" | "version">>;
type DeliveryResult = "handled" | "ignored" | "duplicate";

export interface Isolated {
  /** The service's broker. If the service calls other services, create fake versions of them on this broker. */
  readonly broker: ServiceBroker;
  /** The service's database, which is new and empty. */
  readonly db: Db;
  call<R = Untyped>(
    action: string,
    params?: object,
    options?: CallingOptions,
  ): Promise<R>;
  /**
   * Runs the service's handler for an event once, without retries. To test a duplicate, deliver the same `eventId`
   * twice.
   * @throws the handler's error, or an error if the service does not consume this event type or the event is invalid
   */
  deliver(
    eventType: string,
    payload: object,
    options?: DeliverOptions,
  ): Promise<DeliveryResult>;
  /** Returns the events in the service's outbox, oldest first. A delayed event appears only once it is due. */
  published(): Promise<Envelope<Untyped>[]>;
  /**
   * Waits until the service has no job that is running or due.
   * @throws NotSettledError if that takes longer than the deadline
   */
  settled(options?: SettleOptions): Promise<void>;
  /** Stops the broker and drops the databases. */
  stop(): Promise<void>;
}

/** Starts a service on its own broker, with a new, empty database. It needs MongoDB, but not RabbitMQ. */
export const isolate = (
  schema: BackboneSchema | ServiceSchema,
  options: IsolateOptions,
): Promise<Isolated> => isolateWithPrefix(`test_${newId().slice(-8)}`, schema, options);

/**
 * Starts a service like `isolate`, but with a given prefix for the names of its databases. These databases must be
 * empty.
 */
export async function isolateWithPrefix(
  prefix: string,
  schema: BackboneSchema | ServiceSchema,
  { broker: brokerOptions, strict = true, ...options }: IsolateOptions,
): Promise<Isolated> {
  const middleware = backbone({
    ...options,
    strict,
    amqpUrl: false,
    database: (service) => `${prefix}_${service}`,
  });
  const broker = new ServiceBroker({
    logger: false,
    skipProcessEventRegistration: true,
    registry: { stopDelay: 0 },
    ...brokerOptions,
    middlewares: [middleware, ...(brokerOptions?.middlewares ?? [])],
  });
  const instance = broker.createService(schema as ServiceSchema);
  await broker.start();
  const service = normalizeServiceName(instance);
  const { database, services } = broker.backbone;
  const db = database(service);
  return {
    broker,
    db,
    call: (action, params = {}, callOptions) => broker.call(action, params, callOptions),
    deliver: async (eventType, payload, deliverOptions = {}) =>
      deliver(instance, buildIncomingEvent(instance, eventType, payload, deliverOptions)),
    async published() {
      const rows = await libraryCollection<OutboxRow>(db, OUTBOX)
        .find()
        .sort({ arrived: 1, _id: 1 })
        .toArray();
      return rows.map(({ body }) => JSON.parse(body) as Envelope<Untyped>);
    },
    settled: (settleOptions) => waitForJobs(broker, settleOptions),
    async stop() {
      for (const name of ["relay", ...services().map((subscriber) => subscriber.service)])
        await database(name).dropDatabase();
      await broker.stop();
    },
  };
}

/** Builds the event as the handler would get it from the service's queue, including JSON conversion and validation. */
function buildIncomingEvent(
  instance: Service,
  eventType: string,
  payload: object,
  deliverOptions: DeliverOptions,
): IncomingEvent {
  const { services, registry, clock } = instance.broker.backbone;
  const service = normalizeServiceName(instance);
  const patterns =
    services().find((subscriber) => subscriber.service === service)?.consumes ?? [];
  if (!patterns.some((pattern) => matches(pattern, eventType)))
    throw new Error(
      `${service} does not consume ${eventType}, but ${patterns.join(", ") || "nothing"}.`,
    );
  const { eventId = newId(), version = registry.event(eventType)?.def.current ?? "v1" } =
    deliverOptions;
  const envelope = { eventId, version, eventType, timestamp: clock(), payload };
  const decoded = decode(Buffer.from(JSON.stringify(envelope)), {}, registry);
  if (decoded.ok) return decoded.event;
  throw new Error(`${decoded.refusal.code}: ${decoded.refusal.message}`);
}

async function deliver(instance: Service, event: IncomingEvent): Promise<DeliveryResult> {
  const { backbone } = instance.broker;
  const service = normalizeServiceName(instance);
  const db = backbone.database(service);
  const matchingHandler = findHandler(buildHandlers(instance), event.eventType);
  const handler =
    matchingHandler && acceptsEvent(matchingHandler, event) ? matchingHandler : undefined;
  const context = { service, backbone, db, tools: createTools(instance) };
  try {
    await handleEvents(context, [{ event, handler, state: { episode: 1 } }], () => 1);
  } catch (error) {
    if (isInboxDuplicate(error, db)) return "duplicate";
    throw error;
  }
  return handler ? "handled" : "ignored";
}
