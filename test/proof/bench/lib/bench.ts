/**
 * Defines and runs a benchmark. A benchmark compares variants, such as this library and an alternative. Each round
 * measures every variant once.
 */
import type { BenchOptions } from "./options.ts";
import { type BenchResult, type Round, summarizeRounds } from "./summary.ts";

/** The numbers from one measurement, by metric, such as `{ p50: 19.3, p99: 62.2 }`. */
export type Figures = Readonly<Record<string, number>>;

export interface Variant {
  readonly name: string;
  measure(): Promise<Figures>;
}

export interface Goal {
  readonly name: string;
  /**
   * Computes the goal's value from one round, or returns NaN if a figure is missing. The median of all rounds is
   * compared with `atLeast` and `atMost`.
   */
  value(round: Round): number;
  readonly atLeast?: number;
  readonly atMost?: number;
}

export interface BenchSetup {
  variants: readonly Variant[];
  /** Remarks that are printed below the benchmark's table, for example why a variant was left out. */
  notes?: readonly string[];
  close(): Promise<void>;
}

export interface Bench {
  /** The benchmark's name on the command line, such as `relay`. */
  readonly id: string;
  readonly title: string;
  /**
   * A label for the summary table at the top of the performance page. If it is set, that table shows the first metric
   * of this benchmark's first variant.
   */
  readonly headline?: string;
  /**
   * The unit of each metric, such as `{ rate: "events/s" }`. The first metric is plotted. Metrics that are not listed
   * here are details, which the performance page leaves out.
   */
  readonly units: Readonly<Record<string, string>>;
  readonly goals: readonly Goal[];
  /** A description of the bottleneck that profiling has found. It is printed in docs/contributors/performance.md. */
  readonly limit?: string;
  /** The highest number of rounds, even if the command line asks for more. Slow benchmarks set it. */
  readonly maxRounds?: number;
  /** Whether an unrecorded warm-up round runs first. The default is true. */
  readonly warmUp?: boolean;
  open(options: BenchOptions): Promise<BenchSetup>;
}

/** Runs one benchmark. The result of the completed rounds can be read at any time, for example after Ctrl+C. */
export class BenchRunner {
  readonly #bench: Bench;
  readonly #rounds: Round[] = [];
  #setup: Promise<BenchSetup> | undefined;
  #notes: readonly string[] = [];

  constructor(bench: Bench) {
    this.#bench = bench;
  }

  /** The result of the rounds so far, or undefined until the first round is complete. */
  get result(): BenchResult | undefined {
    return this.#rounds.length === 0
      ? undefined
      : summarizeRounds(this.#bench, this.#rounds, this.#notes);
  }

  /**
   * Runs all rounds and returns the result. Each round begins with a different variant, so that changes in the
   * machine's speed affect all variants alike. By default, an unrecorded round first warms up caches, connections and
   * the JIT compiler.
   */
  async run(
    options: BenchOptions,
    onRound: (done: number, total: number) => void,
  ): Promise<BenchResult> {
    const { maxRounds = options.rounds, warmUp = true } = this.#bench;
    this.#setup = this.#bench.open(options);
    try {
      const { variants, notes = [] } = await this.#setup;
      this.#notes = notes;
      const total = Math.min(options.rounds, maxRounds);
      if (warmUp) for (const variant of variants) await variant.measure();
      for (let round = 0; round < total; round++) {
        this.#rounds.push(await measureRound(variants, round % variants.length));
        onRound(this.#rounds.length, total);
      }
    } finally {
      await this.close();
    }
    return summarizeRounds(this.#bench, this.#rounds, this.#notes);
  }

  /** Releases what the benchmark has opened. A second call does nothing. */
  async close(): Promise<void> {
    const setup = this.#setup;
    this.#setup = undefined;
    await (await setup)?.close();
  }
}

async function measureRound(
  variants: readonly Variant[],
  firstIndex: number,
): Promise<Round> {
  const figures: Record<string, Figures> = {};
  for (const variant of [...variants.slice(firstIndex), ...variants.slice(0, firstIndex)])
    figures[variant.name] = await variant.measure();
  return figures;
}
