/** The metrics of a node, and the samplers that keep its gauges up to date. `serveThrough` says where they go. */
import { inTime } from "../util/time/in-time.ts";
import type { Labels, MetricDef, MetricName, MetricTable } from "./metric-table.ts";
import { METRICS } from "./table.ts";

export type Sampler = () => void | Promise<void>;
/** Adds to a counter, sets a gauge, or records a value in a histogram. */
export type Instrument = (
  value: number,
  labels: Readonly<Record<string, string>>,
) => void;
const SAMPLE_MS = 5_000;
/** A reader gets the previous values if a server takes longer, in milliseconds. */
const PATIENCE_MS = 1_000;

export interface MetricsOptions {
  /** The beginning of every name in Prometheus format. Default: `backbone_`. */
  prefix?: string;
  /** Metrics besides the backbone's own. Their names and labels become known to the compiler through `MetricTypes`. */
  tables?: readonly MetricTable[];
}

function merged(tables: readonly MetricTable[]): MetricTable {
  const all: Record<string, MetricDef> = {};
  for (const [name, def] of tables.flatMap((table) => Object.entries(table))) {
    if (name in all) throw new Error(`The metric ${name} is declared twice.`);
    all[name] = def;
  }
  return all;
}

/** Does nothing if metrics are disabled. */
export class Metrics {
  /** All declared metrics, even if metrics are disabled. */
  readonly table: MetricTable;
  readonly #prefix: string;
  readonly #instruments = new Map<string, Instrument>();
  readonly #samplers = new Set<Sampler>();
  readonly #forReaders = new Set<Sampler>();
  readonly #running = new Set<Sampler>();
  #readersRefresh = false;
  #refreshedAt = Number.NEGATIVE_INFINITY;
  #refreshing: Promise<void> = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;

  /** @throws Error if the prefix is invalid or a metric is declared twice */
  constructor({ prefix = "backbone_", tables = [] }: MetricsOptions = {}) {
    if (!/^([a-z_]\w*)?$/i.test(prefix))
      throw new Error(
        `The prefix of metrics must consist of letters, digits and _, and not begin with a digit: "${prefix}".`,
      );
    this.#prefix = prefix;
    this.table = merged([METRICS, ...tables]);
  }

  /**
   * Enables the metrics.
   * @param create registers one under its full name
   * @param readersRefresh whoever reads them calls `refresh` first
   */
  serveThrough(
    create: (name: string, def: MetricDef) => Instrument,
    { readersRefresh = false } = {},
  ): void {
    this.#readersRefresh = readersRefresh;
    for (const [name, def] of Object.entries(this.table))
      this.#instruments.set(name, create(this.prometheusName(name), def));
  }

  get isEnabled(): boolean {
    return this.#instruments.size > 0;
  }

  /** The name under which a metric of the table is served. */
  prometheusName(name: string): string {
    return this.#prefix + name.replaceAll(".", "_");
  }

  increment<N extends MetricName>(name: N, labels: Labels<N>, by = 1): void {
    this.#instruments.get(name)?.(by, labels);
  }
  set<N extends MetricName>(name: N, value: number, labels: Labels<N>): void {
    this.#instruments.get(name)?.(value, labels);
  }
  /** @param value in the unit at the end of the name: seconds */
  observe<N extends MetricName>(name: N, value: number, labels: Labels<N>): void {
    this.#instruments.get(name)?.(value, labels);
  }

  /** Calls `sampler` every 5 s while the broker is running, even after errors. @returns a function that ends it */
  sample(sampler: Sampler): () => void {
    this.#samplers.add(sampler);
    return () => this.#samplers.delete(sampler);
  }

  /** The same for an expensive sampler, which is called at most every `everyMs`. */
  sampleEvery(everyMs: number, sampler: Sampler): () => void {
    let next = 0;
    return this.sample(() => {
      if (performance.now() < next) return;
      next = performance.now() + everyMs;
      return sampler();
    });
  }

  /** For a sampler that asks a server. Where readers call `refresh`, it is called only then; elsewhere every 5 s. */
  sampleForReaders(sampler: Sampler): () => void {
    this.#forReaders.add(sampler);
    return () => this.#forReaders.delete(sampler);
  }

  /** Call it before reading the metrics. Values younger than 5 s are kept. Never rejects. */
  refresh(): Promise<void> {
    if (this.#timer && performance.now() - this.#refreshedAt >= SAMPLE_MS) {
      this.#refreshedAt = performance.now();
      const sampling = this.#runAll(this.#forReaders);
      this.#refreshing = inTime(PATIENCE_MS, sampling, Error).catch(() => {});
    }
    return this.#refreshing;
  }

  /** Starts sampling. */
  start(): void {
    if (!this.isEnabled) return;
    const sample = () =>
      void (this.#readersRefresh ? this.#runAll(this.#samplers) : this.sampleNow());
    this.#timer ??= setInterval(sample, SAMPLE_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  /** Never runs a sampler twice at the same time, because calls would pile up while the broker is unavailable. */
  async #run(sampler: Sampler): Promise<void> {
    if (this.#running.has(sampler)) return;
    this.#running.add(sampler);
    try {
      await sampler();
    } finally {
      this.#running.delete(sampler);
    }
  }

  async #runAll(samplers: Iterable<Sampler>): Promise<void> {
    await Promise.allSettled([...samplers].map((sampler) => this.#run(sampler)));
  }

  sampleNow(): Promise<void> {
    return this.#runAll([...this.#samplers, ...this.#forReaders]);
  }
}
