/** A linear model that sorts a report into a danger or an ordinary category. */
import type { Features } from "./features.ts";
import { DANGERS } from "./kinds.ts";

export const ORDINARY = [
  "plumbing",
  "electrical",
  "heating",
  "elevator",
  "appliance",
  "structural",
  "security",
  "cleaning",
  "noise",
  "other",
] as const;
export const LABELS = [...DANGERS, ...ORDINARY] as const;
export type Label = (typeof LABELS)[number];

/** For each feature, pairs of a label's position and a weight, in one list. */
export type Weights = ReadonlyMap<string, readonly number[]>;

/** Weights are whole numbers of this unit. */
export const UNIT = 0.05;

/** @param table a line for each feature: its name and its numbers */
export const weightsOf = (table: string): Weights =>
  new Map(
    table
      .trim()
      .split("\n")
      .map((line) => {
        const [name = "", ...numbers] = line.split(" ");
        return [name, numbers.map(Number)];
      }),
  );

export function softmax(scores: readonly number[]): number[] {
  const top = Math.max(...scores);
  const raised = scores.map((score) => Math.exp(score - top));
  const sum = raised.reduce((all, one) => all + one, 0);
  return raised.map((one) => one / sum);
}

/** The probability of each label, in the order of `LABELS`. */
export function chancesOf(weights: Weights, features: Features): number[] {
  const scores = LABELS.map(() => 0);
  for (const [name, strength] of features) {
    const row = weights.get(name) ?? [];
    for (let at = 0; at < row.length; at += 2) {
      const label = row[at] as number;
      scores[label] =
        (scores[label] as number) + (row[at + 1] as number) * UNIT * strength;
    }
  }
  return softmax(scores);
}
