/** Counts what the services of a node publish and handle. Its heartbeat tells the others the rates of the last minute. */
import { MINUTE_MS } from "../time/clock.ts";

/** Without contracts, event types are not limited, but a heartbeat is. Further types count without their name. */
const MOST_KEYS = 1_000;

/** `handlingMs` adds up, for each handled event, the time that its transaction took. */
export type Figure = "published" | "handled" | "failed" | "handlingMs";

export interface Rate {
  service: string;
  figure: Figure;
  /** Only of `published`. */
  eventType: string;
  perMinute: number;
}

export class Traffic {
  readonly #totals = new Map<string, Omit<Rate, "perMinute"> & { total: number }>();
  /** The totals at earlier heartbeats. The first is the latest that is a minute old. Monotonic milliseconds. */
  readonly #earlier = [{ at: performance.now(), totals: [] as number[] }];

  add(service: string, figure: Figure, by = 1, eventType = ""): void {
    const key = `${service} ${figure} ${eventType}`;
    const known = this.#totals.get(key);
    if (known) known.total += by;
    else if (eventType && this.#totals.size >= MOST_KEYS) this.add(service, figure, by);
    else this.#totals.set(key, { service, figure, eventType, total: by });
  }

  measure(now = performance.now()): Rate[] {
    const all = [...this.#totals.values()];
    this.#earlier.push({ at: now, totals: all.map(({ total }) => total) });
    while (now - (this.#earlier[1]?.at ?? now) >= MINUTE_MS) this.#earlier.shift();
    const { at = now, totals = [] } = this.#earlier[0] ?? {};
    const minutes = Math.max(1, (now - at) / MINUTE_MS);
    return all.map(({ total, ...counted }, index) => ({
      ...counted,
      perMinute: (total - (totals[index] ?? 0)) / minutes,
    }));
  }
}
