/** Adapts OpenTelemetry's spans to the backbone's interface. */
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
import { codeOf, type Span, type SpanStart } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";

const KINDS = {
  internal: SpanKind.INTERNAL,
  server: SpanKind.SERVER,
  client: SpanKind.CLIENT,
  producer: SpanKind.PRODUCER,
  consumer: SpanKind.CONSUMER,
} as const;
/** Maximum number of lines of a stack trace. */
const MOST_FRAMES = 12;

/** @param context of the parent */
export function begin(
  tracer: OtelTracer,
  { name, kind, attributes = {}, links = [] }: SpanStart,
  context: Context,
): Span {
  const options = { kind: KINDS[kind], attributes, links: links.flatMap(linkTo) };
  const span = tracer.startSpan(name, options, context);
  const { traceId, spanId, traceFlags } = span.spanContext();
  return {
    traceId,
    spanId,
    traceparent: `00-${traceId}-${spanId}-0${traceFlags & 1}`,
    child: (start) => begin(tracer, start, trace.setSpan(ROOT_CONTEXT, span)),
    set: (more) => void span.setAttributes(more),
    link: (traceparent) => void span.addLinks(linkTo(traceparent)),
    failed: (error) => tellFailure(span, error),
    end: () => span.end(),
  };
}

/** Records the code and the stack, but not the message, which may quote personal data. */
function tellFailure(span: OtelSpan, error: unknown): void {
  const code = codeOf(error);
  span.setAttribute("error.type", code);
  if (isAppError(error) && error.status < 500) return;
  span.setStatus({ code: SpanStatusCode.ERROR, message: code });
  if (!(error instanceof Error)) return;
  const frames = (error.stack ?? "").match(/^ +at .*$/gm) ?? [];
  span.addEvent("exception", {
    "exception.type": error.name,
    "exception.stacktrace": frames.slice(0, MOST_FRAMES).join("\n"),
  });
}

/** Returns undefined if it is invalid. Messages from the broker could have been written by anybody. */
function contextIn(traceparent: string): SpanContext | undefined {
  const [, traceId = "", spanId = "", flags = ""] = traceparent.split("-");
  const traceFlags = Number.parseInt(flags, 16);
  const context = { traceId, spanId, traceFlags, isRemote: true };
  return isSpanContextValid(context) ? context : undefined;
}

/** The context of a remote parent. If it is absent or invalid, a new trace starts. */
export function remoteContext(traceparent: string | undefined): Context {
  const context = traceparent === undefined ? undefined : contextIn(traceparent);
  return context ? trace.setSpanContext(ROOT_CONTEXT, context) : ROOT_CONTEXT;
}

const linkTo = (traceparent: string): Link[] => {
  const context = contextIn(traceparent);
  return context ? [{ context }] : [];
};
