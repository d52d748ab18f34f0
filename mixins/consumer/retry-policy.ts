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
 * An event waits for a day at most, because its call may time out for ever. After that, every error counts as an attempt. An
 * ordered service keeps a waiting message unacked, so RabbitMQ delivers it again every 30 minutes. That wait ends shortly before
 * the delivery limit, at which RabbitMQ would make a dead letter that lacks the real cause.
 */
export const mayWait = (
  { waitedMs, deliveryCount }: Pick<DeliveryState, "waitedMs" | "deliveryCount">,
  isOrdered: boolean,
): boolean => waitedMs < DAY_MS && !(isOrdered && deliveryCount >= DELIVERY_LIMIT - 4);

/** A waiting event should notice soon that a service is back. */
const LONGEST_WAIT_S = 10;

/** During an outage, events wait in the retry queues with short delays. A service that has none gets one for this purpose. */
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
