/**
 * Trains the classifier that finds a ticket's category and danger. It is a logistic regression that uses no random
 * numbers, so the same examples always give the same weights.
 */
import { readFileSync } from "node:fs";
import { analyzeWords, extractFeatures } from "#shared/danger/features";
import { DANGERS } from "#shared/danger/kinds";
import { LABELS, type Label, softmax, WEIGHT_UNIT } from "#shared/danger/model";
import { splitIntoWords } from "#shared/text/phrase-finder";

export interface Example {
  label: Label;
  text: string;
}

const EPOCHS = 15;
/** Every third report is also learnt in a longer version, with everyday sentences before and after it. */
const PAD_EVERY = 3;
const LEARNING_RATE = 0.7;
const WEIGHT_DECAY = 0.003;
/**
 * A fragment of a word is used as a feature only if at least this many examples contain it. Rarer fragments don't
 * generalise to other texts.
 */
const MIN_EXAMPLES = 4;
/** Weights below this number of `WEIGHT_UNIT`s are left out of the table, to keep it small. */
const MIN_WEIGHT = 2;
/**
 * The distance between two examples that are visited in a row. The examples are grouped by label, and stepping by a
 * prime shuffles them.
 */
const STRIDE = 7919;

export const readReports = (): Example[] =>
  readExamples(new URL("examples.txt", import.meta.url), LABELS);

export const readEverydayTalk = (): Example[] =>
  readExamples(new URL("everyday.txt", import.meta.url), LABELS);

export const isDanger = (label: string): boolean =>
  DANGERS.some((danger) => danger === label);

/**
 * Makes the training data more realistic. It adds everyday conversation, because two in five examples report a danger,
 * but few real texts do. It also adds reports padded with unrelated sentences, because real texts are longer than the
 * examples. Reports of dangers are padded too, or the classifier would learn that a polite text is harmless.
 */
function addEverydayTalk(reports: readonly Example[]): Example[] {
  const everydayTexts = readEverydayTalk();
  const otherReports = reports.filter(({ label }) => label === "other");
  const pick = (pool: readonly Example[], index: number): string =>
    pool[(index * STRIDE) % pool.length]?.text ?? "";
  const paddedReports = reports.map(({ label, text }, index) => ({
    label,
    text: `${pick(everydayTexts, index)} ${text}. ${pick(isDanger(label) ? everydayTexts : otherReports, index + 1)}`,
  }));
  return [
    ...reports,
    ...paddedReports.filter((_, index) => index % PAD_EVERY === 0),
    ...everydayTexts,
  ];
}

/** Reads a file with one example per line. A heading such as `# gas` gives the label of the examples below it. */
export function readExamples<L extends string>(
  file: URL,
  labels: readonly L[],
): { label: L; text: string }[] {
  return readFileSync(file, "utf8")
    .split("\n# ")
    .slice(1)
    .flatMap((group) => {
      const [name, ...texts] = group.trim().split("\n");
      const label = labels.find((candidate) => candidate === name);
      if (!label) throw new Error(`${name} is none of ${labels.join(", ")}.`);
      return texts.map((text) => ({ label, text }));
    });
}

interface FeatureRow {
  weights: number[];
  /**
   * The sum of the feature's squared gradients so far. The step size is divided by its square root, so rare features
   * take larger steps (AdaGrad).
   */
  squaredGradients: number;
  examples: number;
}

/**
 * Trains the classifier, and returns its weights as text. Each line has a feature's name, followed by pairs of a
 * label's index and its weight.
 */
export function train(reports: readonly Example[]): string {
  const rows = new Map<string, FeatureRow>();
  const samples = addEverydayTalk(reports).map(({ label, text }) => {
    const words = splitIntoWords(text);
    const features = [
      ...extractFeatures(analyzeWords(words), { first: 0, last: words.length }),
    ];
    const inputs = features.map(([name, strength]) => {
      const row = rows.get(name) ?? {
        weights: LABELS.map(() => 0),
        squaredGradients: 1,
        examples: 0,
      };
      rows.set(name, row);
      row.examples += name.startsWith("~") ? 1 : MIN_EXAMPLES;
      return { row, strength };
    });
    return { classIndex: LABELS.indexOf(label), inputs };
  });
  for (const sample of samples)
    sample.inputs = sample.inputs.filter(({ row }) => row.examples >= MIN_EXAMPLES);
  for (let stepNumber = 0; stepNumber < EPOCHS * samples.length; stepNumber++) {
    const sample = samples[(stepNumber * STRIDE) % samples.length];
    // The learning rate falls to zero, so that the last examples don't influence the weights more than the others.
    if (sample)
      applyGradient(
        sample.inputs,
        sample.classIndex,
        LEARNING_RATE * (1 - stepNumber / (EPOCHS * samples.length)),
      );
  }
  return [...rows]
    .map(([name, { weights }]) => [name, ...weights.flatMap(encodeWeight)])
    .filter((line) => line.length > 1)
    .map((line) => line.join(" "))
    .sort()
    .join("\n");
}

function encodeWeight(weight: number, label: number): number[] {
  const units = Math.round(weight / WEIGHT_UNIT);
  return Math.abs(units) < MIN_WEIGHT ? [] : [label, units];
}

function applyGradient(
  inputs: readonly { row: FeatureRow; strength: number }[],
  classIndex: number,
  learningRate: number,
): void {
  const scores = LABELS.map((_, label) => {
    let score = 0;
    for (const { row, strength } of inputs)
      score += (row.weights[label] as number) * strength;
    return score;
  });
  const errors = softmax(scores).map(
    (probability, label) => probability - Number(label === classIndex),
  );
  const squaredError = errors.reduce((sum, error) => sum + error * error, 0);
  for (const { row, strength } of inputs) {
    row.squaredGradients += squaredError * strength * strength;
    const step = learningRate / Math.sqrt(row.squaredGradients);
    for (let label = 0; label < errors.length; label++) {
      const weight = row.weights[label] as number;
      row.weights[label] =
        weight - step * ((errors[label] as number) * strength + WEIGHT_DECAY * weight);
    }
  }
}
