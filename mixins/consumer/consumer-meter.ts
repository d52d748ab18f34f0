/** Counts a consumer's results, for its own decisions and for the metrics. */
import type { DeliveryState } from "../amqp/delivery.ts";
import type { Backbone } from "../backbone.ts";
import type { ConsumerReport } from "../util/process/activity.ts";
import type { Work } from "./work-item.ts";

/** An event that still waits is postponed again within this time, which covers its delay plus a call that times out. */
const WAITING_MS = 30_000;

/** The label `result` of each counter. */
const RESULTS = {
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
  /** Until then, events count as waiting for something. Monotonic milliseconds. */
  #waitingUntil = 0;
  /** The first and the latest time at which an event was postponed again, without a gap of `WAITING_MS`. */
  #streak: { code: string; first: number; latest: number } | undefined;
  #failures = 0;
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

  received({ attempts, waitedMs, deliveryCount }: DeliveryState): void {
    const { activity } = this.#backbone;
    activity.steps++;
    if ((attempts > 0 || waitedMs > 0) && deliveryCount === 0)
      activity.countRetry(this.#consumer, -1);
  }

  /** A transaction was committed. @param since monotonic milliseconds */
  handled(works: readonly Work[], since: number): void {
    const { activity, metrics, clock, registry } = this.#backbone;
    const consumer = this.#consumer;
    const tookMs = performance.now() - since;
    metrics.observe("consumer.transaction.seconds", tookMs / 1000, { consumer });
    activity.traffic.add(consumer, "handled", works.length);
    activity.traffic.add(consumer, "handlingMs", works.length * tookMs);
    const now = clock().getTime();
    const ageOf = ({ event }: Work): number =>
      Math.max(0, now - event.timestamp.getTime()) / 1000;
    // Ignored events wait on purpose, and have no effect that could be late.
    for (const work of works.filter(({ handler }) => handler))
      metrics.observe("consumer.lag.seconds", ageOf(work), { consumer });
    this.count("handled", works.length);
    const foreign = works.filter(({ event }) => !registry.event(event.eventType)).length;
    this.counts.foreign += foreign;
    if (foreign > 0) metrics.increment("consumer.foreign.total", { consumer }, foreign);
  }

  count(counter: keyof typeof RESULTS, by = 1): void {
    const labels = { consumer: this.#consumer, result: RESULTS[counter] };
    this.counts[counter] += by;
    this.#backbone.metrics.increment("consumer.messages.total", labels, by);
  }
  /** @param code of the error @param waitedMs by this event so far */
  postponed(code: string, waitedMs: number): void {
    this.count("postponed");
    this.#waitingUntil = performance.now() + WAITING_MS;
    if (waitedMs === 0) return;
    const latest = performance.now();
    this.#streak = { code, first: this.#currentStreak?.first ?? latest, latest };
  }
  countRetry(change: 1 | -1): void {
    this.#backbone.activity.countRetry(this.#consumer, change);
  }
  failed(eventType: string): void {
    this.#failures++;
    this.#backbone.activity.traffic.add(this.#consumer, "failed");
    const labels = { consumer: this.#consumer, event_type: eventType };
    this.#backbone.metrics.increment("consumer.attempts.failed.total", labels);
  }

  report(): Pick<ConsumerReport, "results" | "postponed"> {
    const { handled, duplicates, postponed, deadLettered, refused } = this.counts;
    const streak = this.#currentStreak;
    return {
      results: handled + duplicates + postponed + deadLettered + refused + this.#failures,
      postponed: streak && { code: streak.code, forMs: streak.latest - streak.first },
    };
  }

  get #currentStreak() {
    const streak = this.#streak;
    return streak && performance.now() - streak.latest < WAITING_MS ? streak : undefined;
  }

  /** Called when metrics are read. */
  sample(waiting: readonly Work[], paused: boolean): void {
    const { metrics, clock } = this.#backbone;
    const consumer = this.#consumer;
    const times = waiting.map(({ event }) => event.timestamp.getTime());
    const age = times.length === 0 ? 0 : (clock().getTime() - Math.min(...times)) / 1000;
    metrics.set("consumer.oldest.seconds", Math.max(0, age), { consumer });
    const isWaiting = paused || performance.now() < this.#waitingUntil;
    metrics.set("consumer.paused", isWaiting ? 1 : 0, { consumer });
  }
}
