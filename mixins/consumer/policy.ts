/** Decides what follows a failed attempt. */
import { RETRY_DELAYS_S } from "../amqp/names.ts";

/** The first attempt, one retry at once, and one after each delay. */
export const attemptsWith = (delays: readonly number[]): number => 2 + delays.length;
/** With the default delays. */
export const MAX_ATTEMPTS = attemptsWith(RETRY_DELAYS_S);

export type NextStep =
  | { kind: "again" }
  | { kind: "delay"; seconds: number }
  | { kind: "dead-letter" };

/** `attempt`: number of the attempt that has failed, from 1. */
export function nextStep(
  attempt: number,
  delays: readonly number[] = RETRY_DELAYS_S,
): NextStep {
  if (attempt <= 1) return { kind: "again" };
  const seconds = delays[attempt - 2];
  return seconds === undefined ? { kind: "dead-letter" } : { kind: "delay", seconds };
}
