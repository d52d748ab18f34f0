import { LetterClosed } from "../dead-letters/closed.ts";
import { isAlreadyDone } from "../idempotency/inbox.ts";
import { copySpan, processSpan } from "../telemetry/message-spans.ts";
import { inSpan, type Span, withSpan } from "../telemetry/span.ts";
import type { NextStep } from "./retry-policy.ts";
import type { Work, WorkContext } from "./work-item.ts";

/**
 * Creates a span for each message in its own trace. Messages in a shared transaction are linked: the first to all, all
 * to the first. If the transaction fails, the messages are tried one by one, and only those spans are kept.
 */
export async function traceWorks(
  { backbone: { tracer, settings }, service, db }: WorkContext,
  works: readonly Work[],
  attempt: (work: Work) => number,
  handle: (works: readonly Work[]) => Promise<void>,
): Promise<void> {
  if (!tracer) return handle(works);
  const queue = settings.queues.main(service);
  const spans = works.map((work) =>
    processSpan(tracer, service, queue, work, attempt(work)),
  );
  const [first, ...others] = spans as [Span, ...Span[]];
  for (const other of others) {
    other.link(first.traceparent);
    first.link(other.traceparent);
  }
  const own = works.map((work, index) => inTrace(work, spans[index] as Span));
  try {
    await withSpan(first, () => handle(own));
  } catch (error) {
    if (others.length > 0) throw error;
    if (isAlreadyDone(error, db) || error instanceof LetterClosed)
      first.set({ [`${tracer.namespace}.duplicate`]: true });
    else first.failed(error);
    first.end();
    throw error;
  }
  for (const span of spans) span.end();
}

/** Events published by the handler belong to this span. */
const inTrace = (work: Work, span: Span): Work => ({
  ...work,
  span,
  event: { ...work.event, meta: { ...work.event.meta, traceparent: span.traceparent } },
});

/** The span for moving a failed message, including the broker's confirm. */
export function traceMove(
  { service, backbone: { tracer, settings } }: WorkContext,
  { event }: Work,
  step: Exclude<NextStep, { kind: "again" }>,
  move: () => Promise<void>,
): Promise<void> {
  if (!tracer) return move();
  const { queues } = settings;
  const queue =
    step.kind === "delay"
      ? queues.retry(service, step.seconds)
      : queues.deadLetters(service);
  return inSpan(copySpan(tracer, service, queue, event), move);
}
