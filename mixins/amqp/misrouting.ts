/**
 * RabbitMQ checks a login's permission for the routing key, but handlers are chosen by the type in the body. If the two
 * could differ, whoever may publish one event could forge all, also into other queues with a `CC` header.
 */
import type { MessageFields } from "amqplib";
import type { Refusal } from "./envelope.ts";

/** Retries and replays come through the default exchange, which such logins can't use. */
export const misroutingOf = (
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
