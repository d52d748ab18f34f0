/** A benchmark has variants, which are measured in turn, and goals for the figures of a round. */
import type { BenchOptions } from "./options.ts";
import { type BenchResult, type Round, summary } from "./summary.ts";

/** Figures of one measurement, by metric. */
export type Figures = Readonly<Record<string, number>>;

export interface Variant {
  readonly name: string;
  measure(): Promise<Figures>;
}

export interface Goal {
  readonly name: string;
  /** Returns the figure of one round, or NaN if it was not measured. The goal applies to the median of all rounds. */
  value(round: Round): number;
  readonly atLeast?: number;
  readonly atMost?: number;
}

export interface Opened {
  variants: readonly Variant[];
  /** Notes appear below the table, and say which peers were left out and why. */
  notes?: readonly string[];
  close(): Promise<void>;
}

export interface Bench {
  /** Its name on the command line. */
  readonly id: string;
  readonly title: string;
  /** If set, the page's first table has the first metric of the first variant, under this label. */
  readonly headline?: string;
  /** The first metric is plotted. Metrics that are not listed here are a breakdown, which the page leaves out. */
  readonly units: Readonly<Record<string, string>>;
  readonly goals: readonly Goal[];
  /** The bottleneck that profiles have shown is printed in docs/contributors/performance.md. */
  readonly limit?: string;
  /** Slow benchmarks limit their number of rounds. */
  readonly maxRounds?: number;
  /** `false` skips the warm-up round. */
  readonly warmUp?: boolean;
  open(options: BenchOptions): Promise<Opened>;
}

/** A running benchmark, whose partial result can be read at any time. */
export class Running {
  readonly #bench: Bench;
  readonly #rounds: Round[] = [];
  #opened: Promise<Opened> | undefined;
  #notes: readonly string[] = [];

  constructor(bench: Bench) {
    this.#bench = bench;
  }

  /** The result is undefined until the first round is complete. */
  get result(): BenchResult | undefined {
    return this.#rounds.length === 0
      ? undefined
      : summary(this.#bench, this.#rounds, this.#notes);
  }

  /**
   * Every round measures all variants and begins with a different one, so that drift of the machine affects all alike.
   * An uncounted first round warms caches, connections and the JIT.
   */
  async run(
    options: BenchOptions,
    onRound: (done: number, total: number) => void,
  ): Promise<BenchResult> {
    const { maxRounds = options.rounds, warmUp = true } = this.#bench;
    this.#opened = this.#bench.open(options);
    try {
      const { variants, notes = [] } = await this.#opened;
      this.#notes = notes;
      const total = Math.min(options.rounds, maxRounds);
      if (warmUp) for (const variant of variants) await variant.measure();
      for (let round = 0; round < total; round++) {
        this.#rounds.push(await oneRound(variants, round % variants.length));
        onRound(this.#rounds.length, total);
      }
    } finally {
      await this.close();
    }
    return summary(this.#bench, this.#rounds, this.#notes);
  }

  /** Closing twice is safe. */
  async close(): Promise<void> {
    const opened = this.#opened;
    this.#opened = undefined;
    await (await opened)?.close();
  }
}

async function oneRound(variants: readonly Variant[], shift: number): Promise<Round> {
  const figures: Record<string, Figures> = {};
  for (const variant of [...variants.slice(shift), ...variants.slice(0, shift)])
    figures[variant.name] = await variant.measure();
  return figures;
}
