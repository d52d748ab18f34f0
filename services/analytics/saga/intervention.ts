/**
 * Decides whether an operator may resume or cancel a saga, which is a process that spans services, such as a paid
 * booking.
 */

import type { EventDoc } from "../event-doc.ts";
import { SagaHandledError, SagaNotStuckError } from "./errors.ts";
import type { Intervention, SagaDoc } from "./saga-state.ts";
import { toSagaStep, type Wait } from "./saga-steps.ts";
import { computeSagaState, OVERDUE_AFTER_MS } from "./story.ts";

const describeWait = (wait: Wait | null): string => {
  if (wait === null) return "it has ended";
  return `it waits for ${wait.for}${wait.until === null ? "" : ` until ${wait.until}`}`;
};

/**
 * Returns whether one of a saga's events has promised a refund that is still open. A later event closes the promise if
 * it ends the saga or sets what the saga waits for, as `refund.issued` does.
 */
export function isRefundOutstanding(events: readonly EventDoc[]): boolean {
  const lastStep = events
    .map(({ eventType, payload, timestamp }) =>
      toSagaStep(eventType, JSON.parse(payload), timestamp),
    )
    .findLast((step) => step?.promisesRefund || step?.wait !== undefined);
  return lastStep?.promisesRefund === true;
}

/**
 * Returns a copy of the saga in which the operator's intervention (resume or cancel) is recorded.
 * @param hasOutstandingRefund if true, the intervention is allowed even if the saga is not stuck. The operator uses it
 * to make the billing service send the missing or failed refund.
 * @throws SagaNotStuckError if the saga's next step is not overdue
 * @throws SagaHandledError if the same kind of intervention was made in the last ten minutes, and the saga has not
 * advanced since
 */
export function intervene(
  saga: SagaDoc,
  intervention: Intervention,
  hasOutstandingRefund = false,
): SagaDoc & { intervention: Intervention } {
  const { waitsFor, intervention: previous, at: movedAt } = saga;
  if (!hasOutstandingRefund && computeSagaState(waitsFor, intervention.at) !== "stuck")
    throw new SagaNotStuckError(describeWait(waitsFor));
  const isInProgress =
    previous?.step === intervention.step &&
    previous.at > movedAt &&
    previous.at.getTime() + OVERDUE_AFTER_MS > intervention.at.getTime();
  if (isInProgress) throw new SagaHandledError(previous.step, previous.at.toISOString());
  return { ...saga, intervention };
}
