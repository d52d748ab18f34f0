/**
 * Converts outbox rows to AMQP messages, and reads the metadata of received ones. Both directions are in one file so
 * that they stay consistent.
 */
import type { ConsumeMessage, MessageProperties, Options } from "amqplib";
import { canonicalIds } from "../values/ids.ts";
import type { EventMeta } from "./envelope.ts";
import { EVENTS_EXCHANGE, HEADER } from "./names.ts";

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

function headersOf(meta: EventMeta): Record<string, string | number> {
  const headers: Record<string, string | number> = {};
  if (meta.causationId) headers[HEADER.causationId] = meta.causationId;
  if (meta.actorId) headers[HEADER.actorId] = meta.actorId;
  if (meta.aggregateId) headers[HEADER.aggregateId] = meta.aggregateId;
  if (meta.aggregateVersion !== undefined)
    headers[HEADER.aggregateVersion] = meta.aggregateVersion;
  if (meta.traceparent) headers[HEADER.traceparent] = meta.traceparent;
  return headers;
}

/** Ids are converted to their canonical form. */
const text = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? canonicalIds(value) : undefined;

/** Other publishers send numeric ids as they are. */
const numberAsText = (value: unknown): unknown =>
  typeof value === "number" ? String(value) : value;

/** Never throws. Missing or invalid values are omitted. */
export function metaOf(message: Pick<ConsumeMessage, "properties">): EventMeta {
  const {
    headers = {},
    correlationId,
    appId,
  } = message.properties as MessageProperties & { headers?: Record<string, unknown> };
  const version = headers[HEADER.aggregateVersion];
  const meta: Record<keyof EventMeta, string | number | undefined> = {
    correlationId: text(correlationId),
    producer: text(appId),
    causationId: text(headers[HEADER.causationId]),
    actorId: text(numberAsText(headers[HEADER.actorId])),
    aggregateId: text(numberAsText(headers[HEADER.aggregateId])),
    traceparent: text(headers[HEADER.traceparent]),
    aggregateVersion: typeof version === "number" ? version : undefined,
  };
  return Object.fromEntries(
    Object.entries(meta).filter(([, value]) => value !== undefined),
  ) as EventMeta;
}
