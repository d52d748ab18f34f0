/**
 * Passes a request's context on to the event handlers and jobs that it causes: its request id, its trace, and selected
 * keys of its `ctx.meta` and `ctx.headers`.
 */

import { pickCustomHeaders } from "../amqp/custom-headers.ts";
import type { EventMeta } from "../amqp/envelope.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { getField } from "../util/values/get-field.ts";
import { rejectLossyValues } from "../util/values/lossy-values.ts";

/**
 * The part of `@opentelemetry/api` that the library uses. The application passes in its own instance, because that
 * instance is connected to its SDK.
 */
export interface OpenTelemetryApi {
  ROOT_CONTEXT: object;
  context: { active(): object; with(context: object, work: () => unknown): unknown };
  propagation: {
    inject(context: object, carrier: object): void;
    extract(context: object, carrier: object): object;
  };
}

export function readTraceparent(api: OpenTelemetryApi | undefined): string | undefined {
  const carrier: { traceparent?: string } = {};
  api?.propagation.inject(api.context.active(), carrier);
  return carrier.traceparent;
}

export function continueTrace<R>(
  api: OpenTelemetryApi | undefined,
  { traceparent }: EventMeta,
  work: () => R,
): R {
  if (!api) return work();
  return api.context.with(
    api.propagation.extract(api.ROOT_CONTEXT, { traceparent }),
    work,
  ) as R;
}

/**
 * Returns a JSON copy of `meta` with only the given keys, or undefined if none of them is set. Consumers also filter a
 * received event's context with this function, because another publisher could have put any key into the message's
 * header.
 */
export function pickContext(
  meta: object | undefined,
  keys: readonly string[],
): EventMeta["context"] {
  if (!meta || keys.length === 0) return undefined;
  const pickedMeta = Object.fromEntries(keys.map((key) => [key, getField(meta, key)]));
  rejectLossyValues(pickedMeta, "JSON", "ctx.meta, whose metaKeys travel as JSON,");
  const json = JSON.stringify(pickedMeta);
  return json === "{}" ? undefined : JSON.parse(json);
}

/**
 * Returns the headers with the given names, or undefined if none of them is set.
 * @throws SetupError if a value can't travel as an AMQP header
 */
export function pickHeaders(
  headers: unknown,
  names: readonly string[],
): EventMeta["headers"] {
  if (!headers || names.length === 0) return undefined;
  const picked = Object.fromEntries(names.map((name) => [name, getField(headers, name)]));
  return pickCustomHeaders(picked, (name, problem) => {
    throw new SetupError(
      `ctx.headers.${name} ${problem}`,
      "change it, or remove it from headerKeys",
    );
  });
}

/**
 * Returns the metadata for the events and jobs that a service creates while it handles this event. They inherit its
 * correlation id, trace, context and selected headers.
 */
export function deriveEventMeta(
  { eventId, meta }: { eventId: string | null; meta: EventMeta },
  service: string,
  { metaKeys, headerKeys }: Record<"metaKeys" | "headerKeys", readonly string[]>,
): EventMeta {
  const { correlationId, traceparent, parentSpan } = meta;
  const context = pickContext(meta.context, metaKeys);
  const headers = pickHeaders(meta.headers, headerKeys);
  return {
    ...(eventId && { causationId: eventId }),
    actorId: `system:${service}`,
    ...(correlationId && { correlationId }),
    ...(traceparent && { traceparent }),
    ...(parentSpan && { parentSpan }),
    ...(context && { context }),
    ...(headers && { headers }),
  };
}
