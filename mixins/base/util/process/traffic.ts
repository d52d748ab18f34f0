/**
 * Counts the events that a node's services publish and handle. The node writes the rates of the last minute into its
 * heartbeat, from which other nodes read them.
 */
import { MINUTE_MS } from "../time/clock.ts";
import { countDuration, type Durations } from "../values/durations.ts";

/**
 * The maximum number of counters for each figure, which keeps the node's status report small even if the application
 * has very many event types. Beyond this limit, a service's new event types share one counter without a type name.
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
  /** The event type, or an empty string for the events that were not counted by type. */
  eventType: string;
  perMinute: number;
  /** The handling times of the counted events. Only the figure `handled` has them. */
  durations?: Durations;
}

interface Counter extends Pick<Rate, "service" | "figure" | "eventType"> {
  total: number;
  durations: Durations;
}

export class Traffic {
  readonly #counters = new Map<string, Counter>();
  readonly #counterCounts = { published: 0, handled: 0, failed: 0, handlingMs: 0 };
  /**
   * Earlier copies of the counters, each with its `performance.now()` time, oldest first. The rates are measured from
   * the first entry. That entry is removed when the second one is a minute old, so the rates cover about the last
   * minute.
   */
  readonly #snapshots = [{ at: performance.now(), counters: [] as Counter[] }];

  /** @param durationMs the event's handling time, if a handler has run */
  add(
    service: string,
    figure: TrafficMetric,
    amount = 1,
    eventType = "",
    durationMs?: number,
  ): void {
    const key = `${service} ${figure} ${eventType}`;
    let counter = this.#counters.get(key);
    if (!counter) {
      if (eventType && this.#counterCounts[figure] >= MAX_COUNTERS)
        return this.add(service, figure, amount, "", durationMs);
      counter = { service, figure, eventType, total: 0, durations: {} };
      this.#counters.set(key, counter);
      this.#counterCounts[figure]++;
    }
    counter.total += amount;
    if (durationMs !== undefined) countDuration(counter.durations, durationMs);
  }

  /** Returns the rates. A rate of 0 is included only for `published`, from which the known event types are read. */
  measure(now = performance.now()): Rate[] {
    const counters = [...this.#counters.values()].map((counter) => ({
      ...counter,
      durations: { ...counter.durations },
    }));
    this.#snapshots.push({ at: now, counters });
    while (now - (this.#snapshots[1]?.at ?? now) >= MINUTE_MS) this.#snapshots.shift();
    const { at = now, counters: earlier = [] } = this.#snapshots[0] ?? {};
    const minutes = Math.max(1, (now - at) / MINUTE_MS);
    return counters
      .map(({ total, durations, ...labels }, index) => ({
        ...labels,
        perMinute: (total - (earlier[index]?.total ?? 0)) / minutes,
        ...(labels.figure === "handled" && {
          durations: subtractDurations(durations, earlier[index]?.durations),
        }),
      }))
      .filter(({ figure, perMinute }) => figure === "published" || perMinute > 0);
  }
}

const subtractDurations = (durations: Durations, earlier: Durations = {}): Durations =>
  Object.fromEntries(
    Object.entries(durations)
      .map(([bucket, count]) => [bucket, count - (earlier[Number(bucket)] ?? 0)])
      .filter(([, count]) => count),
  );
