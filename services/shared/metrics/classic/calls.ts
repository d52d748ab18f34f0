/** Counts and times the calls of Moleculer actions and event handlers. */
import type { Context } from "moleculer";
import { DurationHistogram } from "./durations.ts";
import { type Labels, type MetricFamily, type Sample, withRate } from "./family.ts";

export type Handler = (ctx: Context) => Promise<unknown>;

/** A counter that has a separate value for each combination of labels. */
export class LabelledCounter {
  readonly #samples = new Map<string, Sample>();

  /**
   * Increments the counter for these labels.
   * @param key a string that uniquely identifies the combination of labels
   */
  add(key: string, labels: Labels, amount = 1): void {
    const sample = this.#samples.get(key);
    if (sample) sample.value += amount;
    else this.#samples.set(key, { labels, value: amount });
  }

  family(name: string, help: string): MetricFamily {
    return withRate({ name, help, read: () => [...this.#samples.values()] });
  }
}

interface Series {
  labels: Labels;
  total: number;
  active: number;
  durations: DurationHistogram;
}

export class CallMetrics {
  readonly #series = new Map<string, Series>();
  readonly #errors = new LabelledCounter();

  /**
   * Wraps a handler so that its calls are counted and timed, separately for each calling service. The overhead per call
   * is one map lookup and two readings of the clock.
   */
  wrap(next: Handler, labels: Labels): Handler {
    const byCaller = new Map<Context["caller"], Series>();
    return (ctx) => {
      let series = byCaller.get(ctx.caller);
      if (!series) {
        series = this.#getSeries({ ...labels, caller: String(ctx.caller) });
        byCaller.set(ctx.caller, series);
      }
      return this.#time(series, next, ctx);
    };
  }

  /**
   * Returns the metric families for the number of calls, the running calls, their errors and their durations.
   * @param prefix the start of the metrics' names, such as `moleculer_request`
   * @param description the start of the help texts, such as `Calls of actions`
   */
  families(prefix: string, description: string): MetricFamily[] {
    const listSeries = (): Series[] => [...this.#series.values()];
    const createReader = (field: "total" | "active") => () =>
      listSeries().map((series) => ({ labels: series.labels, value: series[field] }));
    const readDurations = () =>
      listSeries().flatMap(({ labels, durations }) =>
        durations.samples(labels, performance.now()),
      );
    return [
      withRate({
        name: `${prefix}_total`,
        help: `${description}.`,
        read: createReader("total"),
      }),
      {
        name: `${prefix}_active`,
        help: `${description} that are running.`,
        read: createReader("active"),
      },
      this.#errors.family(
        `${prefix}_error_total`,
        `${description} that ended in an error.`,
      ),
      withRate(
        {
          name: `${prefix}_time`,
          help: `${description}: milliseconds.`,
          suffixes: DurationHistogram.suffixes,
          read: readDurations,
        },
        "_count",
      ),
    ];
  }

  /**
   * Returns the time series (the counters) for these labels, and creates it if needed. The series is looked up here
   * because several wrappers must share it: Moleculer wraps a remote action once for each node, and again when a node
   * reconnects.
   */
  #getSeries(labels: Labels): Series {
    const key = JSON.stringify(labels);
    const series = this.#series.get(key) ?? {
      labels,
      total: 0,
      active: 0,
      durations: new DurationHistogram(),
    };
    this.#series.set(key, series);
    return series;
  }

  async #time(series: Series, next: Handler, ctx: Context): Promise<unknown> {
    const startedAt = performance.now();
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
      series.durations.add(now - startedAt, now);
    }
  }
}
