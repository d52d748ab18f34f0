/** Creates the tracing spans for sending and processing messages, following OpenTelemetry's conventions for RabbitMQ. */
import type { ConsumeMessage } from "amqplib";
import type { EventMeta, IncomingEvent } from "../amqp/envelope.ts";
import type { OutgoingMessage, SendableRow } from "../amqp/message.ts";
import { HEADER } from "../amqp/names.ts";
import type { Outcome } from "../amqp/publisher.ts";
import type { Attributes, ServiceSpanStart, Span, Tracer } from "./span.ts";

/**
 * An event that is published more than this long after it happened starts a new trace, which links to the original
 * trace.
 */
const NEW_TRACE_AFTER_MS = 5 * 60_000;

/** Formats a span's destination as `{exchange}:{routing key}:{queue}`, without empty or repeated parts. */
const formatDestination = (...parts: readonly string[]): string =>
  [...new Set(parts)].filter((part) => part !== "").join(":");

interface Operation {
  name: "send" | "process";
  destination: string;
  routingKey: string;
}

function describeMessageSpan(
  { namespace }: Tracer,
  { name, destination, routingKey }: Operation,
  { eventId, eventType, meta }: { eventId: string; eventType: string; meta: EventMeta },
  extraAttributes: Attributes = {},
): Pick<ServiceSpanStart, "name" | "attributes"> {
  return {
    name: `${name} ${destination}`,
    attributes: {
      "messaging.system": "rabbitmq",
      "messaging.operation.name": name,
      "messaging.operation.type": name,
      "messaging.destination.name": destination,
      "messaging.rabbitmq.destination.routing_key": routingKey,
      "messaging.message.id": eventId,
      "messaging.message.conversation_id": meta.correlationId,
      [`${namespace}.event.type`]: eventType,
      ...extraAttributes,
    },
  };
}

/**
 * Starts the span for publishing an outbox row, which lasts until RabbitMQ responds. The span is written into the
 * message's `traceparent` header, so the consumers' spans become its children.
 * @returns a callback that ends the span, and then calls `onSettled`
 */
export function traceSend(
  tracer: Tracer,
  row: Pick<SendableRow, "eventId" | "eventType" | "timestamp" | "meta">,
  message: OutgoingMessage,
  onSettled: (outcome: Outcome) => void,
): (outcome: Outcome) => void {
  const { exchange, routingKey, options } = message;
  const { traceparent } = row.meta;
  const isLate = Date.now() - row.timestamp.getTime() > NEW_TRACE_AFTER_MS;
  const destination = formatDestination(exchange, routingKey);
  const span = tracer.start({
    service: "relay",
    kind: "producer",
    ...describeMessageSpan(tracer, { name: "send", destination, routingKey }, row),
    parent: isLate ? undefined : traceparent,
    links: isLate && traceparent ? [traceparent] : [],
  });
  options.headers = { ...options.headers, [HEADER.traceparent]: span.traceparent };
  return (outcome) => {
    if (outcome.kind !== "routed") span.failed({ code: outcome.kind.toUpperCase() });
    span.end();
    onSettled(outcome);
  };
}

interface ReceivedMessage {
  event: Pick<IncomingEvent, "eventId" | "eventType" | "meta">;
  delivery: { message: Pick<ConsumeMessage, "fields"> };
}

/**
 * Starts the span for one attempt of a consumer to handle a message.
 * @param queue the queue from which the message was delivered
 */
export function startProcessSpan(
  tracer: Tracer,
  consumer: string,
  queue: string,
  { event, delivery }: ReceivedMessage,
  attempt: number,
): Span {
  const { exchange, routingKey } = delivery.message.fields;
  const destination = formatDestination(exchange, routingKey, queue);
  const extraAttributes = { [`${tracer.namespace}.attempt`]: attempt };
  return tracer.start({
    service: consumer,
    kind: "consumer",
    ...describeMessageSpan(
      tracer,
      { name: "process", destination, routingKey },
      event,
      extraAttributes,
    ),
    parent: event.meta.traceparent,
  });
}

/** Starts the span for sending the copy of a failed message to a retry queue or the dead letter queue. */
export function startCopySpan(
  tracer: Tracer,
  consumer: string,
  queue: string,
  event: ReceivedMessage["event"],
): Span {
  return tracer.start({
    service: consumer,
    kind: "producer",
    ...describeMessageSpan(
      tracer,
      { name: "send", destination: queue, routingKey: queue },
      event,
    ),
    parent: event.meta.traceparent,
  });
}
