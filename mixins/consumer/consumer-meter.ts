/** Counts what happens to a consumer's messages, for the metrics and the health check. */

import type { Backbone } from "../backbone.ts";
import type { DeliveryState } from "../base/amqp/delivery.ts";
import type { ConsumerReport } from "../base/util/process/activity.ts";
import type { WorkItem } from "./work-item.ts";

/**
 * An event that is still waiting for an unavailable service is tried and postponed again within this time, which covers
 * its retry delay plus a call that times out. So after this long without a postponement, no event counts as waiting.
 */
const POSTPONE_WINDOW_MS = 30_000;

/** The value of the metric label `result` for each counter. */
const RESULT_LABELS = {
  handled: "handled",
  duplicates: "duplicate",
  retried: "retried",
  postponed: "postponed",
  deadLettered: "dead_lettered",
  refused: "refused",
} as const;

export class ConsumerMeter {
  readonly #backbone: Backbone;
  readonly #consumer: string;
  /**
   * Until this `performance.now()` time, the metrics report that events are waiting for an unavailable service or
   * server.
   */
  #postponedUntil = 0;
  /**
   * The current series of repeatedly postponed events: the last error code, and the times of the first and the latest
   * postponement. The series ends after `POSTPONE_WINDOW_MS` without a postponement.
   */
  #postponeStreak: { code: string; first: number; latest: number } | undefined;
  #failureCount = 0;
  readonly counts = {
    handled: 0,
    duplicates: 0,
    retried: 0,
    postponed: 0,
    deadLettered: 0,
    refused: 0,
    foreign: 0,
    pauses: 0,
    fallbacks: 0,
  };

  constructor(backbone: Backbone, consumer: string) {
    this.#backbone = backbone;
    this.#consumer = consumer;
  }

  onReceived({ attempts, waitedMs, deliveryCount }: DeliveryState): void {
    const { activity } = this.#backbone;
    activity.steps++;
    if ((attempts > 0 || waitedMs > 0) && deliveryCount === 0)
      activity.countRetry(this.#consumer, -1);
  }

  /**
   * Updates the metrics after a transaction has committed these events.
   * @param startedAt when the transaction began, by `performance.now()`
   */
  onCommitted(items: readonly WorkItem[], startedAt: number): void {
    const { activity, metrics, clock, registry } = this.#backbone;
    const consumer = this.#consumer;
    const durationMs = performance.now() - startedAt;
    metrics.observe("consumer.transaction.seconds", durationMs / 1000, { consumer });
    // An event's handling time is its own handler's time, plus what the whole transaction has waited for, such as the
    // commit. So a slow handler doesn't make the other event types of its batch look slow.
    const sharedMs = items.reduce((ms, { timing }) => ms - timing.handlerMs, durationMs);
    for (const { event, handler, timing } of items) {
      const ownMs = handler && sharedMs + timing.handlerMs;
      activity.traffic.add(consumer, "handled", 1, event.eventType, ownMs);
    }
    activity.traffic.add(consumer, "handlingMs", items.length * durationMs);
    const now = clock().getTime();
    const ageInSeconds = ({ event }: WorkItem): number =>
      Math.max(0, now - event.timestamp.getTime()) / 1000;
    // Events without a handler are left out of the lag metric, because the consumer delays them on purpose to batch
    // them, and nobody waits for them.
    for (const item of items.filter(({ handler }) => handler))
      metrics.observe("consumer.lag.seconds", ageInSeconds(item), { consumer });
    this.count("handled", items.length);
    const foreignCount = items.filter(
      ({ event }) => !registry.event(event.eventType),
    ).length;
    this.counts.foreign += foreignCount;
    if (foreignCount > 0)
      metrics.increment("consumer.foreign.total", { consumer }, foreignCount);
  }

  count(counter: keyof typeof RESULT_LABELS, amount = 1): void {
    const labels = { consumer: this.#consumer, result: RESULT_LABELS[counter] };
    this.counts[counter] += amount;
    this.#backbone.metrics.increment("consumer.messages.total", labels, amount);
  }
  /**
   * Counts an event that was postponed because a service or server is unavailable.
   * @param code the code of the error that reported the outage
   * @param waitedMs how long this event has already waited
   */
  onPostponed(code: string, waitedMs: number): void {
    this.count("postponed");
    this.#postponedUntil = performance.now() + POSTPONE_WINDOW_MS;
    if (waitedMs === 0) return;
    const now = performance.now();
    this.#postponeStreak = {
      code,
      first: this.#currentStreak?.first ?? now,
      latest: now,
    };
  }
  countRetry(change: 1 | -1): void {
    this.#backbone.activity.countRetry(this.#consumer, change);
  }
  onFailed(eventType: string): void {
    this.#failureCount++;
    this.#backbone.activity.traffic.add(this.#consumer, "failed", 1, eventType);
    const labels = { consumer: this.#consumer, event_type: eventType };
    this.#backbone.metrics.increment("consumer.attempts.failed.total", labels);
  }

  report(): Pick<ConsumerReport, "results" | "postponed"> {
    const { handled, duplicates, postponed, deadLettered, refused } = this.counts;
    const streak = this.#currentStreak;
    return {
      results:
        handled + duplicates + postponed + deadLettered + refused + this.#failureCount,
      postponed: streak && { code: streak.code, forMs: streak.latest - streak.first },
    };
  }

  get #currentStreak() {
    const streak = this.#postponeStreak;
    return streak && performance.now() - streak.latest < POSTPONE_WINDOW_MS
      ? streak
      : undefined;
  }

  /**
   * Sets the gauges for the age of the oldest buffered event, and for whether the consumer is waiting for an outage to
   * end.
   */
  sample(bufferedItems: readonly WorkItem[], isPaused: boolean): void {
    const { metrics, clock } = this.#backbone;
    const consumer = this.#consumer;
    const times = bufferedItems.map(({ event }) => event.timestamp.getTime());
    const age = times.length === 0 ? 0 : (clock().getTime() - Math.min(...times)) / 1000;
    metrics.set("consumer.oldest.seconds", Math.max(0, age), { consumer });
    const isWaiting = isPaused || performance.now() < this.#postponedUntil;
    metrics.set("consumer.paused", isWaiting ? 1 : 0, { consumer });
  }
}
