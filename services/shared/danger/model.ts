/** A linear classifier that assigns a report either to a kind of danger or to an ordinary ticket category. */
import type { Features } from "./features.ts";
import { DANGERS } from "./kinds.ts";

export const ORDINARY_CATEGORIES = [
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
export const LABELS = [...DANGERS, ...ORDINARY_CATEGORIES] as const;
export type Label = (typeof LABELS)[number];

/**
 * The weights of each feature, as a flat list of pairs: an index in `LABELS`, and the weight for that label. For
 * example, `[2, 42, 7, -8]` gives label 2 the weight 42 and label 7 the weight -8.
 */
export type Weights = ReadonlyMap<string, readonly number[]>;

/** Weights are stored as whole numbers, and are multiplied by this unit when they are used. */
export const WEIGHT_UNIT = 0.05;

/**
 * Parses the trained weights.
 * @param table one line for each feature, with the feature's name and its numbers, separated by spaces
 */
export const parseWeights = (table: string): Weights =>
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
  const maxScore = Math.max(...scores);
  const exponentials = scores.map((score) => Math.exp(score - maxScore));
  const sum = exponentials.reduce((total, value) => total + value, 0);
  return exponentials.map((value) => value / sum);
}

/** Returns the probability of each label for these features, in the order of `LABELS`. */
export function computeProbabilities(weights: Weights, features: Features): number[] {
  const scores = LABELS.map(() => 0);
  for (const [name, strength] of features) {
    const row = weights.get(name) ?? [];
    for (let index = 0; index < row.length; index += 2) {
      const label = row[index] as number;
      scores[label] =
        (scores[label] as number) + (row[index + 1] as number) * WEIGHT_UNIT * strength;
    }
  }
  return softmax(scores);
}
