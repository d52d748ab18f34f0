/**
 * Decides when rows that a queue has refused are tried again. RabbitMQ refuses a message if one of its queues is full,
 * although the others have stored it, so every attempt gives those a duplicate. Refused rows therefore wait in their
 * outbox, and only the first one of each routing key is tried, with growing pauses.
 */

import type { OutboxRow } from "../outbox/row.ts";
import { backOff } from "../util/time/back-off.ts";

/** Milliseconds. */
export const FIRST_PAUSE_MS = 1_000;
const LONGEST_PAUSE_MS = 300_000;
const AFTER_FAILURE_MS = 5_000;

/** Milliseconds until the row is due. A last attempt in the future comes from another clock, and delays nothing. */
export function waitOf({ refused }: Pick<OutboxRow, "refused">, now: number): number {
  if (!refused) return 0;
  const since = now - refused.lastTriedAt.getTime();
  return since < 0 ? 0 : Math.max(0, pauseAfter(refused.count) - since);
}

/** @param count refusals of a row so far */
export const pauseAfter = (count: number): number =>
  backOff(count - 1, FIRST_PAUSE_MS, LONGEST_PAUSE_MS);

/** A refused row is given up after this share of the inbox's retention, which leaves time to handle its last copy. */
const SHARE_OF_RETENTION = 0.9;

export const REFUSED_TOO_LONG =
  "A queue has refused it for so long that consumers which have handled it may not recognise another copy.";

/** Consumers that got the first copy recognise another one only while their inbox has the entry. */
export function isRefusedTooLong(
  { refused, arrived, timestamp }: Pick<OutboxRow, "refused" | "arrived" | "timestamp">,
  now: number,
  inboxRetentionMs: number,
): boolean {
  // Rows of earlier versions have no time of arrival.
  const written = arrived ? arrived.t * 1_000 : timestamp.getTime();
  return refused !== undefined && now - written > inboxRetentionMs * SHARE_OF_RETENTION;
}

/** Rows of this routing key are still refused. */
export interface StillRefused {
  routingKey: string;
  /** Until the next attempt. */
  waitMs: number;
}

/** The routing keys with refused rows, and when the sweep has to run for them. Times are monotonic milliseconds. */
export class RefusalBackoff {
  #dueAt = new Map<string, number>();
  /** Rows with these routing keys were refused after the current sweep began, so it may not have seen them. */
  readonly #recent = new Set<string>();

  get routingKeys(): string[] {
    return [...this.#dueAt.keys()].sort();
  }

  isDue(now: number): boolean {
    return [...this.#dueAt.values()].some((at) => at <= now);
  }

  /** Call it when a refusal has been written into a row. */
  add(routingKey: string, now: number): void {
    this.#recent.add(routingKey);
    if (!this.#dueAt.has(routingKey)) this.#dueAt.set(routingKey, now + FIRST_PAUSE_MS);
  }

  sweepBegins(): void {
    this.#recent.clear();
  }

  sweepFailed(now: number): void {
    for (const key of this.#dueAt.keys()) this.#dueAt.set(key, now + AFTER_FAILURE_MS);
  }

  sweepEnds(left: readonly StillRefused[], now: number): void {
    const soonestLast = left.toSorted((a, b) => b.waitMs - a.waitMs);
    this.#dueAt = new Map([
      ...[...this.#recent].map((key) => [key, now + FIRST_PAUSE_MS] as const),
      ...soonestLast.map(({ routingKey, waitMs }) => [routingKey, now + waitMs] as const),
    ]);
  }
}
