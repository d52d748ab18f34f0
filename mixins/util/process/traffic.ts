/**
 * Counts the events that a node's services publish and handle. The node writes the rates of the last minute into its
 * heartbeat, from which other nodes read them.
 */
import { MINUTE_MS } from "../time/clock.ts";

/**
 * The maximum number of counters, which keeps the node's status report small even if the application publishes very
 * many event types. Beyond this limit, a service's new event types share one counter without a type name.
 */
const MAX_COUNTERS = 1_000;

/**
 * What a counter measures. The first three are numbers of events. `handlingMs` is the sum of the transaction times of
 * the handled events.
 */
export type TrafficMetric = "published" | "handled" | "failed" | "handlingMs";

export interface Rate {
  service: string;
  figure: TrafficMetric;
  /** The event type if `figure` is `published`, and otherwise an empty string. */
  eventType: string;
  perMinute: number;
}

export class Traffic {
  readonly #totals = new Map<string, Omit<Rate, "perMinute"> & { total: number }>();
  /**
   * Earlier values of the counters, each with its `performance.now()` time, oldest first. The rates are measured from
   * the first entry. That entry is removed when the second one is a minute old, so the rates cover about the last
   * minute.
   */
  readonly #snapshots = [{ at: performance.now(), totals: [] as number[] }];

  add(service: string, figure: TrafficMetric, amount = 1, eventType = ""): void {
    const key = `${service} ${figure} ${eventType}`;
    const counter = this.#totals.get(key);
    if (counter) counter.total += amount;
    else if (eventType && this.#totals.size >= MAX_COUNTERS)
      this.add(service, figure, amount);
    else this.#totals.set(key, { service, figure, eventType, total: amount });
  }

  measure(now = performance.now()): Rate[] {
    const counters = [...this.#totals.values()];
    this.#snapshots.push({ at: now, totals: counters.map(({ total }) => total) });
    while (now - (this.#snapshots[1]?.at ?? now) >= MINUTE_MS) this.#snapshots.shift();
    const { at = now, totals = [] } = this.#snapshots[0] ?? {};
    const minutes = Math.max(1, (now - at) / MINUTE_MS);
    return counters.map(({ total, ...labels }, index) => ({
      ...labels,
      perMinute: (total - (totals[index] ?? 0)) / minutes,
    }));
  }
}
