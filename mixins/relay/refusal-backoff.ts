/**
 * Decides when the relay retries outbox rows that RabbitMQ has refused (nacked). RabbitMQ refuses a message if one of
 * its queues is full, even though the other queues have stored it. Every retry gives those other queues a duplicate. So
 * only the first refused row of each routing key is retried, with growing pauses, while the rest wait in the outbox.
 */

import { backOff } from "../base/util/time/back-off.ts";
import type { OutboxRow } from "../outbox/row.ts";

/** The pause before the first retry of a row that RabbitMQ has refused. */
export const FIRST_PAUSE_MS = 1_000;
const LONGEST_PAUSE_MS = 300_000;
const PAUSE_AFTER_FAILED_SWEEP_MS = 5_000;

/**
 * Returns the milliseconds until a refused row may be retried. Returns 0 if its last attempt lies in the future,
 * because another node's clock wrote that time.
 */
export function computeWaitMs(
  { refused }: Pick<OutboxRow, "refused">,
  now: number,
): number {
  if (!refused) return 0;
  const elapsedMs = now - refused.lastTriedAt.getTime();
  return elapsedMs < 0 ? 0 : Math.max(0, computeBackoffMs(refused.count) - elapsedMs);
}

/**
 * Returns the pause before the next retry of a row that was refused `refusalCount` times: 1 s, 2 s, 4 s and so on, up
 * to 5 minutes.
 */
export const computeBackoffMs = (refusalCount: number): number =>
  backOff(refusalCount - 1, FIRST_PAUSE_MS, LONGEST_PAUSE_MS);

/**
 * The relay stops retrying a row that RabbitMQ keeps refusing after this fraction of the time for which consumers
 * remember handled events, such as 27 of 30 days. Each retry gives the other queues a duplicate, and their consumers
 * must still be able to recognise the last one.
 */
const MAX_SHARE_OF_RETENTION = 0.9;

export const REFUSED_TOO_LONG =
  "A queue has refused it for so long that consumers which have handled it may not recognise another copy.";

/**
 * Returns whether a row that RabbitMQ keeps refusing is too old to be retried. Each retry gives the queues that are not
 * full a duplicate, and their consumers remember a handled event only for `inboxRetentionMs`.
 */
export function isRefusedTooLong(
  { refused, arrived }: Pick<OutboxRow, "refused" | "arrived">,
  now: number,
  inboxRetentionMs: number,
): boolean {
  const writtenAt = arrived.t * 1_000;
  return (
    refused !== undefined && now - writtenAt > inboxRetentionMs * MAX_SHARE_OF_RETENTION
  );
}

/** A routing key whose rows RabbitMQ is still refusing. */
export interface RefusedKey {
  routingKey: string;
  /** The milliseconds until the next retry. */
  waitMs: number;
}

/**
 * Tracks the routing keys that RabbitMQ refuses, and when the next retry of each key is due. The retries are made by
 * the sweep, the relay's search for unpublished rows. All times are milliseconds on the monotonic clock.
 */
export class RefusalBackoff {
  #dueAt = new Map<string, number>();
  /**
   * The routing keys that RabbitMQ has refused since the current sweep (the search for unpublished rows) began. That
   * sweep may not have seen their rows, so these keys stay scheduled for a retry when it ends.
   */
  readonly #recentKeys = new Set<string>();

  get routingKeys(): string[] {
    return [...this.#dueAt.keys()].sort();
  }

  isDue(now: number): boolean {
    return [...this.#dueAt.values()].some((dueAt) => dueAt <= now);
  }

  /** Schedules a retry for the routing key. Call it after RabbitMQ's refusal has been stored in the outbox row. */
  add(routingKey: string, now: number): void {
    this.#recentKeys.add(routingKey);
    if (!this.#dueAt.has(routingKey)) this.#dueAt.set(routingKey, now + FIRST_PAUSE_MS);
  }

  onSweepStart(): void {
    this.#recentKeys.clear();
  }

  onSweepFailure(now: number): void {
    for (const key of this.#dueAt.keys())
      this.#dueAt.set(key, now + PAUSE_AFTER_FAILED_SWEEP_MS);
  }

  onSweepEnd(refusedKeys: readonly RefusedKey[], now: number): void {
    const keysByDescendingWait = refusedKeys.toSorted((a, b) => b.waitMs - a.waitMs);
    this.#dueAt = new Map([
      ...[...this.#recentKeys].map((key) => [key, now + FIRST_PAUSE_MS] as const),
      ...keysByDescendingWait.map(
        ({ routingKey, waitMs }) => [routingKey, now + waitMs] as const,
      ),
    ]);
  }
}
