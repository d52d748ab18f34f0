/**
 * The rule of retries. A handler that fails runs again at once, and then after each delay. After that, its event is a dead letter.
 * An event that meets an outage waits without using an attempt. `delivery-steps.ts` follows these decisions.
 */
import type { DeliveryState } from "../amqp/delivery.ts";
import { DELIVERY_LIMIT, RETRY_DELAYS_S } from "../amqp/names.ts";
import { DAY_MS } from "../util/time/clock.ts";

/**
 * @param attempt the number of the attempt that has failed, from 1
 * @param delays in seconds. Default: 1, 2, 4 and 8
 */
export function nextStep(
  attempt: number,
  delays: readonly number[] = RETRY_DELAYS_S,
): NextStep {
  if (attempt <= 1) return { kind: "again" };
  const seconds = delays[attempt - 2];
  return seconds === undefined ? { kind: "dead-letter" } : { kind: "delay", seconds };
}

/** The first attempt, one retry at once, and one after each delay. */
export const attemptsWith = (delays: readonly number[]): number => 2 + delays.length;
/** With the default delays. */
export const MAX_ATTEMPTS = attemptsWith(RETRY_DELAYS_S);

export type NextStep =
  | { kind: "again" }
  | { kind: "delay"; seconds: number }
  | { kind: "dead-letter" };

/**
 * Waiting has an end, because a call may time out for one event for ever. After it, every error counts as an attempt.
 * RabbitMQ takes a message that an ordered service holds back every 30 minutes; that wait ends before the delivery limit
 * would make a dead letter without the real cause.
 */
export const mayWait = (
  { waitedMs, deliveryCount }: Pick<DeliveryState, "waitedMs" | "deliveryCount">,
  isOrdered: boolean,
): boolean => waitedMs < DAY_MS && !(isOrdered && deliveryCount >= DELIVERY_LIMIT - 4);

/** A waiting event should notice soon that a service is back. */
const LONGEST_WAIT_S = 10;

/** The retry queues in which events wait: the short ones, or else an additional one. */
export function selectWaitDelays(delays: readonly number[]): readonly number[] {
  const short = delays.filter((seconds) => seconds <= LONGEST_WAIT_S);
  return short.length > 0 ? short : [LONGEST_WAIT_S];
}

/** The next wait in seconds. It is at most as long as all earlier ones together, so it doubles. */
export function nextWait(
  waitedMs: number,
  delays: readonly number[] = RETRY_DELAYS_S,
): number {
  const waits = selectWaitDelays(delays);
  return Math.max(
    Math.min(...waits),
    ...waits.filter((seconds) => seconds * 1000 <= waitedMs),
  );
}
