/**
 * The library's interface for tracing. This file does not load OpenTelemetry. If tracing is disabled, there is no
 * tracer and no active span.
 */
import { AsyncLocalStorage } from "node:async_hooks";

/**
 * A span's attributes, named by OpenTelemetry's conventions. Values may be ids, codes and templates, but never personal
 * data, queries or bodies.
 */
export type Attributes = Readonly<Record<string, string | number | boolean | undefined>>;

export interface SpanStart {
  name: string;
  kind: "internal" | "server" | "client" | "producer" | "consumer";
  attributes?: Attributes;
  /** The `traceparent` values of related spans in other traces. */
  links?: readonly string[];
}

export interface ServiceSpanStart extends SpanStart {
  /** The name of the service that the span belongs to, such as `orders`. */
  service: string;
  /** The `traceparent` of the parent span. If it is undefined, the span starts a new trace. */
  parent: string | undefined;
  /** The UUID to use as the trace id if the span starts a new trace. By default, a new id is generated. */
  traceId?: string | undefined;
}

export interface Span {
  readonly traceId: string;
  readonly spanId: string;
  /** The span's W3C `traceparent` header, which is passed on to the calls and events that the span causes. */
  readonly traceparent: string;
  child(start: SpanStart): Span;
  set(attributes: Attributes): void;
  link(traceparent: string): void;
  /**
   * Records the error's code without ending the span. A client error, such as invalid input, does not mark the span as
   * failed.
   */
  failed(error: unknown): void;
  end(): void;
}

export interface Tracer {
  /** The prefix of the attributes for which OpenTelemetry has no convention, such as `{namespace}.attempt`. */
  readonly namespace: string;
  start(start: ServiceSpanStart): Span;
  /** Exports the finished spans, and waits for that a few seconds at most. Never rejects. */
  stop(): Promise<void>;
}

const storage = new AsyncLocalStorage<Span>();

/** Returns the span of the current async context, or undefined if there is none or tracing is disabled. */
export const activeSpan = (): Span | undefined => storage.getStore();

/**
 * Returns a copy of `cause` (the metadata for new events and jobs) whose `traceparent` names the active span, so that
 * they appear under that span in the trace. If no span is active, it returns `cause` unchanged.
 */
export function inActiveTrace<C extends { traceparent?: string }>(cause: C): C {
  const span = activeSpan();
  return span ? { ...cause, traceparent: span.traceparent } : cause;
}

/** Runs `work` with `span` as the active span, also for everything that `work` calls and awaits. */
export const withSpan = <R>(span: Span, work: () => R): R => storage.run(span, work);

/** Runs `work` without an active span. Use it for background work that belongs to no request. */
export const withoutSpan = <R>(work: () => R): R => storage.exit(work);

/** Runs `work` with `span` as the active span, records its error if it throws, and then ends the span. */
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

/** Runs `work` in a new child of the active span. If there is no active span, it just runs `work`. */
export function traced<R>(start: SpanStart, work: () => Promise<R>): Promise<R> {
  const span = activeSpan();
  return span ? inSpan(span.child(start), work) : work();
}
