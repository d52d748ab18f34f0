/**
 * Enables tracing for a node. The middleware loads OpenTelemetry before the first service starts, passes the trace on
 * with every call, and creates a span for each action. It is used only if OTEL_EXPORTER_OTLP_ENDPOINT is set.
 */
import type { Context, Middleware, ServiceBroker } from "moleculer";
import { activeSpan, asMiddleware, inSpan, type Tracer } from "#backbone/support";
import type { Env } from "#shared/settings/env";

interface TraceMeta {
  traceparent?: string;
}
type Call = (action: string, params: unknown, options?: { meta?: object }) => unknown;
type Handler = (ctx: Context<unknown, TraceMeta>) => Promise<unknown>;

/** Returns the tracing middleware in a list, or an empty list if tracing is disabled. */
export const tracingMiddlewares = (env: Env): Middleware[] =>
  env.OTEL_EXPORTER_OTLP_ENDPOINT === "" ? [] : [tracingMiddleware(env)];

function tracingMiddleware(env: Env): Middleware {
  let tracer: Tracer | undefined;
  let stopTracingRequests = (): void => {};
  return asMiddleware({
    name: "Tracing",
    async starting(broker: ServiceBroker) {
      const [{ openTelemetry }, { traceRequests }] = await Promise.all([
        import("./open-telemetry.ts"),
        import("./outgoing-requests.ts"),
      ]);
      tracer = openTelemetry(env, broker.getLogger("TRACING"));
      broker.backbone.tracer = tracer;
      stopTracingRequests = traceRequests();
    },
    async stopped() {
      stopTracingRequests();
      await tracer?.stop();
    },
    /**
     * Sends the active span's `traceparent` along with each call, so that the called action's span becomes its child.
     * This replaces the `traceparent` that arrived with the request, because the active span is the more direct parent.
     */
    call(next: Call): Call {
      return (action, params, options) => {
        const span = activeSpan();
        if (!span) return next(action, params, options);
        const meta = { ...options?.meta, traceparent: span.traceparent };
        return next(action, params, { ...options, meta });
      };
    },
    /**
     * Runs each action in its own span. A call without a `traceparent` gets no span, because such calls are internal:
     * health checks, metrics and REPL queries.
     */
    localAction(
      next: Handler,
      { name, service }: { name: string; service: { name: string } },
    ) {
      return (ctx: Context<unknown, TraceMeta>) => {
        const parent = ctx.meta.traceparent;
        if (!tracer || !parent) return next(ctx);
        const kind = ctx.nodeID === ctx.broker.nodeID ? "internal" : "server";
        const span = tracer.start({ service: service.name, name, kind, parent });
        return inSpan(span, () => next(ctx));
      };
    },
  });
}
