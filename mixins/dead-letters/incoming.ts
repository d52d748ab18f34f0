/**
 * Extracts the event, the cause of the failure and other details from a message of a dead-letter queue. Nothing here
 * throws, however malformed the message is.
 */
import { createHash } from "node:crypto";
import type { ConsumeMessage } from "amqplib";
import { decodeBodyText } from "../base/amqp/body-text.ts";
import { decode } from "../base/amqp/envelope.ts";
import { DELIVERY_LIMIT, HEADER, mainQueueName } from "../base/amqp/names.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { getField } from "../base/util/values/get-field.ts";
import { canonicalIds, isId } from "../base/util/values/ids.ts";
import { buildDeadLetterId, parseConsumer } from "./dead-letter.ts";
import { type SafeHeaders, toSafeJson } from "./json-safe.ts";
import { readTenant, type Tenant } from "./tenant.ts";

/** A body that is larger than this is not parsed. */
const MAX_PARSED_BYTES = 4 * 1024 * 1024;
const MAX_TEXT_LENGTH = 500;

export interface IncomingDeadLetter {
  /** The `_id` of the dead letter in the archive. */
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

/**
 * The fields of an event's envelope that could be read from a body. A field is absent if it is missing or has the wrong
 * type.
 */
export interface PartialEnvelope {
  eventId?: string;
  eventType?: string;
  version?: string;
  timestamp?: string;
  payload?: unknown;
}

export function parseEnvelopeFields(content: Buffer): PartialEnvelope {
  if (content.length > MAX_PARSED_BYTES) return {};
  try {
    const body: unknown = JSON.parse(decodeBodyText(content));
    if (typeof body !== "object" || body === null || Array.isArray(body)) return {};
    const { eventId, eventType, version, timestamp, payload } = body as PartialEnvelope;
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

/**
 * Converts a message from the dead-letter queue into the data that the archive stores.
 * @param queue the name of the consumer's main queue, in which the message has failed
 */
export function parseIncoming(
  message: ConsumeMessage,
  consumer: string,
  registry: Registry,
  now: Date,
  queue = mainQueueName(consumer),
): IncomingDeadLetter {
  const { content } = message;
  const properties = toSafeJson(message.properties) as Record<string, unknown> & {
    headers?: SafeHeaders;
  };
  const headers = properties.headers ?? {};
  const envelope = parseEnvelopeFields(content);
  const cause = determineCause(message, headers, queue, registry);
  return {
    id: chooseId(headers[HEADER.deadLetter], consumer, envelope.eventId, content),
    consumer,
    eventId: envelope.eventId ?? null,
    eventType:
      envelope.eventType?.slice(0, MAX_TEXT_LENGTH) ??
      toText(properties.type) ??
      "unknown",
    tenant: readTenant(envelope.payload, registry),
    ...cause,
    episode: toCount(headers[HEADER.episode]) ?? 1,
    firstFailedAt: toDate(headers[HEADER.firstFailedAt]) ?? now,
    content,
    properties,
  };
}

/**
 * Returns the id of the message's dead letter. A replayed message has this id in a header, so a new failure reopens the
 * same dead letter even if the replay used a new event id.
 */
function chooseId(
  idHeader: unknown,
  consumer: string,
  eventId: string | undefined,
  content: Buffer,
): string {
  if (typeof idHeader === "string" && parseConsumer(idHeader) === consumer)
    return idHeader;
  return buildDeadLetterId(
    consumer,
    eventId ?? `sha256-${createHash("sha256").update(content).digest("hex")}`,
  );
}

type Cause = Pick<IncomingDeadLetter, "code" | "message" | "place" | "attempts">;

/**
 * Explanations for the reasons that RabbitMQ gives in the header `x-death`. Our main queues have only a delivery limit,
 * so the other reasons come from a RabbitMQ policy, the sender or another consumer.
 */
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

/**
 * Returns RabbitMQ's reason if RabbitMQ itself has dead-lettered the message from the given queue. The header `x-death`
 * also has entries for the retry queues that the message has passed, and those are ignored.
 */
function findBrokerCause(headers: SafeHeaders, queue: string): Cause | undefined {
  const deathEntries = headers["x-death"];
  const deathEntry = Array.isArray(deathEntries)
    ? deathEntries.find((entry) => getField(entry, "queue") === queue)
    : undefined;
  const code = toText(getField(deathEntry, "reason"));
  if (!code) return undefined;
  return {
    code,
    message: BROKER_REASONS.get(code) ?? `RabbitMQ has dead-lettered it (${code}).`,
    // For a message that has reached the delivery limit, report that limit as the number of attempts. RabbitMQ's
    // delivery count would be too high, because it also includes the deliveries from the dead-letter queue.
    attempts:
      code === "delivery_limit"
        ? DELIVERY_LIMIT
        : (toCount(headers[HEADER.attempt]) ?? 0),
  };
}

/**
 * Returns headers with RabbitMQ's reason for dead-lettering a message, to add to a copy of that message. They are
 * needed because a copy loses the header `x-death`. A message that has reached the delivery limit is always copied,
 * because RabbitMQ 4 keeps its high delivery count in the dead-letter queue, and only a copy resets it.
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

/**
 * Returns why the message has failed. It uses the first source that has an answer: RabbitMQ's reason, the error headers
 * that the consumer has set, or a validation of the body. Otherwise the cause is `unknown`.
 */
function determineCause(
  message: ConsumeMessage,
  headers: SafeHeaders,
  queue: string,
  registry: Registry,
): Cause {
  const brokerCause = findBrokerCause(headers, queue);
  if (brokerCause) return brokerCause;
  const attempts = toCount(headers[HEADER.attempt]) ?? 1;
  const code = toText(headers[HEADER.errorCode]);
  if (code)
    return {
      code,
      message: toText(headers[HEADER.errorMessage]) ?? "",
      place: toText(headers[HEADER.errorPlace]),
      attempts,
    };
  const decoded = decode(message.content, {}, registry);
  if (!decoded.ok)
    return {
      code: decoded.refusal.code,
      message: decoded.refusal.message.slice(0, MAX_TEXT_LENGTH),
      attempts,
    };
  return {
    code: "unknown",
    message: "The message was dead-lettered without a reason.",
    attempts,
  };
}

const toText = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? value.slice(0, MAX_TEXT_LENGTH) : undefined;
const toCount = (value: unknown): number | undefined =>
  typeof value === "number" && Number.isSafeInteger(value) && value >= 0
    ? value
    : undefined;

function toDate(value: unknown): Date | undefined {
  const date = typeof value === "string" ? new Date(value) : undefined;
  return date && !Number.isNaN(date.getTime()) ? date : undefined;
}
