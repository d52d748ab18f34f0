/** Sends traces with OpenTelemetry's SDK, as OTLP (protobuf) over HTTP. Loaded only if tracing is enabled. */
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
import { begin, remoteContext } from "./otel-span.ts";
import { samplerOf } from "./sampler.ts";

/** A short delay, because people often look for the trace of what they have just done. Milliseconds. */
const SEND_AFTER_MS = 1_000;
/** Maximum time for sending the last spans during shutdown, in milliseconds. */
const STOP_MS = 2_000;

export function openTelemetry(env: Env, logger: Logger): Tracer {
  tellOfDropped(logger);
  const processor = new BatchSpanProcessor({
    exporter: exporterOf(env, logger),
    scheduledDelayMillis: SEND_AFTER_MS,
  });
  const sampler = samplerOf(env.OTEL_TRACES_SAMPLER, env.OTEL_TRACES_SAMPLER_ARG);
  const random = new RandomIdGenerator();
  /** The id for the trace that is being started. */
  let traceId: string | undefined;
  const idGenerator = {
    generateTraceId: () => (traceId ?? newId()).replaceAll("-", ""),
    generateSpanId: () => random.generateSpanId(),
  };
  const tracers = new Map<string, OtelTracer>();
  /** One provider per domain, because the service name belongs to the provider. */
  const tracerOf = (service: string): OtelTracer => {
    const known = tracers.get(service);
    if (known) return known;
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
    const made = provider.getTracer("residents");
    tracers.set(service, made);
    return made;
  };
  return {
    namespace: "residents",
    start({ service, parent, traceId: wanted, ...start }) {
      traceId = wanted;
      const tracer = tracerOf(env.OTEL_SERVICE_NAME || service);
      return begin(tracer, start, remoteContext(parent));
    },
    async stop() {
      const timeout = delay(STOP_MS, undefined, { ref: false });
      await Promise.race([processor.shutdown().catch(() => {}), timeout]);
    },
  };
}

/** The SDK creates timers while a span is active, but its own requests do not belong to that trace. */
function exporterOf(env: Env, logger: Logger): SpanExporter {
  const url = `${env.OTEL_EXPORTER_OTLP_ENDPOINT.replace(/\/+$/, "")}/v1/traces`;
  const exporter = new OTLPTraceExporter({ url });
  const tellLost = (error: Error): void =>
    logger.warn(
      `Spans are lost: ${url} does not accept them (${messageOfError(error)}). OTEL_EXPORTER_OTLP_ENDPOINT must name a collector's port for OTLP over HTTP, usually 4318.`,
    );
  return {
    export: (spans, done) =>
      withoutSpan(() =>
        exporter.export(spans, (result) => {
          if (result.error) tellLost(result.error);
          done(result);
        }),
      ),
    shutdown: () => exporter.shutdown(),
  };
}

/** Reports when more spans are created than can be sent. Other errors are reported above. */
function tellOfDropped(logger: Logger): void {
  const quiet = (): void => {};
  const warn = (message: string): void => logger.warn(message);
  diag.setLogger(
    { error: quiet, warn, info: quiet, debug: quiet, verbose: quiet },
    { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true },
  );
}
