/** Adapts OpenTelemetry's spans to the `Span` interface of the backbone, our event library. */
import {
  type Context,
  isSpanContextValid,
  type Link,
  type Span as OtelSpan,
  type Tracer as OtelTracer,
  ROOT_CONTEXT,
  type SpanContext,
  SpanKind,
  SpanStatusCode,
  trace,
} from "@opentelemetry/api";
import { getErrorCode, type Span, type SpanStart } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";

const KINDS = {
  internal: SpanKind.INTERNAL,
  server: SpanKind.SERVER,
  client: SpanKind.CLIENT,
  producer: SpanKind.PRODUCER,
  consumer: SpanKind.CONSUMER,
} as const;
/** The maximum number of stack frames that are recorded for an error. */
const MAX_STACK_FRAMES = 12;

/**
 * Starts an OpenTelemetry span, and wraps it in the backbone's `Span` interface.
 * @param context the context that holds the parent span
 */
export function startSpan(
  tracer: OtelTracer,
  { name, kind, attributes = {}, links = [] }: SpanStart,
  context: Context,
): Span {
  const options = { kind: KINDS[kind], attributes, links: links.flatMap(toLinks) };
  const span = tracer.startSpan(name, options, context);
  const { traceId, spanId, traceFlags } = span.spanContext();
  return {
    traceId,
    spanId,
    traceparent: `00-${traceId}-${spanId}-0${traceFlags & 1}`,
    child: (start) => startSpan(tracer, start, trace.setSpan(ROOT_CONTEXT, span)),
    set: (extraAttributes) => void span.setAttributes(extraAttributes),
    link: (traceparent) => void span.addLinks(toLinks(traceparent)),
    failed: (error) => recordFailure(span, error),
    end: () => span.end(),
  };
}

/**
 * Records an error's code and stack trace on the span, but not its message, which may quote personal data. For a client
 * error (4xx), only the code is recorded.
 */
function recordFailure(span: OtelSpan, error: unknown): void {
  const code = getErrorCode(error);
  span.setAttribute("error.type", code);
  if (isAppError(error) && error.status < 500) return;
  span.setStatus({ code: SpanStatusCode.ERROR, message: code });
  if (!(error instanceof Error)) return;
  const frames = (error.stack ?? "").match(/^ +at .*$/gm) ?? [];
  span.addEvent("exception", {
    "exception.type": error.name,
    "exception.stacktrace": frames.slice(0, MAX_STACK_FRAMES).join("\n"),
  });
}

/**
 * Parses a W3C `traceparent` value, and returns undefined if it is invalid. The value must be validated, because it may
 * come from a RabbitMQ message that any publisher has written.
 */
function parseTraceparent(traceparent: string): SpanContext | undefined {
  const [, traceId = "", spanId = "", flags = ""] = traceparent.split("-");
  const traceFlags = Number.parseInt(flags, 16);
  const context = { traceId, spanId, traceFlags, isRemote: true };
  return isSpanContextValid(context) ? context : undefined;
}

/**
 * Returns the context in which a span continues the trace of `traceparent`. If that value is absent or invalid, it
 * returns the root context, so that a new trace starts.
 */
export function toParentContext(traceparent: string | undefined): Context {
  const context = traceparent === undefined ? undefined : parseTraceparent(traceparent);
  return context ? trace.setSpanContext(ROOT_CONTEXT, context) : ROOT_CONTEXT;
}

const toLinks = (traceparent: string): Link[] => {
  const context = parseTraceparent(traceparent);
  return context ? [{ context }] : [];
};
