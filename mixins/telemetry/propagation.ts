/** Lets a handler or a job continue the request that has caused it: its id, its trace and the chosen keys of its `meta`. */

import type { EventMeta } from "../amqp/envelope.ts";
import type { Call } from "../contracts/tools.ts";
import { refuseLoss } from "../util/values/losses.ts";
import { partOf } from "../util/values/part-of.ts";

/** The part of `@opentelemetry/api` that is used. The application passes its own copy, which knows its SDK. */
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

/** A copy as JSON. Consumers pick again, because any publisher can write the header. */
export function pickContext(
  meta: object | undefined,
  keys: readonly string[],
): EventMeta["context"] {
  if (!meta || keys.length === 0) return undefined;
  const picked = Object.fromEntries(keys.map((key) => [key, partOf(meta, key)]));
  refuseLoss(picked, "JSON", "ctx.meta, whose metaKeys travel as JSON,");
  const json = JSON.stringify(picked);
  return json === "{}" ? undefined : JSON.parse(json);
}

/** Metadata for what a service publishes or schedules because of this event. */
export function continueCause(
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

/** The caller's own options come first. */
export const continueRequest =
  (call: Call, cause: EventMeta, metaKeys: readonly string[]): Call =>
  (action, params, options = {}) => {
    const { correlationId, traceparent, parentSpan, context } = cause;
    const isSame = !options.requestID && !options.parentCtx;
    return call(action, params, {
      ...(isSame && correlationId && { requestID: correlationId }),
      ...(isSame && parentSpan && { parentSpan }),
      ...options,
      meta: {
        ...pickContext(context, metaKeys),
        ...(isSame && correlationId && { correlationId }),
        ...(isSame && traceparent && { traceparent }),
        ...options.meta,
      },
    } as typeof options);
  };
