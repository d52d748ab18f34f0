/**
 * Passes a request's context on to the event handlers and jobs that it causes: its request id, its trace, and selected
 * keys of its `ctx.meta`.
 */

import type { EventMeta } from "../amqp/envelope.ts";
import type { Call } from "../contracts/tools.ts";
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
 * Returns the metadata for the events and jobs that a service creates while it handles this event. They inherit its
 * correlation id, trace and context.
 */
export function deriveEventMeta(
  { eventId, meta }: { eventId: string | null; meta: EventMeta },
  service: string,
  metaKeys: readonly string[],
): EventMeta {
  const { correlationId, traceparent, parentSpan } = meta;
  const context = pickContext(meta.context, metaKeys);
  return {
    ...(eventId && { causationId: eventId }),
    actorId: `system:${service}`,
    ...(correlationId && { correlationId }),
    ...(traceparent && { traceparent }),
    ...(parentSpan && { parentSpan }),
    ...(context && { context }),
  };
}

/**
 * Wraps `call` so that the called actions get the correlation id, trace and context of the causing request. Options
 * that the caller passes take precedence.
 */
export const continueRequest =
  (call: Call, cause: EventMeta, metaKeys: readonly string[]): Call =>
  (action, params, options = {}) => {
    const { correlationId, traceparent, parentSpan, context } = cause;
    const continuesRequest = !options.requestID && !options.parentCtx;
    return call(action, params, {
      ...(continuesRequest && correlationId && { requestID: correlationId }),
      ...(continuesRequest && parentSpan && { parentSpan }),
      ...options,
      meta: {
        ...pickContext(context, metaKeys),
        ...(continuesRequest && correlationId && { correlationId }),
        ...(continuesRequest && traceparent && { traceparent }),
        ...options.meta,
      },
    } as typeof options);
  };
