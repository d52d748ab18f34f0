/**
 * The backbone's interface for tracing. This file does not load OpenTelemetry. If tracing is disabled, there is no
 * tracer and no active span.
 */
import { AsyncLocalStorage } from "node:async_hooks";

/** OpenTelemetry's names. Values are ids, codes and templates, never personal data, queries or bodies. */
export type Attributes = Readonly<Record<string, string | number | boolean | undefined>>;

export interface SpanStart {
  name: string;
  kind: "internal" | "server" | "client" | "producer" | "consumer";
  attributes?: Attributes;
  /** `traceparent` of related spans in other traces. */
  links?: readonly string[];
}

export interface TopSpanStart extends SpanStart {
  /** The service: `orders`. */
  service: string;
  /** `traceparent` of the cause. undefined: a new trace starts. */
  parent: string | undefined;
  /** A UUID that becomes the id of a new trace. Default: a new one. */
  traceId?: string | undefined;
}

export interface Span {
  readonly traceId: string;
  readonly spanId: string;
  /** W3C Trace Context, passed on to everything that this span causes. */
  readonly traceparent: string;
  child(start: SpanStart): Span;
  set(attributes: Attributes): void;
  link(traceparent: string): void;
  /** Records the error's code without ending the span. Errors that the caller can correct do not count as errors. */
  failed(error: unknown): void;
  end(): void;
}

export interface Tracer {
  /** Begins the names of attributes for which OpenTelemetry has no convention: `{namespace}.attempt`. */
  readonly namespace: string;
  start(start: TopSpanStart): Span;
  /** Sends finished spans, for a few seconds at most. Never rejects. */
  stop(): Promise<void>;
}

const storage = new AsyncLocalStorage<Span>();

/** undefined if tracing is disabled. */
export const activeSpan = (): Span | undefined => storage.getStore();

/** Replaces the trace in `cause` by the active one, which is more specific. */
export function inActiveTrace<C extends { traceparent?: string }>(cause: C): C {
  const span = activeSpan();
  return span ? { ...cause, traceparent: span.traceparent } : cause;
}

/** Makes the span active during `work`, including everything it calls and awaits. */
export const withSpan = <R>(span: Span, work: () => R): R => storage.run(span, work);

/** For background work that belongs to no request. */
export const withoutSpan = <R>(work: () => R): R => storage.exit(work);

/** The span ends with `work`, and records its error. */
export async function inSpan<R>(span: Span, work: () => Promise<R>): Promise<R> {
  try {
    return await withSpan(span, work);
  } catch (error) {
    span.failed(error);
    throw error;
  } finally {
    span.end();
  }
}

/** Runs `work` in its own span if tracing is enabled. */
export function traced<R>(start: SpanStart, work: () => Promise<R>): Promise<R> {
  const span = activeSpan();
  return span ? inSpan(span.child(start), work) : work();
}
