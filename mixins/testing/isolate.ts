/** Tests a service by itself, with MongoDB but without RabbitMQ: deliver events to it, and see what it publishes. */
import {
  type BrokerOptions,
  type CallingOptions,
  type Service,
  ServiceBroker,
  type ServiceSchema,
} from "moleculer";
import type { Db } from "mongodb";
import { decode, type Envelope, type IncomingEvent } from "../amqp/envelope.ts";
import { backbone } from "../backbone.middleware.ts";
import { handleEvents } from "../consumer/handle-events.ts";
import { acceptsEvent, findHandler, matches } from "../consumer/handler.ts";
import type { Untyped } from "../contracts/contract.ts";
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import { isAlreadyDone } from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { BackboneOptions } from "../options.ts";
import { OUTBOX, type OutboxRow } from "../outbox/row.ts";
import { toolsOf } from "../service/backbone-of-service.ts";
import { handlersOf } from "../service/consumes.ts";
import type { BackboneSchema } from "../service/schema-types.ts";
import { newId } from "../util/values/ids.ts";
import { jobsSettled, type SettleOptions } from "./settled.ts";

export interface IsolateOptions
  extends Omit<BackboneOptions, "amqpUrl" | "database" | "relay"> {
  /** What the service needs of its broker, such as a validator or middlewares. */
  broker?: BrokerOptions | undefined;
}

type Sent = Partial<Pick<Envelope, "eventId" | "version">>;
type Result = "handled" | "ignored" | "duplicate";

export interface Isolated {
  /** Create stand-ins for the services that it calls here. */
  readonly broker: ServiceBroker;
  /** The service's database, which is new and empty. */
  readonly db: Db;
  call<R = Untyped>(
    action: string,
    params?: object,
    options?: CallingOptions,
  ): Promise<R>;
  /**
   * Runs the handler once, in a transaction with the inbox. Repeat an `eventId` to deliver a duplicate.
   * @throws what the handler throws, or if the queue would not get the event or would refuse it
   */
  deliver(eventType: string, payload: object, options?: Sent): Promise<Result>;
  /** All events that it has committed, oldest first. */
  published(): Promise<Envelope<Untyped>[]>;
  /** Waits until none of its jobs runs or is due. @throws NotSettledError at the deadline */
  settled(options?: SettleOptions): Promise<void>;
  /** Stops the broker and drops the databases. */
  stop(): Promise<void>;
}

export const isolate = (
  schema: BackboneSchema | ServiceSchema,
  options: IsolateOptions,
): Promise<Isolated> => isolateIn(`test_${newId().slice(-8)}`, schema, options);

/** @param prefix of the databases, which must be empty */
export async function isolateIn(
  prefix: string,
  schema: BackboneSchema | ServiceSchema,
  { broker: brokerOptions, ...options }: IsolateOptions,
): Promise<Isolated> {
  const middleware = backbone({
    ...options,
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
    deliver: async (eventType, payload, sent = {}) =>
      deliver(instance, eventOf(instance, eventType, payload, sent)),
    async published() {
      const rows = await ownCollection<OutboxRow>(db, OUTBOX)
        .find()
        .sort({ arrived: 1, _id: 1 })
        .toArray();
      return rows.map(({ body }) => JSON.parse(body) as Envelope<Untyped>);
    },
    settled: (settleOptions) => jobsSettled(broker, settleOptions),
    async stop() {
      for (const name of ["relay", ...services().map((one) => one.service)])
        await database(name).dropDatabase();
      await broker.stop();
    },
  };
}

/** The event as it would come out of the service's queue. */
function eventOf(
  instance: Service,
  eventType: string,
  payload: object,
  sent: Sent,
): IncomingEvent {
  const { services, registry, clock } = instance.broker.backbone;
  const service = normalizeServiceName(instance);
  const patterns = services().find((one) => one.service === service)?.consumes ?? [];
  if (!patterns.some((pattern) => matches(pattern, eventType)))
    throw new Error(
      `${service} does not consume ${eventType}, but ${patterns.join(", ") || "nothing"}.`,
    );
  const { eventId = newId(), version = registry.event(eventType)?.def.current ?? "v1" } =
    sent;
  const envelope = { eventId, version, eventType, timestamp: clock(), payload };
  const decoded = decode(Buffer.from(JSON.stringify(envelope)), {}, registry);
  if (decoded.ok) return decoded.event;
  throw new Error(`${decoded.refusal.code}: ${decoded.refusal.message}`);
}

async function deliver(instance: Service, event: IncomingEvent): Promise<Result> {
  const { backbone } = instance.broker;
  const service = normalizeServiceName(instance);
  const db = backbone.database(service);
  const found = findHandler(handlersOf(instance), event.eventType);
  const handler = found && acceptsEvent(found, event) ? found : undefined;
  const context = { service, backbone, db, tools: toolsOf(instance) };
  try {
    await handleEvents(context, [{ event, handler, state: { episode: 1 } }], () => 1);
  } catch (error) {
    if (isAlreadyDone(error, db)) return "duplicate";
    throw error;
  }
  return handler ? "handled" : "ignored";
}
