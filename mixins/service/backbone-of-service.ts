/** How a Moleculer service reaches the backbone of its broker. */
import type { Context, Service } from "moleculer";
import type { EventMeta } from "../amqp/envelope.ts";
import type { Backbone } from "../backbone.ts";
import { createCall } from "../contracts/call.ts";
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import type { Tools } from "../contracts/tools.ts";
import { pickContext, readTraceparent } from "../telemetry/propagation.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { formatId } from "../util/values/ids.ts";
import { getField } from "../util/values/part-of.ts";

/** @throws SetupError without the middleware */
export function backboneOf({ broker, name }: Service): Backbone {
  if (broker.backbone) return broker.backbone;
  throw new SetupError(
    `The service ${name} has a mixin of the backbone, but its broker has no backbone`,
    "new ServiceBroker({ middlewares: [backbone({ mongoUrl, amqpUrl })] })",
  );
}

/** What handlers and jobs get. `deps` is the service's field of that name. */
export const toolsOf = (service: Service): Tools<never> => ({
  call: createCall(service.broker),
  registry: backboneOf(service).registry,
  logger: service.logger,
  deps: getField(service, "deps") as never,
});

/** The metadata of the events that a call publishes. Without a call, the service itself acts. */
export function causeOf(service: Service, ctx: Context | null | undefined): EventMeta {
  const itself = `system:${normalizeServiceName(service)}`;
  const { actorOf, metaKeys, openTelemetry } = backboneOf(service).settings;
  const traceparent =
    readTraceparent(openTelemetry) ?? header(getField(ctx?.meta, "traceparent"));
  if (!ctx) return { actorId: itself, ...(traceparent && { traceparent }) };
  const { span, meta, requestID } = ctx;
  const context = pickContext(meta, metaKeys);
  const traceID = header(span?.traceID);
  return {
    correlationId:
      header(formatId(getField(meta, "correlationId"))) ?? header(requestID) ?? ctx.id,
    actorId: actorOf(ctx) ?? itself,
    ...(traceparent && { traceparent }),
    ...(context && { context }),
    ...(span &&
      traceID && { parentSpan: { id: span.id, traceID, sampled: span.sampled } }),
  };
}

/** Callers choose these values, and AMQP refuses a message whose correlation id is not a text of at most 255 bytes. */
const header = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" && Buffer.byteLength(value) <= 255
    ? value
    : undefined;
