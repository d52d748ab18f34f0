import type { JobDoc } from "../outbox/job-row.ts";
import type { Span, Tracer } from "../telemetry/span.ts";

/**
 * The span of a job. Timers get their own trace with a link to the one that scheduled them, because hours or days may
 * lie between.
 */
export function jobSpan(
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
