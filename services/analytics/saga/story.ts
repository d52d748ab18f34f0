/**
 * Builds the story of a saga (a process such as a paid booking) for operators: its steps so far, what it waits for, and
 * whether it is stuck.
 */
import type { EventDoc } from "../event-doc.ts";
import {
  parseSagaId,
  type SagaKind,
  type SagaStep,
  toSagaStep,
  type Wait,
} from "./saga-steps.ts";

export interface Step extends Pick<SagaStep, "step" | "outcome"> {
  at: string;
  eventId: string;
  eventType: string;
  actorId: string | null;
}

export interface SagaTimeline {
  id: string;
  kind: SagaKind;
  /** A saga is `stuck` if the step that it waits for is overdue. */
  state: "running" | "stuck" | "done";
  steps: Step[];
  waitsFor: Wait | null;
}

/**
 * How long after its deadline a step counts as overdue. Timers normally run within seconds of their due time, so ten
 * minutes indicate a problem.
 */
export const OVERDUE_AFTER_MS = 10 * 60_000;

export const computeSagaState = (wait: Wait | null, now: Date): SagaTimeline["state"] => {
  if (wait === null) return "done";
  return wait.until !== null && Date.parse(wait.until) + OVERDUE_AFTER_MS < now.getTime()
    ? "stuck"
    : "running";
};

/**
 * Returns the steps of a saga and its current state.
 * @param events the saga's events, oldest first
 */
export function buildTimeline(
  sagaId: string,
  events: readonly EventDoc[],
  now: Date,
): SagaTimeline {
  const steps: Step[] = [];
  let waitsFor: Wait | null = null;
  for (const { _id: eventId, eventType, payload, timestamp, actorId } of events) {
    const sagaStep = toSagaStep(eventType, JSON.parse(payload), timestamp);
    if (!sagaStep) continue;
    const { step, outcome, wait } = sagaStep;
    steps.push({
      at: timestamp.toISOString(),
      eventId,
      eventType,
      step,
      outcome,
      actorId,
    });
    if (wait !== undefined) waitsFor = wait;
  }
  return {
    ...parseSagaId(sagaId),
    state: computeSagaState(waitsFor, now),
    steps,
    waitsFor,
  };
}
