/**
 * Converts outbox rows to AMQP messages, and reads the metadata of received messages. Both directions are in one file
 * so that they stay consistent.
 */
import type { ConsumeMessage, MessageProperties, Options } from "amqplib";
import { canonicalIds } from "../util/values/ids.ts";
import { MAX_HEADER_BYTES, pickCustomHeaders } from "./custom-headers.ts";
import type { EventMeta } from "./envelope.ts";
import { EVENTS_EXCHANGE, HEADER } from "./names.ts";

/**
 * The fields of an outbox row from which a message is built. The row is a new event, or an operator's replay of a
 * failed event.
 */
export interface SendableRow {
  eventId: string;
  eventType: string;
  timestamp: Date;
  /** The message body as JSON: the payload together with the event's id, type, version and time. */
  body: string;
  meta: EventMeta;
  /**
   * Set if the message must go directly to one queue, as when an operator replays a failed event. Otherwise the message
   * goes to the events exchange, with the event type as its routing key.
   */
  target?: { queue: string; headers: Record<string, string | number> };
}

export interface OutgoingMessage {
  exchange: string;
  routingKey: string;
  content: Buffer;
  options: Options.Publish;
}

export function toAmqpMessage(
  row: SendableRow,
  exchange: string = EVENTS_EXCHANGE,
): OutgoingMessage {
  return {
    exchange: row.target ? "" : exchange,
    routingKey: row.target?.queue ?? row.eventType,
    content: Buffer.from(row.body),
    options: {
      messageId: row.eventId,
      type: row.eventType,
      timestamp: Math.floor(row.timestamp.getTime() / 1000),
      contentType: "application/json",
      deliveryMode: 2,
      mandatory: true,
      ...(row.meta.correlationId && { correlationId: row.meta.correlationId }),
      ...(row.meta.producer && { appId: row.meta.producer }),
      headers: { ...toHeaders(row.meta), ...row.target?.headers },
    },
  };
}

function toHeaders(meta: EventMeta): Record<string, unknown> {
  const headers: Record<string, unknown> = { ...meta.headers };
  if (meta.causationId) headers[HEADER.causationId] = meta.causationId;
  if (meta.actorId) headers[HEADER.actorId] = meta.actorId;
  if (meta.aggregateId) headers[HEADER.aggregateId] = meta.aggregateId;
  if (meta.aggregateVersion !== undefined)
    headers[HEADER.aggregateVersion] = meta.aggregateVersion;
  if (meta.traceparent) headers[HEADER.traceparent] = meta.traceparent;
  if (meta.context) headers[HEADER.context] = JSON.stringify(meta.context);
  if (meta.parentSpan) headers[HEADER.parentSpan] = JSON.stringify(meta.parentSpan);
  return headers;
}

const toNonEmptyString = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? value : undefined;

/** Converts a number to a string, because other applications may send ids as numbers. */
const numberToString = (value: unknown): unknown =>
  typeof value === "number" ? String(value) : value;

function parseObject(json: unknown): Record<string, unknown> | undefined {
  if (typeof json !== "string" || json[0] !== "{" || json.length > MAX_HEADER_BYTES)
    return undefined;
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

function parseSpan(json: unknown): EventMeta["parentSpan"] {
  const { id, traceID, sampled } = parseObject(json) ?? {};
  return typeof id === "string" && typeof traceID === "string"
    ? { id, traceID, sampled: sampled === true }
    : undefined;
}

/**
 * Reads an event's metadata from the properties and headers of its message. Missing or invalid values are omitted, so
 * this never throws.
 * @param lowercaseIds whether UUIDs are converted to lower case, as they are in validated payloads
 */
export function readEventMeta(
  message: Pick<ConsumeMessage, "properties">,
  lowercaseIds = true,
): EventMeta {
  const readString = (value: unknown): string | undefined =>
    lowercaseIds && typeof value === "string"
      ? toNonEmptyString(canonicalIds(value))
      : toNonEmptyString(value);
  const {
    headers = {},
    correlationId,
    appId,
  } = message.properties as MessageProperties & { headers?: Record<string, unknown> };
  const version = headers[HEADER.aggregateVersion];
  const meta: Record<keyof EventMeta, unknown> = {
    correlationId: readString(correlationId),
    producer: readString(appId),
    causationId: readString(headers[HEADER.causationId]),
    actorId: readString(numberToString(headers[HEADER.actorId])),
    aggregateId: readString(numberToString(headers[HEADER.aggregateId])),
    traceparent: readString(headers[HEADER.traceparent]),
    aggregateVersion: typeof version === "number" ? version : undefined,
    headers: pickCustomHeaders(headers),
    context: parseObject(headers[HEADER.context]),
    parentSpan: parseSpan(headers[HEADER.parentSpan]),
  };
  const definedMeta: Record<string, unknown> = {};
  for (const name of Object.keys(meta) as (keyof EventMeta)[])
    if (meta[name] !== undefined) definedMeta[name] = meta[name];
  return definedMeta;
}
