/**
 * Reads the retry state of a message from its headers, and builds the copies that are sent to retry queues and dead
 * letter queues.
 */
import type { ConsumeMessage } from "amqplib";
import type { OutgoingMessage } from "./message.ts";
import { HEADER } from "./names.ts";

export interface DeliveryState {
  /** The number of failed attempts since the event first arrived, or since an operator last replayed it. */
  attempts: number;
  /**
   * The number of the retry cycle. It starts at 1, and increases each time an operator replays the event's dead letter.
   */
  episode: number;
  /**
   * The number of earlier deliveries that were not acknowledged, for example because the process crashed or the channel
   * closed.
   */
  deliveryCount: number;
  firstFailedAt: string | undefined;
  /**
   * How long the event has been postponed in total, because a service or server that its handler needs was unavailable.
   */
  waitedMs: number;
  /** The error code of the last failed attempt. */
  errorCode: unknown;
}

const toCount = (value: unknown, fallback: number): number =>
  typeof value === "number" && Number.isInteger(value) && value >= 0 ? value : fallback;

export function readDeliveryState(message: ConsumeMessage): DeliveryState {
  const headers: Record<string, unknown> = message.properties.headers ?? {};
  const firstFailedAt = headers[HEADER.firstFailedAt];
  return {
    attempts: toCount(headers[HEADER.attempt], 0),
    episode: toCount(headers[HEADER.episode], 1),
    deliveryCount: readDeliveryCount(message),
    firstFailedAt:
      typeof firstFailedAt === "string" && isSimpleValue(firstFailedAt)
        ? firstFailedAt
        : undefined,
    waitedMs: toCount(headers[HEADER.waitedMs], 0),
    errorCode: headers[HEADER.errorCode],
  };
}

/**
 * Returns how often RabbitMQ has delivered the message before. It takes the higher of two headers, because since
 * RabbitMQ 4.3, `x-delivery-count` counts only some redeliveries, such as after a reject, while `x-acquired-count`
 * counts all.
 */
export const readDeliveryCount = ({
  properties: { headers = {} },
}: Pick<ConsumeMessage, "properties">): number =>
  Math.max(
    toCount(headers[HEADER.deliveryCount], 0),
    toCount(headers[HEADER.acquiredCount], 0),
  );

export interface Failure {
  consumer: string;
  attempt: number;
  firstFailedAt: string;
  code: string;
  message: string;
  /** The file, line and column of the application's code that threw the error. */
  place?: string;
}

const MAX_ERROR_LENGTH = 500;
/**
 * RabbitMQ's own headers, which are removed from copies. In particular, RabbitMQ extends `x-death` when a message
 * leaves a retry queue. If another application has sent a malformed `x-death`, that crashes the queue's process
 * repeatedly, until the whole broker hangs.
 */
const BROKER_HEADERS: readonly string[] = [
  "x-death",
  HEADER.deliveryCount,
  HEADER.acquiredCount,
  "CC",
  "BCC",
];

/** Returns the headers that describe a failed attempt, for the copy in a retry queue or dead letter queue. */
export const failureHeaders = (failure: Failure): Record<string, unknown> => ({
  [HEADER.consumer]: failure.consumer,
  [HEADER.attempt]: failure.attempt,
  [HEADER.firstFailedAt]: failure.firstFailedAt,
  [HEADER.errorCode]: failure.code.slice(0, MAX_ERROR_LENGTH),
  [HEADER.errorMessage]: failure.message.slice(0, MAX_ERROR_LENGTH),
  // This header names the source location of the error. It is set even if it is empty, so that the copy does not keep
  // the previous attempt's value.
  [HEADER.errorPlace]: failure.place ?? "",
});

/**
 * Builds a copy of a message that goes to one queue through the default exchange. The copy omits `user_id`, which
 * RabbitMQ accepts only from that user. It also omits `expiration`, which could shorten a retry delay or remove a dead
 * letter.
 */
export function buildCopy(
  queue: string,
  message: Pick<ConsumeMessage, "content" | "properties">,
  extraHeaders: Readonly<Record<string, unknown>> = {},
): OutgoingMessage {
  const { headers = {}, userId, expiration: _, ...properties } = message.properties;
  const senderHeader = userId === undefined ? {} : { [HEADER.senderLogin]: userId };
  const keptHeaders = Object.fromEntries(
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
      headers: { ...keptHeaders, ...senderHeader, ...extraHeaders },
    },
  };
}

/** The maximum length of a string in an AMQP message property. */
const MAX_PROPERTY_BYTES = 255;
const isSimpleValue = (value: unknown): boolean =>
  Number.isSafeInteger(value) ||
  (typeof value === "string" && Buffer.byteLength(value) <= MAX_PROPERTY_BYTES);

const pickSimpleValues = (
  source: object,
  names: readonly string[],
): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(source).filter(
      ([name, value]) => names.includes(name) && isSimpleValue(value),
    ),
  );

/**
 * Builds a copy with only the properties and headers that this library reads, and only short strings and integers. It
 * is the fallback for a message whose full copy can't be sent.
 */
export function buildMinimalCopy(
  queue: string,
  { content, properties }: Pick<ConsumeMessage, "content" | "properties">,
  reason: string,
  extraHeaders: Readonly<Record<string, unknown>> = {},
): OutgoingMessage {
  const keptProperties = [
    "messageId",
    "type",
    "correlationId",
    "appId",
    "contentType",
    "userId",
  ];
  const minimalProperties = {
    ...pickSimpleValues(properties, keptProperties),
    headers: pickSimpleValues(properties.headers ?? {}, Object.values(HEADER)),
  };
  return buildCopy(
    queue,
    { content, properties: minimalProperties as ConsumeMessage["properties"] },
    { ...extraHeaders, [HEADER.headersDropped]: reason.slice(0, MAX_ERROR_LENGTH) },
  );
}
