/** Fits the weights of the triage to its examples: logistic regression, without randomness. */
import { readFileSync } from "node:fs";
import { featuresOf, read } from "#shared/danger/features";
import { DANGERS } from "#shared/danger/kinds";
import { LABELS, type Label, softmax, UNIT } from "#shared/danger/model";
import { wordsIn } from "#shared/text/wording";

export interface Example {
  label: Label;
  text: string;
}

const ROUNDS = 15;
/** One in so many reports is also learnt in the midst of everyday talk. */
const LENGTHENED = 3;
const STEP = 0.7;
const DECAY = 0.003;
/** A piece of a word that fewer examples have says nothing about other texts. */
const MIN_EXAMPLES = 4;
/** Smaller weights are not worth their place. In units. */
const MIN_WEIGHT = 2;
/** A prime. Stepping by it mixes the examples, which are grouped by label. */
const STRIDE = 7919;

export const examples = (): Example[] =>
  readExamples(new URL("examples.txt", import.meta.url), LABELS);

export const readEverydayTalk = (): Example[] =>
  readExamples(new URL("everyday.txt", import.meta.url), LABELS);

export const isDanger = (label: string): boolean => DANGERS.some((one) => one === label);

/**
 * Two in five of the examples are dangers, and few real texts are. Real texts are also longer, so unrelated words meet in
 * them. Dangers get everyday talk too, or the weights would learn that a polite text is harmless.
 */
function addEverydayTalk(reports: readonly Example[]): Example[] {
  const talk = readEverydayTalk();
  const others = reports.filter(({ label }) => label === "other");
  const pick = (from: readonly Example[], at: number): string =>
    from[(at * STRIDE) % from.length]?.text ?? "";
  const longer = reports.map(({ label, text }, at) => ({
    label,
    text: `${pick(talk, at)} ${text}. ${pick(isDanger(label) ? talk : others, at + 1)}`,
  }));
  return [...reports, ...longer.filter((_, at) => at % LENGTHENED === 0), ...talk];
}

/** A line `# label` begins the examples of that label. */
export function readExamples<L extends string>(
  file: URL,
  labels: readonly L[],
): { label: L; text: string }[] {
  return readFileSync(file, "utf8")
    .split("\n# ")
    .slice(1)
    .flatMap((group) => {
      const [name, ...texts] = group.trim().split("\n");
      const label = labels.find((one) => one === name);
      if (!label) throw new Error(`${name} is none of ${labels.join(", ")}.`);
      return texts.map((text) => ({ label, text }));
    });
}

interface Row {
  weights: number[];
  /** The squared gradients so far: rare features take larger steps (AdaGrad). */
  moved: number;
  examples: number;
}

/** @returns the table that `weightsOf` reads */
export function train(all: readonly Example[]): string {
  const rows = new Map<string, Row>();
  const cases = addEverydayTalk(all).map(({ label, text }) => {
    const words = wordsIn(text);
    const features = [...featuresOf(read(words), { first: 0, last: words.length })];
    const inputs = features.map(([name, strength]) => {
      const row = rows.get(name) ?? {
        weights: LABELS.map(() => 0),
        moved: 1,
        examples: 0,
      };
      rows.set(name, row);
      row.examples += name.startsWith("~") ? 1 : MIN_EXAMPLES;
      return { row, strength };
    });
    return { wanted: LABELS.indexOf(label), inputs };
  });
  for (const one of cases)
    one.inputs = one.inputs.filter(({ row }) => row.examples >= MIN_EXAMPLES);
  for (let turn = 0; turn < ROUNDS * cases.length; turn++) {
    const one = cases[(turn * STRIDE) % cases.length];
    // The steps shrink to nothing, so that the last examples count no more than the others.
    if (one) learn(one.inputs, one.wanted, STEP * (1 - turn / (ROUNDS * cases.length)));
  }
  return [...rows]
    .map(([name, { weights }]) => [name, ...weights.flatMap(stored)])
    .filter((line) => line.length > 1)
    .map((line) => line.join(" "))
    .sort()
    .join("\n");
}

function stored(weight: number, label: number): number[] {
  const units = Math.round(weight / UNIT);
  return Math.abs(units) < MIN_WEIGHT ? [] : [label, units];
}

function learn(
  inputs: readonly { row: Row; strength: number }[],
  wanted: number,
  pace: number,
): void {
  const scores = LABELS.map((_, label) => {
    let score = 0;
    for (const { row, strength } of inputs)
      score += (row.weights[label] as number) * strength;
    return score;
  });
  const errors = softmax(scores).map(
    (chance, label) => chance - Number(label === wanted),
  );
  const size = errors.reduce((sum, error) => sum + error * error, 0);
  for (const { row, strength } of inputs) {
    row.moved += size * strength * strength;
    const step = pace / Math.sqrt(row.moved);
    for (let label = 0; label < errors.length; label++) {
      const weight = row.weights[label] as number;
      row.weights[label] =
        weight - step * ((errors[label] as number) * strength + DECAY * weight);
    }
  }
}
