/**
 * Assembles the training data for the two classifiers ("heads") that detect abuse and danger in a text's embedding, and
 * trains them.
 */
import { LABELS } from "#shared/danger/model";
import type { ClassifierWeights } from "../../../services/ai/encoder/classifiers.ts";
import type { Embed } from "../../../services/ai/encoder/embedding.ts";
import {
  type Example,
  readEverydayTalk,
  readExamples,
  readReports,
} from "../triage/train.ts";
import { fitHead } from "./fit.ts";
import { type LabelledText, readTrainingSets } from "./public-sets.ts";

const PENALTY = { abuse: 1_500, danger: 500 };
/**
 * How many times the texts of a data set are repeated in the training. Our own sets are small, but they get more weight
 * because the public sets are not about life in a building.
 */
const REPEATS: Readonly<Record<string, number>> = { board: 8, reports: 2 };
/**
 * How many times the everyday conversations are repeated in the training. They get more weight because most real texts
 * are everyday conversation, but few of the examples are.
 */
const EVERYDAY_REPEATS = 5;

export const readAbuseSets = (clonesDir: string): Record<string, LabelledText[]> => ({
  ...readTrainingSets(clonesDir),
  board: readExamples(new URL("./examples.txt", import.meta.url), [
    "abuse",
    "harmless",
  ]).map(({ label, text }) => ({ text, isAbuse: label === "abuse" })),
  reports: readReports().map(({ text }) => ({ text, isAbuse: false })),
});

export async function trainAbuse(
  embed: Embed,
  sets: Record<string, LabelledText[]>,
): Promise<ClassifierWeights> {
  const repeatedTexts = Object.entries(sets).flatMap(([name, texts]) =>
    Array.from({ length: REPEATS[name] ?? 1 }, () => texts).flat(),
  );
  const samples = await Array.fromAsync(repeatedTexts, async ({ text, isAbuse }) => ({
    embedding: await embed(text),
    classIndex: Number(isAbuse),
  }));
  return fitHead(samples, 2, PENALTY.abuse);
}

export async function trainDanger(
  embed: Embed,
  reports: readonly Example[],
): Promise<ClassifierWeights> {
  const everydayTexts = Array.from({ length: EVERYDAY_REPEATS }, readEverydayTalk).flat();
  const samples = await Array.fromAsync(
    [...reports, ...everydayTexts],
    async ({ text, label }) => ({
      embedding: await embed(text),
      classIndex: LABELS.indexOf(label),
    }),
  );
  return fitHead(samples, LABELS.length, PENALTY.danger);
}

export const formatHead = (head: ClassifierWeights): string =>
  head
    .map((row) => Array.from(row, (weight) => Number(weight.toFixed(2))).join(" "))
    .join("\n");
