/**
 * Rejects messages whose routing key differs from the event type in their body. RabbitMQ checks a user's permission for
 * the routing key, but the handler is chosen by the type in the body. Without this check, a user who may publish one
 * event type could forge all others, and could send them to other queues with a `CC` header.
 */
import type { MessageFields } from "amqplib";
import type { Refusal } from "./envelope.ts";

/**
 * Returns the reason to reject a message whose routing key differs from the event type in its body, because such an
 * event may be forged. Retries and replays are not checked. They come through the default exchange, to which RabbitMQ
 * users with restricted permissions can't publish.
 */
export const findMisrouting = (
  { eventId, eventType }: { eventId: string; eventType: string },
  { exchange, routingKey }: Pick<MessageFields, "exchange" | "routingKey">,
): Refusal | undefined =>
  exchange !== "" && routingKey !== eventType
    ? {
        code: "CONTRACT_VIOLATED",
        message: `${eventType} was published with the routing key ${routingKey}, so it may be forged.`,
        eventId,
        eventType,
      }
    : undefined;
