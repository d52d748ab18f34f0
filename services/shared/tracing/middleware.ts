/**
 * Enables tracing for a node: loads OpenTelemetry before the first service starts, passes the trace through every call,
 * and creates a span for each action. Used only if OTEL_EXPORTER_OTLP_ENDPOINT is set.
 */
import type { Context, Middleware, ServiceBroker } from "moleculer";
import { activeSpan, asMiddleware, inSpan, type Tracer } from "#backbone/support";
import type { Env } from "#shared/settings/env";

interface Traced {
  traceparent?: string;
}
type Call = (action: string, params: unknown, options?: { meta?: object }) => unknown;
type Handler = (ctx: Context<unknown, Traced>) => Promise<unknown>;

/** Empty if tracing is disabled. */
export const tracingMiddlewares = (env: Env): Middleware[] =>
  env.OTEL_EXPORTER_OTLP_ENDPOINT === "" ? [] : [tracingMiddleware(env)];

function tracingMiddleware(env: Env): Middleware {
  let tracer: Tracer | undefined;
  let endRequests = (): void => {};
  return asMiddleware({
    name: "Tracing",
    async starting(broker: ServiceBroker) {
      const [{ openTelemetry }, { traceRequests }] = await Promise.all([
        import("./open-telemetry.ts"),
        import("./outgoing-requests.ts"),
      ]);
      tracer = openTelemetry(env, broker.getLogger("TRACING"));
      broker.backbone.tracer = tracer;
      endRequests = traceRequests();
    },
    async stopped() {
      endRequests();
      await tracer?.stop();
    },
    /** The active span is more specific than the one that arrived with the request. */
    call(next: Call): Call {
      return (action, params, options) => {
        const span = activeSpan();
        if (!span) return next(action, params, options);
        const meta = { ...options?.meta, traceparent: span.traceparent };
        return next(action, params, { ...options, meta });
      };
    },
    /** Calls without a trace are internal: health checks, metrics, REPL queries. */
    localAction(
      next: Handler,
      { name, service }: { name: string; service: { name: string } },
    ) {
      return (ctx: Context<unknown, Traced>) => {
        const parent = ctx.meta.traceparent;
        if (!tracer || !parent) return next(ctx);
        const kind = ctx.nodeID === ctx.broker.nodeID ? "internal" : "server";
        const span = tracer.start({ service: service.name, name, kind, parent });
        return inSpan(span, () => next(ctx));
      };
    },
  });
}
