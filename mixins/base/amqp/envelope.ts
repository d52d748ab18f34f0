/**
 * Defines and decodes the body of an event's message, the envelope: `{ eventId, version, eventType, timestamp, payload
 * }`. Decoding never throws. For an invalid message it returns a refusal with an error code, and the message becomes a
 * dead letter without a retry.
 */
import type { EventName, PayloadOf, Version } from "../contracts/contract.ts";
import type { Registry } from "../contracts/registry.ts";
import { canonicalIds, isId } from "../util/values/ids.ts";
import { decodeBodyText, parseTimestamp } from "./body-text.ts";

/** The maximum size of an event's payload, in bytes of UTF-8 JSON. */
export const MAX_PAYLOAD_BYTES = 256 * 1024;
/**
 * The maximum size of a message body that is parsed. It leaves space for the fields around the payload, which need less
 * than 1 KiB.
 */
export const MAX_BODY_BYTES = MAX_PAYLOAD_BYTES + 4096;

export interface Envelope<P = unknown> {
  eventId: string;
  version: Version;
  eventType: string;
  /** When the event happened, as an ISO 8601 time in UTC. */
  timestamp: string;
  payload: P;
}

/** An event's metadata, which travels in the properties and headers of its message. */
export interface EventMeta {
  correlationId?: string;
  causationId?: string;
  actorId?: string;
  aggregateId?: string;
  /**
   * The version of the changed entity (the aggregate). Compare it before you overwrite data, because a retried event
   * can arrive after a newer event.
   */
  aggregateVersion?: number;
  traceparent?: string;
  /** The service that published the event. */
  producer?: string;
  /** The custom headers that the publisher has added, and those of its `ctx.headers` that `headerKeys` lists. */
  headers?: Record<string, string | number | boolean>;
  /**
   * The values from the original request's `ctx.meta` whose keys are listed in the option `metaKeys`. They are sent as
   * JSON.
   */
  context?: Record<string, unknown>;
  /** The span that was active in Moleculer's tracer when the event was published. */
  parentSpan?: { id: string; traceID: string; sampled: boolean };
}

/**
 * The event that a handler receives. If a contract declares the event, its payload is validated and converted to the
 * current version.
 */
export interface IncomingEvent<K extends EventName = EventName> {
  eventId: string;
  eventType: K;
  /**
   * The schema version in which the event was published. The payload has already been converted to the current version.
   */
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
  /** The event's id, if the invalid message contained one. */
  eventId?: string;
  eventType?: string;
}

export type DecodeResult =
  { ok: true; event: IncomingEvent } | { ok: false; refusal: Refusal };

const buildRefusal = (
  code: RefusalCode,
  message: string,
  envelope: Partial<Envelope> = {},
): DecodeResult => ({
  ok: false,
  refusal: {
    code,
    message,
    ...(isId(envelope.eventId) && { eventId: canonicalIds(envelope.eventId) }),
    ...(typeof envelope.eventType === "string" && { eventType: envelope.eventType }),
  },
});

/** Returns true if an event whose type is declared in no contract should be accepted anyway, without validation. */
export type UnknownTypeFilter = (envelope: Envelope, meta: EventMeta) => boolean;

/**
 * Parses and validates a message, and converts its payload to the current version. For an invalid message, it returns
 * the reason instead of throwing.
 */
export function decode(
  content: Buffer,
  meta: EventMeta,
  registry: Registry,
  acceptsUnknownType?: UnknownTypeFilter,
): DecodeResult {
  if (content.length > MAX_BODY_BYTES)
    return buildRefusal(
      "TOO_LARGE",
      `The body has ${content.length} bytes; the limit is ${MAX_BODY_BYTES}.`,
    );
  let body: unknown;
  try {
    body = JSON.parse(decodeBodyText(content));
  } catch {
    return buildRefusal("NOT_JSON", "The body is not JSON.");
  }
  if (typeof body !== "object" || body === null || Array.isArray(body))
    return buildRefusal("NO_ENVELOPE", "The body is not an object.");
  const envelope = body as Partial<Envelope>;
  const time = parseTimestamp(envelope.timestamp);
  const problem = findEnvelopeProblem(envelope, time);
  if (problem) return buildRefusal("NO_ENVELOPE", problem, envelope);
  const { eventId, eventType, version, payload } = envelope as Envelope;
  const knownEvent = registry.event(eventType);
  if (!knownEvent && !acceptsUnknownType?.(envelope as Envelope, meta))
    return buildRefusal("UNKNOWN_TYPE", `No contract declares ${eventType}.`, envelope);
  const result = knownEvent?.read(version, payload) ?? { ok: true, payload };
  if (!result.ok) return buildRefusal(result.code, result.message, envelope);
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

function findEnvelopeProblem(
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
