/** Summarizes the rounds of a benchmark: computes the median of each metric, and checks whether each goal is reached. */
import type { Bench, Figures } from "./bench.ts";

/** The figures that one round has measured, by the name of the variant. */
export type Round = Readonly<Record<string, Figures>>;

export interface Verdict {
  goal: string;
  median: number;
  /** The goal's value in each round in which it was measured. */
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
  /** The median of the rounds, by variant and then by metric, such as `medians["this library"].p50`. */
  medians: Record<string, Record<string, number>>;
  verdicts: Verdict[];
  notes: readonly string[];
  limit?: string;
}

/** Returns one metric of one variant in a round, or NaN if it was not measured. */
export const getFigure = (round: Round, variant: string, metric: string): number =>
  round[variant]?.[metric] ?? Number.NaN;

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length / 2;
  const upper = sorted[Math.floor(middle)] ?? Number.NaN;
  return Number.isInteger(middle)
    ? ((sorted[middle - 1] ?? Number.NaN) + upper) / 2
    : upper;
}

type BenchDefinition = Pick<
  Bench,
  "id" | "title" | "headline" | "units" | "goals" | "limit"
>;

export function summarizeRounds(
  bench: BenchDefinition,
  rounds: readonly Round[],
  notes: readonly string[],
): BenchResult {
  const { id, title, headline, units, goals, limit } = bench;
  const names = Object.keys(rounds[0] ?? {});
  const medians = Object.fromEntries(
    names.map((name) => {
      const metrics = new Set(rounds.flatMap((round) => Object.keys(round[name] ?? {})));
      // A metric without a unit is a detail, such as the count of one MongoDB command. A round leaves it out if it
      // didn't occur, so a missing value counts as 0.
      const collectValues = (metric: string) =>
        rounds.map((round) =>
          metric in units ? getFigure(round, name, metric) : (round[name]?.[metric] ?? 0),
        );
      return [
        name,
        Object.fromEntries(
          [...metrics].map((metric) => [metric, median(collectValues(metric))]),
        ),
      ];
    }),
  );
  const verdicts = goals
    .map((goal) => evaluateGoal(goal, rounds))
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

function evaluateGoal(
  { name, value, atLeast, atMost }: Bench["goals"][number],
  rounds: readonly Round[],
): Verdict {
  const values = rounds.map(value).filter((roundValue) => !Number.isNaN(roundValue));
  const medianValue = median(values);
  const reached =
    (atLeast === undefined || medianValue >= atLeast) &&
    (atMost === undefined || medianValue <= atMost);
  const bounds = {
    ...(atLeast !== undefined && { atLeast }),
    ...(atMost !== undefined && { atMost }),
  };
  return { goal: name, median: medianValue, values, ...bounds, reached };
}
