/**
 * Collects the metrics of a node. A sampler is a function that is called regularly to update gauges. `serveThrough`
 * connects the metrics to an exporter.
 */
import { withTimeout } from "../util/time/in-time.ts";
import { METRICS } from "./library-metrics.ts";
import type { Labels, MetricDef, MetricName, MetricTable } from "./metric-table.ts";

export type Sampler = () => void | Promise<void>;
/** A function that updates one metric: it adds to a counter, sets a gauge, or records a value in a histogram. */
export type Instrument = (
  value: number,
  labels: Readonly<Record<string, string>>,
) => void;
const SAMPLE_INTERVAL_MS = 5_000;
/** How long `refresh` waits for new values. If a server takes longer, the previous values are reported. */
const REFRESH_TIMEOUT_MS = 1_000;

export interface MetricsOptions {
  /** The prefix of every metric's name in Prometheus format. The default is `backbone_`. */
  prefix?: string;
  /**
   * The declarations of your own metrics. Also add them to the interface `MetricTypes`, so that the compiler knows
   * their names and labels.
   */
  tables?: readonly MetricTable[];
}

function mergeTables(tables: readonly MetricTable[]): MetricTable {
  const mergedTable: Record<string, MetricDef> = {};
  for (const [name, def] of tables.flatMap((table) => Object.entries(table))) {
    if (name in mergedTable) throw new Error(`The metric ${name} is declared twice.`);
    mergedTable[name] = def;
  }
  return mergedTable;
}

/** Records the metrics of a node. Recording does nothing until `serveThrough` has enabled the metrics. */
export class Metrics {
  /** The declarations of all metrics by name. They are available even if metrics are disabled. */
  readonly table: MetricTable;
  readonly #prefix: string;
  readonly #instruments = new Map<string, Instrument>();
  readonly #samplers = new Set<Sampler>();
  readonly #onDemandSamplers = new Set<Sampler>();
  readonly #runningSamplers = new Set<Sampler>();
  #isRefreshedOnRead = false;
  #refreshedAt = Number.NEGATIVE_INFINITY;
  #refreshing: Promise<void> = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;

  /** @throws Error if the prefix is invalid, or if a metric is declared twice */
  constructor({ prefix = "backbone_", tables = [] }: MetricsOptions = {}) {
    if (!/^([a-z_]\w*)?$/i.test(prefix))
      throw new Error(
        `The prefix of metrics must consist of letters, digits and _, and not begin with a digit: "${prefix}".`,
      );
    this.#prefix = prefix;
    this.table = mergeTables([METRICS, ...tables]);
  }

  /**
   * Enables the metrics, and connects them to an exporter.
   * @param create registers one metric with the exporter under its full name, and returns the function that updates it
   * @param readersRefresh true if the exporter calls `refresh` before it reads the metrics
   */
  serveThrough(
    create: (name: string, def: MetricDef) => Instrument,
    { readersRefresh = false } = {},
  ): void {
    this.#isRefreshedOnRead = readersRefresh;
    for (const [name, def] of Object.entries(this.table))
      this.#instruments.set(name, create(this.prometheusName(name), def));
  }

  get isEnabled(): boolean {
    return this.#instruments.size > 0;
  }

  /** Returns the exported name of a metric. For example, `outbox.pending` becomes `backbone_outbox_pending`. */
  prometheusName(name: string): string {
    return this.#prefix + name.replaceAll(".", "_");
  }

  increment<N extends MetricName>(name: N, labels: Labels<N>, amount = 1): void {
    this.#instruments.get(name)?.(amount, labels);
  }
  set<N extends MetricName>(name: N, value: number, labels: Labels<N>): void {
    this.#instruments.get(name)?.(value, labels);
  }
  /**
   * Records a value in a histogram.
   * @param value in the unit with which the metric's name ends, such as seconds
   */
  observe<N extends MetricName>(name: N, value: number, labels: Labels<N>): void {
    this.#instruments.get(name)?.(value, labels);
  }

  /**
   * Registers a function that updates gauges. If metrics are enabled, it is called every 5 s, even after it has thrown.
   * @returns a function that unregisters the sampler
   */
  sample(sampler: Sampler): () => void {
    this.#samplers.add(sampler);
    return () => this.#samplers.delete(sampler);
  }

  /**
   * Registers an expensive function that updates gauges. It is called at most once every `everyMs`.
   * @returns a function that unregisters the sampler
   */
  sampleEvery(everyMs: number, sampler: Sampler): () => void {
    let nextRunAt = 0;
    return this.sample(() => {
      if (performance.now() < nextRunAt) return;
      nextRunAt = performance.now() + everyMs;
      return sampler();
    });
  }

  /**
   * Registers a function that updates gauges by querying a server. If the exporter calls `refresh` before it reads the
   * metrics, the function runs only then. Otherwise it runs every 5 s.
   * @returns a function that unregisters the sampler
   */
  sampleForReaders(sampler: Sampler): () => void {
    this.#onDemandSamplers.add(sampler);
    return () => this.#onDemandSamplers.delete(sampler);
  }

  /**
   * Updates the gauges that need a query, unless their values are less than 5 s old. Call it before reading the
   * metrics. Never rejects.
   */
  refresh(): Promise<void> {
    if (this.#timer && performance.now() - this.#refreshedAt >= SAMPLE_INTERVAL_MS) {
      this.#refreshedAt = performance.now();
      const sampling = this.#runAll(this.#onDemandSamplers);
      this.#refreshing = withTimeout(REFRESH_TIMEOUT_MS, sampling, Error).catch(() => {});
    }
    return this.#refreshing;
  }

  /** Starts the timer that updates the gauges every 5 s. */
  start(): void {
    if (!this.isEnabled) return;
    const sample = () =>
      void (this.#isRefreshedOnRead ? this.#runAll(this.#samplers) : this.sampleNow());
    this.#timer ??= setInterval(sample, SAMPLE_INTERVAL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  /**
   * Runs a sampler, unless its previous call is still running. Otherwise the calls would pile up while a server is
   * unavailable.
   */
  async #run(sampler: Sampler): Promise<void> {
    if (this.#runningSamplers.has(sampler)) return;
    this.#runningSamplers.add(sampler);
    try {
      await sampler();
    } finally {
      this.#runningSamplers.delete(sampler);
    }
  }

  async #runAll(samplers: Iterable<Sampler>): Promise<void> {
    await Promise.allSettled([...samplers].map((sampler) => this.#run(sampler)));
  }

  sampleNow(): Promise<void> {
    return this.#runAll([...this.#samplers, ...this.#onDemandSamplers]);
  }
}
