/**
 * Sends traces with OpenTelemetry's SDK, as OTLP (protobuf) over HTTP. This file is loaded only if tracing is enabled.
 */
import { setTimeout as delay } from "node:timers/promises";
import { DiagLogLevel, diag, type Tracer as OtelTracer } from "@opentelemetry/api";
import { OTLPTraceExporter } from "@opentelemetry/exporter-trace-otlp-proto";
import { defaultResource, resourceFromAttributes } from "@opentelemetry/resources";
import {
  BatchSpanProcessor,
  RandomIdGenerator,
  type SpanExporter,
  TracerProvider,
} from "@opentelemetry/sdk-trace";
import type { Logger } from "#backbone";
import { newId } from "#backbone/basics";
import { messageOfError, type Tracer, withoutSpan } from "#backbone/support";
import type { Env } from "#shared/settings/env";
import { startSpan, toParentContext } from "./otel-span.ts";
import { createSampler } from "./sampler.ts";

/**
 * The time in milliseconds for which spans are collected before they are sent. It is short, because people often look
 * for the trace of a request that they have just made.
 */
const EXPORT_DELAY_MS = 1_000;
/** The maximum time in milliseconds for sending the last spans during a shutdown. */
const SHUTDOWN_TIMEOUT_MS = 2_000;

export function openTelemetry(env: Env, logger: Logger): Tracer {
  logDroppedSpans(logger);
  const processor = new BatchSpanProcessor({
    exporter: createExporter(env, logger),
    scheduledDelayMillis: EXPORT_DELAY_MS,
  });
  const sampler = createSampler(env.OTEL_TRACES_SAMPLER, env.OTEL_TRACES_SAMPLER_ARG);
  const randomIds = new RandomIdGenerator();
  /** The trace id that the caller of `start` has requested. It reaches the SDK through the id generator below. */
  let traceId: string | undefined;
  const idGenerator = {
    generateTraceId: () => (traceId ?? newId()).replaceAll("-", ""),
    generateSpanId: () => randomIds.generateSpanId(),
  };
  const tracers = new Map<string, OtelTracer>();
  /**
   * Returns the cached tracer of a service. Each service needs its own TracerProvider, because OpenTelemetry sets the
   * service name on the provider.
   */
  const getTracer = (service: string): OtelTracer => {
    const cachedTracer = tracers.get(service);
    if (cachedTracer) return cachedTracer;
    const resource = resourceFromAttributes({
      "service.name": service,
      "service.namespace": env.DB_PREFIX,
      "service.instance.id": env.NODE_ID,
    });
    const provider = new TracerProvider({
      resource: defaultResource().merge(resource),
      sampler,
      idGenerator,
      spanProcessors: [processor],
    });
    const newTracer = provider.getTracer("residents");
    tracers.set(service, newTracer);
    return newTracer;
  };
  return {
    namespace: "residents",
    start({ service, parent, traceId: requestedTraceId, ...start }) {
      traceId = requestedTraceId;
      const tracer = getTracer(env.OTEL_SERVICE_NAME || service);
      return startSpan(tracer, start, toParentContext(parent));
    },
    async stop() {
      const timeout = delay(SHUTDOWN_TIMEOUT_MS, undefined, { ref: false });
      await Promise.race([processor.shutdown().catch(() => {}), timeout]);
    },
  };
}

/**
 * Creates the exporter that sends spans to the collector. Exports run outside of any span, because the SDK's timers
 * inherit the active span, and the export request would otherwise become part of that trace.
 */
function createExporter(env: Env, logger: Logger): SpanExporter {
  const url = `${env.OTEL_EXPORTER_OTLP_ENDPOINT.replace(/\/+$/, "")}/v1/traces`;
  const exporter = new OTLPTraceExporter({ url });
  const logLostSpans = (error: Error): void =>
    logger.warn(
      `Spans are lost: ${url} does not accept them (${messageOfError(error)}). OTEL_EXPORTER_OTLP_ENDPOINT must name a collector's port for OTLP over HTTP, usually 4318.`,
    );
  return {
    export: (spans, done) =>
      withoutSpan(() =>
        exporter.export(spans, (result) => {
          if (result.error) logLostSpans(result.error);
          done(result);
        }),
      ),
    shutdown: () => exporter.shutdown(),
  };
}

/**
 * Logs the SDK's warnings, which report spans that are dropped because they can't be sent fast enough. The SDK's errors
 * are ignored, because the exporter already logs failed exports.
 */
function logDroppedSpans(logger: Logger): void {
  const ignore = (): void => {};
  const warn = (message: string): void => logger.warn(message);
  diag.setLogger(
    { error: ignore, warn, info: ignore, debug: ignore, verbose: ignore },
    { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true },
  );
}
