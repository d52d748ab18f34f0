/** Counts and times the calls of actions, or of handlers of Moleculer's events. */
import type { Context } from "moleculer";
import { Durations } from "./durations.ts";
import { type Family, type Labels, type Sample, withRate } from "./family.ts";

export type Handler = (ctx: Context) => Promise<unknown>;

/** Counters by their labels. */
export class Tally {
  readonly #samples = new Map<string, Sample>();

  /** @param key identifies the labels */
  add(key: string, labels: Labels, by = 1): void {
    const sample = this.#samples.get(key);
    if (sample) sample.value += by;
    else this.#samples.set(key, { labels, value: by });
  }

  family(name: string, help: string): Family {
    return withRate({ name, help, read: () => [...this.#samples.values()] });
  }
}

interface Series {
  labels: Labels;
  total: number;
  active: number;
  durations: Durations;
}

export class Calls {
  readonly #series = new Map<string, Series>();
  readonly #errors = new Tally();

  /** Per call this costs a look-up by the caller and two readings of the clock. */
  wrap(next: Handler, labels: Labels): Handler {
    const byCaller = new Map<Context["caller"], Series>();
    return (ctx) => {
      let series = byCaller.get(ctx.caller);
      if (!series) {
        series = this.#seriesOf({ ...labels, caller: String(ctx.caller) });
        byCaller.set(ctx.caller, series);
      }
      return this.#time(series, next, ctx);
    };
  }

  /** @param prefix such as `moleculer_request` @param what such as `Calls of actions` */
  families(prefix: string, what: string): Family[] {
    const all = (): Series[] => [...this.#series.values()];
    const of = (field: "total" | "active") => () =>
      all().map((one) => ({ labels: one.labels, value: one[field] }));
    const times = () =>
      all().flatMap(({ labels, durations }) =>
        durations.samples(labels, performance.now()),
      );
    return [
      withRate({ name: `${prefix}_total`, help: `${what}.`, read: of("total") }),
      { name: `${prefix}_active`, help: `${what} that are running.`, read: of("active") },
      this.#errors.family(`${prefix}_error_total`, `${what} that ended in an error.`),
      withRate(
        {
          name: `${prefix}_time`,
          help: `${what}: milliseconds.`,
          suffixes: Durations.suffixes,
          read: times,
        },
        "_count",
      ),
    ];
  }

  /** Moleculer wraps a remote action once per node and again when a node returns; they all share a series. */
  #seriesOf(labels: Labels): Series {
    const key = JSON.stringify(labels);
    const series = this.#series.get(key) ?? {
      labels,
      total: 0,
      active: 0,
      durations: new Durations(),
    };
    this.#series.set(key, series);
    return series;
  }

  async #time(series: Series, next: Handler, ctx: Context): Promise<unknown> {
    const since = performance.now();
    series.total++;
    series.active++;
    try {
      return await next(ctx);
    } catch (error) {
      const { name, code, type } = (error ?? {}) as Record<string, unknown>;
      const labels = {
        ...series.labels,
        errorName: String(name),
        errorCode: String(code),
        errorType: String(type),
      };
      this.#errors.add(JSON.stringify(labels), labels);
      throw error;
    } finally {
      const now = performance.now();
      series.active--;
      series.durations.add(now - since, now);
    }
  }
}
