/**
 * The retry policy for events. A failed handler runs again immediately, and then once after each configured delay. If
 * it still fails, the event becomes a dead letter. During an outage, an event waits for up to a day without using up an
 * attempt.
 */
import type { DeliveryState } from "../base/amqp/delivery.ts";
import { DELIVERY_LIMIT, RETRY_DELAYS_S } from "../base/amqp/names.ts";
import { DAY_MS } from "../base/util/time/clock.ts";

/**
 * Returns what follows a failed attempt: an immediate retry, a delayed retry, or a dead letter.
 * @param attempt the number of the attempt that has failed, starting at 1
 * @param delays the retry delays in seconds, by default 1, 2, 4 and 8
 */
export function nextStep(
  attempt: number,
  delays: readonly number[] = RETRY_DELAYS_S,
): NextStep {
  if (attempt <= 1) return { kind: "again" };
  const seconds = delays[attempt - 2];
  return seconds === undefined ? { kind: "dead-letter" } : { kind: "delay", seconds };
}

/** Returns how many attempts an event gets: the first attempt, one immediate retry, and one retry after each delay. */
export const countMaxAttempts = (delays: readonly number[]): number => 2 + delays.length;
/** The number of attempts that an event gets with the default delays, which is six. */
export const MAX_ATTEMPTS = countMaxAttempts(RETRY_DELAYS_S);

export type NextStep =
  { kind: "again" } | { kind: "delay"; seconds: number } | { kind: "dead-letter" };

/**
 * Returns whether an event may keep waiting for an unavailable service without using up attempts. The limit is one day,
 * because a call that always times out would otherwise be retried for ever.
 *
 * A service that handles events in order has a second limit. It keeps the waiting message unacknowledged, so RabbitMQ
 * redelivers it every 30 minutes. The waiting ends shortly before the queue's delivery limit, at which RabbitMQ would
 * dead-letter the message without its real error.
 */
export const mayWaitForOutage = (
  { waitedMs, deliveryCount }: Pick<DeliveryState, "waitedMs" | "deliveryCount">,
  isOrdered: boolean,
): boolean => waitedMs < DAY_MS && !(isOrdered && deliveryCount >= DELIVERY_LIMIT - 4);

/**
 * The longest delay between two tries during an outage. It is short, so that events continue soon after the outage
 * ends.
 */
const MAX_OUTAGE_DELAY_S = 10;

/**
 * Returns the retry delays that events use during an outage: those of at most 10 seconds. If there are none, a delay of
 * 10 seconds is added.
 */
export function selectOutageDelays(delays: readonly number[]): readonly number[] {
  const shortDelays = delays.filter((seconds) => seconds <= MAX_OUTAGE_DELAY_S);
  return shortDelays.length > 0 ? shortDelays : [MAX_OUTAGE_DELAY_S];
}

/**
 * Returns how many seconds an event waits next during an outage. Of the delays up to 10 seconds, it takes the longest
 * that does not exceed the time already waited, or else the shortest. With the default delays, the waits are 1, 1, 2,
 * 4, 8, 8 and so on.
 */
export function nextOutageDelay(
  waitedMs: number,
  delays: readonly number[] = RETRY_DELAYS_S,
): number {
  const outageDelays = selectOutageDelays(delays);
  return Math.max(
    Math.min(...outageDelays),
    ...outageDelays.filter((seconds) => seconds * 1000 <= waitedMs),
  );
}
