/**
 * Decides whether an operator may resume or cancel a saga, which is a process that spans services, such as a paid
 * booking.
 */

import { SagaHandledError, SagaNotStuckError } from "./errors.ts";
import type { Intervention, SagaDoc } from "./saga-state.ts";
import type { Wait } from "./saga-steps.ts";
import { computeSagaState, OVERDUE_AFTER_MS } from "./story.ts";

const describeWait = (wait: Wait | null): string => {
  if (wait === null) return "it has ended";
  return `it waits for ${wait.for}${wait.until === null ? "" : ` until ${wait.until}`}`;
};

/**
 * Returns the saga with the operator's intervention (resume or cancel) recorded in it.
 * @throws SagaNotStuckError if the saga's next step is not overdue
 * @throws SagaHandledError if the same kind of intervention was made in the last ten minutes, and the saga has not
 * advanced since
 */
export function intervene(
  saga: SagaDoc,
  intervention: Intervention,
): SagaDoc & { intervention: Intervention } {
  const { waitsFor, intervention: previous, at: movedAt } = saga;
  if (computeSagaState(waitsFor, intervention.at) !== "stuck")
    throw new SagaNotStuckError(describeWait(waitsFor));
  const isInProgress =
    previous?.step === intervention.step &&
    previous.at > movedAt &&
    previous.at.getTime() + OVERDUE_AFTER_MS > intervention.at.getTime();
  if (isInProgress) throw new SagaHandledError(previous.step, previous.at.toISOString());
  return { ...saga, intervention };
}
