/** Spans for messages, following OpenTelemetry's conventions for RabbitMQ. */
import type { ConsumeMessage } from "amqplib";
import type { EventMeta, IncomingEvent } from "../amqp/envelope.ts";
import type { OutgoingMessage, Sendable } from "../amqp/message.ts";
import { HEADER } from "../amqp/names.ts";
import type { Outcome } from "../amqp/publisher.ts";
import type { Attributes, Span, TopSpanStart, Tracer } from "./span.ts";

/** An event sent later than this after it happened starts its own trace with a link. Milliseconds. */
const LATE_MS = 5 * 60_000;

/** `{exchange}:{routing key}:{queue}` without empty or repeated parts. */
const destinationOf = (...parts: readonly string[]): string =>
  [...new Set(parts)].filter((part) => part !== "").join(":");

interface Operation {
  name: "send" | "process";
  destination: string;
  routingKey: string;
}

function messageSpan(
  { namespace }: Tracer,
  { name, destination, routingKey }: Operation,
  { eventId, eventType, meta }: { eventId: string; eventType: string; meta: EventMeta },
  more: Attributes = {},
): Pick<TopSpanStart, "name" | "attributes"> {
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
      ...more,
    },
  };
}

/**
 * The relay's span for a row, from publishing to the broker's answer. The message carries it as `traceparent`, so all
 * consumers' spans become its children.
 * @returns a function to call with the result
 */
export function traceSend(
  tracer: Tracer,
  row: Pick<Sendable, "eventId" | "eventType" | "timestamp" | "meta">,
  message: OutgoingMessage,
  onSettled: (outcome: Outcome) => void,
): (outcome: Outcome) => void {
  const { exchange, routingKey, options } = message;
  const { traceparent } = row.meta;
  const isLate = Date.now() - row.timestamp.getTime() > LATE_MS;
  const destination = destinationOf(exchange, routingKey);
  const span = tracer.start({
    service: "relay",
    kind: "producer",
    ...messageSpan(tracer, { name: "send", destination, routingKey }, row),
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

interface Received {
  event: Pick<IncomingEvent, "eventId" | "eventType" | "meta">;
  delivery: { message: Pick<ConsumeMessage, "fields"> };
}

/** An attempt of a consumer to handle a message. @param queue where it came from */
export function processSpan(
  tracer: Tracer,
  consumer: string,
  queue: string,
  { event, delivery }: Received,
  attempt: number,
): Span {
  const { exchange, routingKey } = delivery.message.fields;
  const destination = destinationOf(exchange, routingKey, queue);
  const more = { [`${tracer.namespace}.attempt`]: attempt };
  return tracer.start({
    service: consumer,
    kind: "consumer",
    ...messageSpan(tracer, { name: "process", destination, routingKey }, event, more),
    parent: event.meta.traceparent,
  });
}

/** The copy of a failed message, on its way to a retry queue or the dead letters. */
export function copySpan(
  tracer: Tracer,
  consumer: string,
  queue: string,
  event: Received["event"],
): Span {
  return tracer.start({
    service: consumer,
    kind: "producer",
    ...messageSpan(
      tracer,
      { name: "send", destination: queue, routingKey: queue },
      event,
    ),
    parent: event.meta.traceparent,
  });
}
