/** Builds the events that a test delivers, and runs a handler directly, without a queue. */
import type { Service } from "moleculer";
import type { Backbone } from "../../backbone.ts";
import { decode, type EventMeta } from "../../base/amqp/envelope.ts";
import {
  readEventMeta,
  type SendableRow,
  toAmqpMessage,
} from "../../base/amqp/message.ts";
import { normalizeServiceName } from "../../base/contracts/schema/checked-action.ts";
import { rejectUnknownOptions } from "../../base/util/errors/unknown-options.ts";
import { newId } from "../../base/util/values/ids.ts";
import { handleEvents } from "../../consumer/handle-events.ts";
import { acceptsEvent, findHandler, matchesAny } from "../../consumer/handler.ts";
import { isInboxDuplicate } from "../../idempotency/inbox.ts";
import {
  checkPublishOptions,
  type PublishOptions,
} from "../../outbox/publish-options.ts";
import { createTools } from "../../service/backbone-of-service.ts";
import { buildHandlers } from "../../service/consumes.ts";
import { toMessage } from "./memory-queues.ts";

export interface DeliverOptions extends Omit<PublishOptions, "optional" | "dueAt"> {
  /** Default: a new id. To test a duplicate, deliver the same id twice. */
  eventId?: string;
  /** What the handler finds in `event.meta`, such as `actorId` or `correlationId`. */
  meta?: EventMeta;
}

export type DeliveryResult = "handled" | "ignored" | "duplicate";

const OPTION_NAMES: readonly (keyof DeliverOptions)[] = [
  "eventId",
  "version",
  "timestamp",
  "aggregateId",
  "aggregateVersion",
  "headers",
  "meta",
];
const META_NAMES = Object.keys({
  correlationId: true,
  causationId: true,
  actorId: true,
  aggregateId: true,
  aggregateVersion: true,
  traceparent: true,
  producer: true,
  headers: true,
  context: true,
  parentSpan: true,
} satisfies Record<keyof EventMeta, true>);

/**
 * Builds an event as another application would publish it. The payload is not validated, so that a test can deliver an
 * invalid one.
 * @param recipients the names of the services of which at least one must consume the event
 * @throws if none does, or if an option is unknown or invalid
 */
export function buildEvent(
  { registry, clock, services }: Backbone,
  recipients: readonly string[],
  eventType: string,
  payload: object,
  options: DeliverOptions = {},
): SendableRow {
  const patterns = services().flatMap(({ service, consumes }) =>
    recipients.includes(service) ? consumes : [],
  );
  if (!matchesAny(patterns, eventType))
    throw new Error(
      `${recipients.join(", ")} ${recipients.length > 1 ? "do" : "does"} not consume ${eventType}, but ${[...new Set(patterns)].join(", ") || "nothing"}.`,
    );
  rejectUnknownOptions(`deliver("${eventType}")`, options, OPTION_NAMES);
  const {
    eventId = newId(),
    version = registry.event(eventType)?.def.current ?? "v1",
    timestamp = clock(),
    meta = {},
    ...publishOptions
  } = options;
  rejectUnknownOptions(`The meta of deliver("${eventType}")`, meta, META_NAMES);
  const { aggregateId, aggregateVersion, headers, ...cause } = meta;
  const checkedOptions = {
    aggregateId,
    aggregateVersion,
    headers,
    timestamp,
    ...publishOptions,
  };
  return {
    eventId,
    eventType,
    timestamp,
    body: JSON.stringify({ eventId, version, eventType, timestamp, payload }),
    meta: checkPublishOptions(eventType, checkedOptions as PublishOptions, cause),
  };
}

/**
 * Runs the service's handler once. The handler gets the event as it would from its queue, converted and validated.
 * @throws the handler's error, or an error if the event is invalid
 */
export async function runHandler(
  instance: Service,
  row: SendableRow,
): Promise<DeliveryResult> {
  const { backbone } = instance.broker;
  const { registry } = backbone;
  const message = toMessage(toAmqpMessage(row));
  const meta = readEventMeta(message, registry.contracts.length > 0);
  const decoded = decode(message.content, meta, registry);
  if (!decoded.ok) throw new Error(`${decoded.refusal.code}: ${decoded.refusal.message}`);
  const { event } = decoded;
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
