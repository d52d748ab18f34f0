/** Extracts everything known about a message from a dead-letter queue. Never throws, whatever it contains. */
import { createHash } from "node:crypto";
import type { ConsumeMessage } from "amqplib";
import { decodeBodyText } from "../amqp/body-text.ts";
import { decode } from "../amqp/envelope.ts";
import { DELIVERY_LIMIT, HEADER, mainQueueName } from "../amqp/names.ts";
import type { Registry } from "../contracts/registry.ts";
import { canonicalIds, isId } from "../util/values/ids.ts";
import { partOf } from "../util/values/part-of.ts";
import { consumerOf, deadLetterId } from "./dead-letter.ts";
import { jsonSafe, type SafeHeaders } from "./json-safe.ts";
import { type Tenant, tenantOf } from "./tenant.ts";

/** Larger bodies are not parsed, in bytes. */
const MAX_PARSED_BYTES = 4 * 1024 * 1024;
const MAX_TEXT = 500;

export interface Incoming {
  /** Id of the document in the archive. */
  id: string;
  consumer: string;
  eventId: string | null;
  eventType: string;
  tenant: Tenant;
  code: string;
  message: string;
  place?: string | undefined;
  attempts: number;
  episode: number;
  firstFailedAt: Date;
  content: Buffer;
  properties: Record<string, unknown>;
}

/** Fields of the envelope that could be read and have the right type. */
export interface Readable {
  eventId?: string;
  eventType?: string;
  version?: string;
  timestamp?: string;
  payload?: unknown;
}

export function readable(content: Buffer): Readable {
  if (content.length > MAX_PARSED_BYTES) return {};
  try {
    const body: unknown = JSON.parse(decodeBodyText(content));
    if (typeof body !== "object" || body === null || Array.isArray(body)) return {};
    const { eventId, eventType, version, timestamp, payload } = body as Readable;
    return {
      ...(isId(eventId) && { eventId: canonicalIds(eventId) }),
      ...(typeof eventType === "string" && { eventType }),
      ...(typeof version === "string" && { version }),
      ...(typeof timestamp === "string" && { timestamp }),
      ...(payload !== undefined && { payload }),
    };
  } catch {
    return {};
  }
}

/** @param queue the consumer's main queue */
export function incomingOf(
  message: ConsumeMessage,
  consumer: string,
  registry: Registry,
  now: Date,
  queue = mainQueueName(consumer),
): Incoming {
  const { content } = message;
  const properties = jsonSafe(message.properties) as Record<string, unknown> & {
    headers?: SafeHeaders;
  };
  const headers = properties.headers ?? {};
  const known = readable(content);
  const cause = causeOf(message, headers, queue, registry);
  return {
    id: idOf(headers[HEADER.deadLetter], consumer, known.eventId, content),
    consumer,
    eventId: known.eventId ?? null,
    eventType: known.eventType?.slice(0, MAX_TEXT) ?? text(properties.type) ?? "unknown",
    tenant: tenantOf(known.payload, registry),
    ...cause,
    episode: count(headers[HEADER.episode]) ?? 1,
    firstFailedAt: dateOf(headers[HEADER.firstFailedAt]) ?? now,
    content,
    properties,
  };
}

/** A replay contains the id of its dead letter, so that a failure returns to it even if the event id has changed. */
function idOf(
  named: unknown,
  consumer: string,
  eventId: string | undefined,
  content: Buffer,
): string {
  if (typeof named === "string" && consumerOf(named) === consumer) return named;
  return deadLetterId(
    consumer,
    eventId ?? `sha256-${createHash("sha256").update(content).digest("hex")}`,
  );
}

type Cause = Pick<Incoming, "code" | "message" | "place" | "attempts">;

/** By the reason in `x-death`. Our own queues limit only the deliveries, so the others come from a policy or a sender. */
const BROKER_REASONS = new Map([
  [
    "delivery_limit",
    `Delivered ${DELIVERY_LIMIT} times without a result: the process died or lost its channel each time.`,
  ],
  [
    "maxlen",
    "RabbitMQ has dropped it from the full queue, whose length a policy limits. Raise or remove that limit, and replay it.",
  ],
  [
    "expired",
    "It has waited in the queue for longer than a policy's message-ttl or its own expiration allows. Replay it if it is still wanted.",
  ],
  ["rejected", "Another consumer of the queue has rejected it."],
]);

/** If RabbitMQ has dead-lettered it from this queue. It also notes every wait in a retry queue. */
function findBrokerCause(headers: SafeHeaders, queue: string): Cause | undefined {
  const deaths = headers["x-death"];
  const death = Array.isArray(deaths)
    ? deaths.find((one) => partOf(one, "queue") === queue)
    : undefined;
  const code = text(partOf(death, "reason"));
  if (!code) return undefined;
  return {
    code,
    message: BROKER_REASONS.get(code) ?? `RabbitMQ has dead-lettered it (${code}).`,
    // The header with the deliveries also counts those from the dead-letter queue.
    attempts:
      code === "delivery_limit" ? DELIVERY_LIMIT : (count(headers[HEADER.attempt]) ?? 0),
  };
}

/**
 * A copy loses `x-death`, so it needs the broker's cause in our own headers. RabbitMQ 4 keeps the delivery count when it
 * dead-letters a message, so the archiver copies every such letter.
 */
export function brokerCauseHeaders(
  { properties }: ConsumeMessage,
  queue: string,
): Record<string, unknown> {
  const cause = findBrokerCause(properties.headers ?? {}, queue);
  if (!cause) return {};
  return {
    [HEADER.errorCode]: cause.code,
    [HEADER.errorMessage]: cause.message,
    [HEADER.attempt]: cause.attempts,
  };
}

/** In this order: the broker's reason, the consumer's headers, the content, unknown. */
function causeOf(
  message: ConsumeMessage,
  headers: SafeHeaders,
  queue: string,
  registry: Registry,
): Cause {
  const brokers = findBrokerCause(headers, queue);
  if (brokers) return brokers;
  const attempts = count(headers[HEADER.attempt]) ?? 1;
  const code = text(headers[HEADER.errorCode]);
  if (code)
    return {
      code,
      message: text(headers[HEADER.errorMessage]) ?? "",
      place: text(headers[HEADER.errorPlace]),
      attempts,
    };
  const decoded = decode(message.content, {}, registry);
  if (!decoded.ok)
    return {
      code: decoded.refusal.code,
      message: decoded.refusal.message.slice(0, MAX_TEXT),
      attempts,
    };
  return {
    code: "unknown",
    message: "The message was dead-lettered without a reason.",
    attempts,
  };
}

const text = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? value.slice(0, MAX_TEXT) : undefined;
const count = (value: unknown): number | undefined =>
  typeof value === "number" && Number.isSafeInteger(value) && value >= 0
    ? value
    : undefined;

function dateOf(value: unknown): Date | undefined {
  const date = typeof value === "string" ? new Date(value) : undefined;
  return date && !Number.isNaN(date.getTime()) ? date : undefined;
}
