/** The steps of a saga, what it waits for, and whether it is stuck. */
import type { EventDoc } from "../event-doc.ts";
import {
  type Chapter,
  chapterOf,
  partsOf,
  type SagaKind,
  type Wait,
} from "./chapters.ts";

export interface Step extends Pick<Chapter, "step" | "outcome"> {
  at: string;
  eventId: string;
  eventType: string;
  actorId: string | null;
}

export interface Story {
  id: string;
  kind: SagaKind;
  /** `stuck`: the step it waits for is overdue. */
  state: "running" | "stuck" | "done";
  steps: Step[];
  waitsFor: Wait | null;
}

/** Timers run within seconds of their due time. After this, the step counts as overdue. */
export const GRACE_MS = 10 * 60_000;

export const stateOf = (wait: Wait | null, now: Date): Story["state"] => {
  if (wait === null) return "done";
  return wait.until !== null && Date.parse(wait.until) + GRACE_MS < now.getTime()
    ? "stuck"
    : "running";
};

/** @param events of one saga, in order */
export function storyOf(sagaId: string, events: readonly EventDoc[], now: Date): Story {
  const steps: Step[] = [];
  let waitsFor: Wait | null = null;
  for (const { _id: eventId, eventType, payload, timestamp, actorId } of events) {
    const chapter = chapterOf(eventType, JSON.parse(payload), timestamp);
    if (!chapter) continue;
    const { step, outcome, wait } = chapter;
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
  return { ...partsOf(sagaId), state: stateOf(waitsFor, now), steps, waitsFor };
}
