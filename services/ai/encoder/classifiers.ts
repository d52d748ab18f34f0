/**
 * Detects abuse and danger in a text's embedding with two logistic-regression classifiers, called heads. `npm run
 * model:train` trains them.
 */
import {
  DANGERS,
  type Danger,
  type DetectedDanger,
  toReportedDanger,
} from "#shared/danger/kinds";
import { softmax } from "#shared/danger/model";
import { classifyReport, recogniseDangers } from "#shared/danger/recognise";
import { lazy } from "#shared/flow/lazy";
import type { Chunk } from "./chunks.ts";
import { dot, type Embedding } from "./embedding.ts";
import { ABUSE_HEAD, DANGER_HEAD } from "./heads.ts";

/** The parameters of a classifier. Each class has one row, with its weights followed by its bias. */
export type ClassifierWeights = readonly ArrayLike<number>[];

/**
 * The minimum log-odds at which a text counts as abuse or as a danger. Both thresholds were chosen on texts that the
 * classifiers were not trained on. `npm run model:train -- --validate` shows their effect.
 */
const ABUSE_THRESHOLD = 0.2;
const DANGER_THRESHOLD = -0.05;
/**
 * The minimum probability at which the kind of a danger, such as gas or fire, counts as certain. The value is low
 * because the classifier is strongly regularised, which keeps all its probabilities low.
 */
const MIN_SURE_PROBABILITY = 0.37;
/**
 * If a text has more characters than this, its odds of being a danger are reduced in proportion to its length. A long
 * text has more chunks that could cause a false alarm, and it is seldom an emergency.
 */
const SHORT_TEXT_LENGTH = 140;
/**
 * The weight of the built-in rules in the combined log-odds of a danger. The language model has the rest. The rules are
 * included because the model overlooks negations, such as "no smell of gas".
 */
const RULES_WEIGHT = 0.15;

const parseWeights = (table: string): ClassifierWeights =>
  table
    .trim()
    .split("\n")
    .map((line) => line.split(" ").map(Number));
const loadWeights = lazy(() => ({
  abuse: parseWeights(ABUSE_HEAD),
  danger: parseWeights(DANGER_HEAD),
}));

export const predict = (weights: ClassifierWeights, input: Embedding): number[] =>
  softmax(
    weights.map((row) => dot(row, input, input.length) + (row[input.length] as number)),
  );

const toLogOdds = (probability: number): number =>
  Math.log((probability + 1e-4) / (1 - probability + 1e-4));

/**
 * Returns the abuse score of the text's most abusive chunk, from 0 to 1. The score is scaled so that 0.5 is the
 * threshold for flagging, as in the other moderation categories.
 */
export function scoreAbuse(
  chunks: readonly Chunk[],
  weights: ClassifierWeights = loadWeights().abuse,
): number {
  const probabilities = chunks.map(
    ({ embedding }) => predict(weights, embedding)[1] ?? 0,
  );
  const margin = toLogOdds(Math.max(0, ...probabilities)) - ABUSE_THRESHOLD;
  return Math.floor(100 / (1 + Math.exp(-margin))) / 100;
}

interface DangerEvidence {
  embedding: Embedding;
  /** The probability that the chunk reports a danger, according to the built-in rules. */
  suspicion: number;
  /** The number of characters in all chunks of the text together. */
  length: number;
}

export function classifyDanger(
  { embedding, suspicion, length }: DangerEvidence,
  weights: ClassifierWeights = loadWeights().danger,
): DetectedDanger | undefined {
  const probabilities = predict(weights, embedding).slice(0, DANGERS.length);
  const modelLogOdds = toLogOdds(
    probabilities.reduce((sum, probability) => sum + probability),
  );
  const logOdds = (1 - RULES_WEIGHT) * modelLogOdds + RULES_WEIGHT * toLogOdds(suspicion);
  if (logOdds - Math.log(Math.max(1, length / SHORT_TEXT_LENGTH)) < DANGER_THRESHOLD)
    return undefined;
  const maxProbability = Math.max(...probabilities);
  return {
    kind: DANGERS[probabilities.indexOf(maxProbability)] ?? "other",
    isSure: maxProbability >= MIN_SURE_PROBABILITY,
  };
}

/**
 * Returns the most severe danger that the language model finds in the text's chunks. Returns undefined if it finds
 * none, or if the built-in rules already find a danger in the text.
 */
export function findDanger(
  fullText: string,
  chunks: readonly Chunk[],
): Danger | undefined {
  if (recogniseDangers(fullText).length > 0) return undefined;
  const length = chunks.reduce((sum, { text }) => sum + text.length, 0);
  const findings = chunks.map(({ text, embedding }) =>
    classifyDanger({
      embedding,
      suspicion: classifyReport(text).dangerProbability,
      length,
    }),
  );
  const [mostSevere] = DANGERS.flatMap((kind) =>
    findings.filter((finding) => finding?.kind === kind),
  );
  return mostSevere && toReportedDanger(mostSevere);
}
