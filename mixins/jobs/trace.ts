import type { Span, Tracer } from "../base/telemetry/span.ts";
import type { JobDoc } from "../outbox/job-row.ts";

/**
 * Starts the tracing span of a job's run. A job continues the trace that scheduled it. A timer may run days later, so
 * it gets a new trace with a link to that trace instead.
 */
export function startJobSpan(
  tracer: Tracer,
  service: string,
  { kind, attempts, isTimer, cause: { traceparent, correlationId } }: JobDoc,
): Span {
  return tracer.start({
    service,
    name: `job ${kind}`,
    kind: "internal",
    attributes: {
      [`${tracer.namespace}.job.kind`]: kind,
      [`${tracer.namespace}.attempt`]: attempts,
      [`${tracer.namespace}.request.id`]: correlationId,
    },
    parent: isTimer ? undefined : traceparent,
    links: isTimer && traceparent ? [traceparent] : [],
  });
}
