/** Reads the state of a delivery from its headers, and builds its retry and dead-letter copies. */
import type { ConsumeMessage } from "amqplib";
import type { OutgoingMessage } from "./message.ts";
import { HEADER } from "./names.ts";

export interface DeliveryState {
  /** Earlier attempts in this retry cycle. */
  attempts: number;
  episode: number;
  /** Deliveries without a result, because the process died or the channel was lost. */
  deliveryCount: number;
  firstFailedAt: string | undefined;
  /** How long it has waited for something that was unavailable. */
  waitedMs: number;
  /** That of the last failed attempt. */
  errorCode: unknown;
}

const count = (value: unknown, fallback: number): number =>
  typeof value === "number" && Number.isInteger(value) && value >= 0 ? value : fallback;

export function stateOf(message: ConsumeMessage): DeliveryState {
  const headers: Record<string, unknown> = message.properties.headers ?? {};
  const firstFailedAt = headers[HEADER.firstFailedAt];
  return {
    attempts: count(headers[HEADER.attempt], 0),
    episode: count(headers[HEADER.episode], 1),
    deliveryCount: deliveryCountOf(message),
    firstFailedAt:
      typeof firstFailedAt === "string" && isPlain(firstFailedAt)
        ? firstFailedAt
        : undefined,
    waitedMs: count(headers[HEADER.waitedMs], 0),
    errorCode: headers[HEADER.errorCode],
  };
}

/** Since RabbitMQ 4.3, a delivery without a result only increases the acquired count, unless it was rejected. */
export const deliveryCountOf = ({
  properties: { headers = {} },
}: Pick<ConsumeMessage, "properties">): number =>
  Math.max(
    count(headers[HEADER.deliveryCount], 0),
    count(headers[HEADER.acquiredCount], 0),
  );

export interface Failure {
  consumer: string;
  attempt: number;
  firstFailedAt: string;
  code: string;
  message: string;
  place?: string;
}

const MAX_ERROR_TEXT = 500;
/**
 * Headers of the broker, which copies must not contain. RabbitMQ extends `x-death` when a message leaves a retry queue: one that
 * a foreign sender has malformed ends that queue's process again and again, until the whole broker stands still.
 */
const BROKER_HEADERS: readonly string[] = [
  "x-death",
  HEADER.deliveryCount,
  HEADER.acquiredCount,
  "CC",
  "BCC",
];

/** Headers that describe the failure of a message. */
export const failureHeaders = (failure: Failure): Record<string, unknown> => ({
  [HEADER.consumer]: failure.consumer,
  [HEADER.attempt]: failure.attempt,
  [HEADER.firstFailedAt]: failure.firstFailedAt,
  [HEADER.errorCode]: failure.code.slice(0, MAX_ERROR_TEXT),
  [HEADER.errorMessage]: failure.message.slice(0, MAX_ERROR_TEXT),
  // Also if it is empty, because the copy has that of the attempt before.
  [HEADER.errorPlace]: failure.place ?? "",
});

/**
 * A copy of the original, sent to one queue through the default exchange. It has no `user_id`, which the broker accepts
 * from that login only, and no `expiration`, which would cut its delay short or take it out of the dead letters.
 */
export function copyTo(
  queue: string,
  message: Pick<ConsumeMessage, "content" | "properties">,
  added: Readonly<Record<string, unknown>> = {},
): OutgoingMessage {
  const { headers = {}, userId, expiration: _, ...properties } = message.properties;
  const sender = userId === undefined ? {} : { [HEADER.senderLogin]: userId };
  const kept = Object.fromEntries(
    Object.entries(headers).filter(([name]) => !BROKER_HEADERS.includes(name)),
  );
  const options = Object.fromEntries(
    Object.entries(properties).filter(([, value]) => value !== undefined),
  );
  return {
    exchange: "",
    routingKey: queue,
    content: message.content,
    options: {
      ...options,
      deliveryMode: 2,
      mandatory: true,
      headers: { ...kept, ...sender, ...added },
    },
  };
}

/** AMQP's limit for a property. */
const SHORT_BYTES = 255;
const isPlain = (value: unknown): boolean =>
  Number.isSafeInteger(value) ||
  (typeof value === "string" && Buffer.byteLength(value) <= SHORT_BYTES);

const plainOf = (from: object, names: readonly string[]): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(from).filter(([name, one]) => names.includes(name) && isPlain(one)),
  );

/** For a message whose copy can't be sent: only the properties and headers that we read, if they are simple values. */
export function plainCopyTo(
  queue: string,
  { content, properties }: Pick<ConsumeMessage, "content" | "properties">,
  reason: string,
  added: Readonly<Record<string, unknown>> = {},
): OutgoingMessage {
  const read = ["messageId", "type", "correlationId", "appId", "contentType", "userId"];
  const plain = {
    ...plainOf(properties, read),
    headers: plainOf(properties.headers ?? {}, Object.values(HEADER)),
  };
  return copyTo(
    queue,
    { content, properties: plain as ConsumeMessage["properties"] },
    { ...added, [HEADER.headersDropped]: reason.slice(0, MAX_ERROR_TEXT) },
  );
}
