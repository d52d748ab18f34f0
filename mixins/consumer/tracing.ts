import { startCopySpan, startProcessSpan } from "../base/telemetry/message-spans.ts";
import { inSpan, type Span, withSpan } from "../base/telemetry/span.ts";
import { LetterClosed } from "../dead-letters/closed.ts";
import { isInboxDuplicate } from "../idempotency/inbox.ts";
import type { NextStep } from "./retry-policy.ts";
import type { ConsumerContext, WorkItem } from "./work-item.ts";

/**
 * Runs `handle` with one span for each message, each in the trace of its own event. If several messages share the
 * transaction, the first span and the other spans link to each other. If such a batch fails, its spans are dropped,
 * because the messages are retried one by one with new spans.
 */
export async function traceHandling(
  { backbone: { tracer, settings }, service, db }: ConsumerContext,
  items: readonly WorkItem[],
  attempt: (item: WorkItem) => number,
  handle: (items: readonly WorkItem[]) => Promise<void>,
): Promise<void> {
  if (!tracer) return handle(items);
  const queue = settings.queues.main(service);
  const spans = items.map((item) =>
    startProcessSpan(tracer, service, queue, item, attempt(item)),
  );
  const [firstSpan, ...otherSpans] = spans as [Span, ...Span[]];
  for (const otherSpan of otherSpans) {
    otherSpan.link(firstSpan.traceparent);
    firstSpan.link(otherSpan.traceparent);
  }
  const tracedItems = items.map((item, index) => attachSpan(item, spans[index] as Span));
  try {
    await withSpan(firstSpan, () => handle(tracedItems));
  } catch (error) {
    if (otherSpans.length > 0) throw error;
    if (isInboxDuplicate(error, db) || error instanceof LetterClosed)
      firstSpan.set({ [`${tracer.namespace}.duplicate`]: true });
    else firstSpan.failed(error);
    firstSpan.end();
    throw error;
  }
  for (const span of spans) span.end();
}

/**
 * Returns a copy of the item with the span attached, so that the events which its handler publishes become children of
 * that span.
 */
const attachSpan = (item: WorkItem, span: Span): WorkItem => ({
  ...item,
  span,
  event: { ...item.event, meta: { ...item.event.meta, traceparent: span.traceparent } },
});

/**
 * Runs `forward` in a span. It covers sending a failed message to a retry queue or the dead letter queue, including
 * RabbitMQ's confirm.
 */
export function traceForwarding(
  { service, backbone: { tracer, settings } }: ConsumerContext,
  { event }: WorkItem,
  step: Exclude<NextStep, { kind: "again" }>,
  forward: () => Promise<void>,
): Promise<void> {
  if (!tracer) return forward();
  const { queues } = settings;
  const queue =
    step.kind === "delay"
      ? queues.retry(service, step.seconds)
      : queues.deadLetters(service);
  return inSpan(startCopySpan(tracer, service, queue, event), forward);
}
