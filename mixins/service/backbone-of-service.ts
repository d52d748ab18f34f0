/**
 * Helpers with which a Moleculer service gets `broker.backbone`, the library's shared state, and what is derived from
 * it.
 */

import type { Context, Service } from "moleculer";
import type { Backbone } from "../backbone.ts";
import type { EventMeta } from "../base/amqp/envelope.ts";
import { createCall } from "../base/contracts/call.ts";
import { normalizeServiceName } from "../base/contracts/schema/checked-action.ts";
import type { ServiceTools } from "../base/contracts/tools.ts";
import { findBackgroundRun } from "../base/telemetry/background-run.ts";
import {
  pickContext,
  pickHeaders,
  readTraceparent,
} from "../base/telemetry/propagation.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import { getField } from "../base/util/values/get-field.ts";
import { formatId } from "../base/util/values/ids.ts";

/**
 * Returns the `broker.backbone` of a service.
 * @throws SetupError if the broker lacks the `backbone()` middleware
 */
export function getBackbone({ broker, name }: Service): Backbone {
  if (broker.backbone) return broker.backbone;
  throw new SetupError(
    `The service ${name} has a mixin of the backbone, but its broker has no backbone`,
    "new ServiceBroker({ middlewares: [backbone({ mongoUrl, amqpUrl })] })",
  );
}

/**
 * Creates the helpers that a service's event handlers and jobs get as an argument. `deps` is taken from `service.deps`.
 */
export const createTools = (service: Service): ServiceTools<never> => ({
  self: service,
  call: createCall(service.broker),
  registry: getBackbone(service).registry,
  logger: service.logger,
  deps: getField(service, "deps") as never,
});

/**
 * Builds the metadata for the events that a call publishes: its request id, user and trace. The user is
 * `system:{service}` if there is no call, or if the option `actorOf` returns no user. The events of a job continue the
 * job's request, whether or not the job passes its `ctx`.
 */
export function buildCause(service: Service, ctx: Context | null | undefined): EventMeta {
  const serviceActorId = `system:${normalizeServiceName(service)}`;
  const { actorOf, metaKeys, headerKeys, openTelemetry } = getBackbone(service).settings;
  const traceparent =
    readTraceparent(openTelemetry) ?? toHeaderValue(getField(ctx?.meta, "traceparent"));
  const backgroundCause = findBackgroundRun()?.cause;
  if (!ctx)
    return {
      ...backgroundCause,
      actorId: serviceActorId,
      ...(traceparent && { traceparent }),
    };
  const { span, meta, requestID } = ctx;
  const context = pickContext(meta, metaKeys);
  const headers = pickHeaders(getField(ctx, "headers"), headerKeys);
  const traceID = toHeaderValue(span?.traceID);
  return {
    correlationId:
      toHeaderValue(formatId(getField(meta, "correlationId"))) ??
      toHeaderValue(requestID) ??
      ctx.id,
    ...(backgroundCause?.causationId && { causationId: backgroundCause.causationId }),
    actorId: actorOf(ctx) ?? serviceActorId,
    ...(traceparent && { traceparent }),
    ...(context && { context }),
    ...(headers && { headers }),
    ...(span &&
      traceID && { parentSpan: { id: span.id, traceID, sampled: span.sampled } }),
  };
}

/**
 * Returns the value if it is a non-empty string of at most 255 bytes, and otherwise undefined. Callers choose these
 * values, and AMQP would reject a message with a longer correlation id.
 */
const toHeaderValue = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" && Buffer.byteLength(value) <= 255
    ? value
    : undefined;
