/** Reduces rounds to medians and verdicts. */
import type { Bench, Figures } from "./bench.ts";

/** Figures of one round, by variant. */
export type Round = Readonly<Record<string, Figures>>;

export interface Verdict {
  goal: string;
  median: number;
  /** Each round contributes one value. */
  values: number[];
  atLeast?: number;
  atMost?: number;
  reached: boolean;
}

export interface BenchResult {
  id: string;
  title: string;
  headline?: string;
  units: Readonly<Record<string, string>>;
  rounds: Round[];
  /** Medians are keyed by variant, then by metric. */
  medians: Record<string, Record<string, number>>;
  verdicts: Verdict[];
  notes: readonly string[];
  limit?: string;
}

/** A metric of a variant in a round. NaN when it was not measured. */
export const figure = (round: Round, variant: string, metric: string): number =>
  round[variant]?.[metric] ?? Number.NaN;

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length / 2;
  const upper = sorted[Math.floor(middle)] ?? Number.NaN;
  return Number.isInteger(middle)
    ? ((sorted[middle - 1] ?? Number.NaN) + upper) / 2
    : upper;
}

type Summed = Pick<Bench, "id" | "title" | "headline" | "units" | "goals" | "limit">;

export function summary(
  bench: Summed,
  rounds: readonly Round[],
  notes: readonly string[],
): BenchResult {
  const { id, title, headline, units, goals, limit } = bench;
  const names = Object.keys(rounds[0] ?? {});
  const medians = Object.fromEntries(
    names.map((name) => {
      const metrics = new Set(rounds.flatMap((round) => Object.keys(round[name] ?? {})));
      // A breakdown leaves out what did not happen in a round.
      const of = (metric: string) =>
        rounds.map((r) =>
          metric in units ? figure(r, name, metric) : (r[name]?.[metric] ?? 0),
        );
      return [name, Object.fromEntries([...metrics].map((m) => [m, median(of(m))]))];
    }),
  );
  const verdicts = goals
    .map((goal) => verdictOf(goal, rounds))
    .filter(({ values }) => values.length > 0);
  return {
    id,
    title,
    ...(headline !== undefined && { headline }),
    units,
    rounds: [...rounds],
    medians,
    verdicts,
    notes,
    ...(limit !== undefined && { limit }),
  };
}

function verdictOf(
  { name, value, atLeast, atMost }: Bench["goals"][number],
  rounds: readonly Round[],
): Verdict {
  const values = rounds.map(value).filter((one) => !Number.isNaN(one));
  const middle = median(values);
  const reached =
    (atLeast === undefined || middle >= atLeast) &&
    (atMost === undefined || middle <= atMost);
  const bounds = {
    ...(atLeast !== undefined && { atLeast }),
    ...(atMost !== undefined && { atMost }),
  };
  return { goal: name, median: middle, values, ...bounds, reached };
}
