/** Our metrics in a `prom-client` registry, which adds its default metrics: memory, CPU, event loop, heap. */
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from "prom-client";
import type { Labels, MetricDef, MetricName, MetricTable } from "../kit/metric-table.ts";
import { METRICS } from "./table.ts";

export type Sampler = () => void | Promise<void>;
const SAMPLE_MS = 5_000;
/** Default gauges that are named like counters. Other metrics contain the same data. */
const MISNAMED = [
  "nodejs_active_handles_total",
  "nodejs_active_requests_total",
  "nodejs_active_resources_total",
];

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
  /** undefined: metrics are disabled. */
  readonly registry: Registry | undefined;
  /** All declared metrics, even if metrics are disabled. */
  readonly table: MetricTable;
  readonly #prefix: string;
  readonly #counters = new Map<string, Counter>();
  readonly #gauges = new Map<string, Gauge>();
  readonly #histograms = new Map<string, Histogram>();
  readonly #samplers = new Set<Sampler>();
  readonly #running = new Set<Sampler>();
  #timer: NodeJS.Timeout | undefined;

  /**
   * @param node name of the node; undefined: metrics are disabled
   * @throws Error if the prefix is invalid or a metric is declared twice
   */
  constructor(
    node: string | undefined,
    { prefix = "backbone_", tables = [] }: MetricsOptions = {},
  ) {
    if (!/^([a-z_]\w*)?$/i.test(prefix))
      throw new Error(
        `The prefix of metrics must consist of letters, digits and _, and not begin with a digit: "${prefix}".`,
      );
    this.#prefix = prefix;
    this.table = merged([METRICS, ...tables]);
    if (node === undefined) return;
    const registry = new Registry();
    registry.setDefaultLabels({ node });
    collectDefaultMetrics({ register: registry });
    for (const name of MISNAMED) registry.removeSingleMetric(name);
    const registers = [registry];
    for (const [key, { type, labels, description: help, buckets }] of Object.entries(
      this.table,
    )) {
      const about = {
        name: this.prometheusName(key),
        help,
        labelNames: [...labels],
        registers,
      };
      if (type === "counter") this.#counters.set(key, new Counter(about));
      else if (type === "gauge") this.#gauges.set(key, new Gauge(about));
      else
        this.#histograms.set(
          key,
          new Histogram({ ...about, ...(buckets && { buckets: [...buckets] }) }),
        );
    }
    this.registry = registry;
  }

  /** The name under which a metric of the table is served. */
  prometheusName(name: string): string {
    return this.#prefix + name.replaceAll(".", "_");
  }

  increment<N extends MetricName>(name: N, labels: Labels<N>, by = 1): void {
    this.#counters.get(name)?.inc(labels, by);
  }
  set<N extends MetricName>(name: N, value: number, labels: Labels<N>): void {
    this.#gauges.get(name)?.set(labels, value);
  }
  /** @param value in the unit at the end of the name: seconds */
  observe<N extends MetricName>(name: N, value: number, labels: Labels<N>): void {
    this.#histograms.get(name)?.observe(labels, value);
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

  /** Starts sampling. */
  start(): void {
    if (!this.registry) return;
    this.#timer ??= setInterval(() => void this.sampleNow(), SAMPLE_MS).unref();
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

  async sampleNow(): Promise<void> {
    await Promise.allSettled([...this.#samplers].map((sampler) => this.#run(sampler)));
  }
}
