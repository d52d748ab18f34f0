/**
 * Converts outbox rows to AMQP messages, and reads the metadata of received ones. Both directions are in one file so
 * that they stay consistent.
 */
import type { ConsumeMessage, MessageProperties, Options } from "amqplib";
import { canonicalIds } from "../util/values/ids.ts";
import type { EventMeta } from "./envelope.ts";
import { EVENTS_EXCHANGE, HEADER } from "./names.ts";
import { MAX_HEADER_BYTES, pickOwnHeaders } from "./own-headers.ts";

/** What the relay sends: an event or a replay. */
export interface Sendable {
  eventId: string;
  eventType: string;
  timestamp: Date;
  /** JSON of the envelope. */
  body: string;
  meta: EventMeta;
  /**
   * Set for replays: this queue, through the default exchange. Absent: `app.events` with the event type as routing key.
   */
  target?: { queue: string; headers: Record<string, string | number> };
}

export interface OutgoingMessage {
  exchange: string;
  routingKey: string;
  content: Buffer;
  options: Options.Publish;
}

export function messageOf(
  row: Sendable,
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
      headers: { ...headersOf(row.meta), ...row.target?.headers },
    },
  };
}

function headersOf(meta: EventMeta): Record<string, unknown> {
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

const verbatim = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? value : undefined;

/** Other publishers send numeric ids as they are. */
const numberAsText = (value: unknown): unknown =>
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
 * Never throws. Missing or invalid values are omitted.
 * @param lowersIds UUIDs get their canonical form, as they do in the payloads of contracts
 */
export function metaOf(
  message: Pick<ConsumeMessage, "properties">,
  lowersIds = true,
): EventMeta {
  const text = (value: unknown): string | undefined =>
    lowersIds && typeof value === "string"
      ? verbatim(canonicalIds(value))
      : verbatim(value);
  const {
    headers = {},
    correlationId,
    appId,
  } = message.properties as MessageProperties & { headers?: Record<string, unknown> };
  const version = headers[HEADER.aggregateVersion];
  const meta: Record<keyof EventMeta, unknown> = {
    correlationId: text(correlationId),
    producer: text(appId),
    causationId: text(headers[HEADER.causationId]),
    actorId: text(numberAsText(headers[HEADER.actorId])),
    aggregateId: text(numberAsText(headers[HEADER.aggregateId])),
    traceparent: text(headers[HEADER.traceparent]),
    aggregateVersion: typeof version === "number" ? version : undefined,
    headers: pickOwnHeaders(headers),
    context: parseObject(headers[HEADER.context]),
    parentSpan: parseSpan(headers[HEADER.parentSpan]),
  };
  const present: Record<string, unknown> = {};
  for (const name of Object.keys(meta) as (keyof EventMeta)[])
    if (meta[name] !== undefined) present[name] = meta[name];
  return present;
}
