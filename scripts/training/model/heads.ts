/** What the heads learn from. */
import { LABELS } from "#shared/danger/model";
import type { Head } from "../../../services/ai/encoder/classifiers.ts";
import type { Embed } from "../../../services/ai/encoder/embedding.ts";
import {
  type Example,
  examples,
  readEverydayTalk,
  readExamples,
} from "../triage/train.ts";
import { fitHead } from "./fit.ts";
import { type Labelled, readTrainingSets } from "./public-sets.ts";

const PENALTY = { abuse: 1_500, danger: 500 };
/** The few texts about a house count several times, because the public ones are about other things. */
const REPEATS: Readonly<Record<string, number>> = { board: 8, reports: 2 };
/** Most real texts are everyday talk, and few of the examples are. */
const TALK_REPEATS = 5;

export const readAbuseSets = (clones: string): Record<string, Labelled[]> => ({
  ...readTrainingSets(clones),
  board: readExamples(new URL("./examples.txt", import.meta.url), [
    "abuse",
    "harmless",
  ]).map(({ label, text }) => ({ text, isAbuse: label === "abuse" })),
  reports: examples().map(({ text }) => ({ text, isAbuse: false })),
});

export async function trainAbuse(
  embed: Embed,
  sets: Record<string, Labelled[]>,
): Promise<Head> {
  const all = Object.entries(sets).flatMap(([name, texts]) =>
    Array.from({ length: REPEATS[name] ?? 1 }, () => texts).flat(),
  );
  const samples = await Array.fromAsync(all, async ({ text, isAbuse }) => ({
    embedding: await embed(text),
    wanted: Number(isAbuse),
  }));
  return fitHead(samples, 2, PENALTY.abuse);
}

export async function trainDanger(
  embed: Embed,
  reports: readonly Example[],
): Promise<Head> {
  const talk = Array.from({ length: TALK_REPEATS }, readEverydayTalk).flat();
  const samples = await Array.fromAsync(
    [...reports, ...talk],
    async ({ text, label }) => ({
      embedding: await embed(text),
      wanted: LABELS.indexOf(label),
    }),
  );
  return fitHead(samples, LABELS.length, PENALTY.danger);
}

export const formatHead = (head: Head): string =>
  head
    .map((row) => Array.from(row, (weight) => Number(weight.toFixed(2))).join(" "))
    .join("\n");
