/**
 * The event envelope and its decoder. The body is `{ eventId, version, eventType, timestamp, payload }` and nothing
 * else. Decoding never throws: it returns an event, or a refusal with a code, which makes the message a dead letter
 * immediately.
 */
import type { EventName, PayloadOf, Version } from "../contracts/contract.ts";
import type { Registry } from "../contracts/registry.ts";
import { canonicalIds, isId } from "../util/values/ids.ts";
import { textOf, timeOf } from "./body-text.ts";

/** Maximum payload in the outbox, in bytes of UTF-8 JSON. */
export const MAX_PAYLOAD_BYTES = 256 * 1024;
/** Larger bodies are not parsed. The envelope adds less than 1 KiB. */
export const MAX_BODY_BYTES = MAX_PAYLOAD_BYTES + 4096;

export interface Envelope<P = unknown> {
  eventId: string;
  version: Version;
  eventType: string;
  /** ISO 8601 UTC: when the event happened. */
  timestamp: string;
  payload: P;
}

/** Metadata in the message's properties and headers. */
export interface EventMeta {
  correlationId?: string;
  causationId?: string;
  actorId?: string;
  aggregateId?: string;
  /** Compare it before overwriting data: after a failure, events can arrive out of order. */
  aggregateVersion?: number;
  traceparent?: string;
  /** The service that published the event. */
  producer?: string;
  /** The publisher's own headers. */
  headers?: Record<string, string | number | boolean>;
  /** The `metaKeys` of the request's `ctx.meta`, as JSON. */
  context?: Record<string, unknown>;
  /** The span of Moleculer's tracer that has caused the event. */
  parentSpan?: { id: string; traceID: string; sampled: boolean };
}

/** What handlers receive: a validated payload in its current version. */
export interface IncomingEvent<K extends EventName = EventName> {
  eventId: string;
  eventType: K;
  /** The version in which it arrived. The payload has already been converted to the current one. */
  version: Version;
  timestamp: Date;
  payload: PayloadOf<K>;
  meta: EventMeta;
}

export type RefusalCode =
  | "NOT_JSON"
  | "NO_ENVELOPE"
  | "UNKNOWN_TYPE"
  | "UNKNOWN_VERSION"
  | "CONTRACT_VIOLATED"
  | "TOO_LARGE";
export interface Refusal {
  code: RefusalCode;
  message: string;
  /** Set if the body contained one. */
  eventId?: string;
  eventType?: string;
}

export type Decoded =
  | { ok: true; event: IncomingEvent }
  | { ok: false; refusal: Refusal };

const refuse = (
  code: RefusalCode,
  message: string,
  known: Partial<Envelope> = {},
): Decoded => ({
  ok: false,
  refusal: {
    code,
    message,
    ...(isId(known.eventId) && { eventId: canonicalIds(known.eventId) }),
    ...(typeof known.eventType === "string" && { eventType: known.eventType }),
  },
});

/** Selects the types without a contract that are accepted as they are, unvalidated. */
export type TakesUnknown = (envelope: Envelope, meta: EventMeta) => boolean;

/** Decodes a message into an event of the current version, or a refusal. Never throws. */
export function decode(
  content: Buffer,
  meta: EventMeta,
  registry: Registry,
  takesUnknown?: TakesUnknown,
): Decoded {
  if (content.length > MAX_BODY_BYTES)
    return refuse(
      "TOO_LARGE",
      `The body has ${content.length} bytes; the limit is ${MAX_BODY_BYTES}.`,
    );
  let body: unknown;
  try {
    body = JSON.parse(textOf(content));
  } catch {
    return refuse("NOT_JSON", "The body is not JSON.");
  }
  if (typeof body !== "object" || body === null || Array.isArray(body))
    return refuse("NO_ENVELOPE", "The body is not an object.");
  const envelope = body as Partial<Envelope>;
  const time = timeOf(envelope.timestamp);
  const missing = envelopeFault(envelope, time);
  if (missing) return refuse("NO_ENVELOPE", missing, envelope);
  const { eventId, eventType, version, payload } = envelope as Envelope;
  const known = registry.event(eventType);
  if (!known && !takesUnknown?.(envelope as Envelope, meta))
    return refuse("UNKNOWN_TYPE", `No contract declares ${eventType}.`, envelope);
  const result = known?.read(version, payload) ?? { ok: true, payload };
  if (!result.ok) return refuse(result.code, result.message, envelope);
  const event = {
    eventId: eventId.toLowerCase(),
    eventType: eventType as EventName,
    version,
    timestamp: time as Date,
    payload: result.payload as never,
    meta,
  };
  return { ok: true, event };
}

function envelopeFault(
  envelope: Partial<Envelope>,
  time: Date | undefined,
): string | undefined {
  if (!isId(envelope.eventId)) return "eventId is not a UUID.";
  if (typeof envelope.eventType !== "string") return "eventType is missing.";
  if (typeof envelope.version !== "string") return "version is missing.";
  if (!time) return "timestamp is not an ISO 8601 time.";
  if (typeof envelope.payload !== "object" || envelope.payload === null)
    return "payload is missing.";
  return undefined;
}
