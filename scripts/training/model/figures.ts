/**
 * Prints how many texts are flagged as abuse or as a danger, first by the built-in rules alone and then together with
 * the language model.
 */
import { recogniseDangers } from "#shared/danger/recognise";
import { embedChunks } from "../../../services/ai/encoder/chunks.ts";
import {
  type ClassifierWeights,
  classifyDanger,
  findDanger,
  scoreAbuse,
} from "../../../services/ai/encoder/classifiers.ts";
import type { Embed } from "../../../services/ai/encoder/embedding.ts";
import { moderate, toVerdict } from "../../../services/ai/local/moderation.ts";
import { isDanger, readReports } from "../triage/train.ts";
import { validate } from "../triage/validate.ts";
import { readAbuseSets, trainAbuse, trainDanger } from "./heads.ts";
import {
  hashToByte,
  type LabelledText,
  readCityRequests,
  readTestSets,
} from "./public-sets.ts";

export type Verdict = [byRules: boolean, byModel: boolean];

export async function judgeAbuse(
  embed: Embed,
  text: string,
  head?: ClassifierWeights,
): Promise<Verdict> {
  const abuse = scoreAbuse(await embedChunks(embed, text), head);
  return [moderate(text).flagged, toVerdict({ abuse }).flagged];
}

export const judgeDanger = async (embed: Embed, text: string): Promise<Verdict> => [
  recogniseDangers(text).length > 0,
  findDanger(text, await embedChunks(embed, text)) !== undefined,
];

async function printCounts<T>(
  label: string,
  cases: readonly T[],
  judge: (testCase: T) => Promise<Verdict>,
): Promise<void> {
  if (cases.length === 0) return;
  const verdicts = await Array.fromAsync(cases, judge);
  const ruleCount = verdicts.filter(([byRules]) => byRules).length;
  const combinedCount = verdicts.filter((verdict) => verdict.includes(true)).length;
  console.log(
    `${label}: of ${cases.length}, rules ${ruleCount}, with the model ${combinedCount}`,
  );
}

async function printAbuse(
  embed: Embed,
  sets: Record<string, LabelledText[]>,
  head?: ClassifierWeights,
): Promise<void> {
  for (const [name, texts] of Object.entries(sets))
    for (const [isAbuse, group] of Map.groupBy(texts, (entry) => entry.isAbuse))
      await printCounts(
        `${name}, ${isAbuse ? "abusive" : "harmless"}`,
        group,
        ({ text }) => judgeAbuse(embed, text, head),
      );
}

async function printRequests(embed: Embed, texts: string[]): Promise<void> {
  await printCounts("City requests, flagged", texts, (text) => judgeAbuse(embed, text));
  await printCounts("City requests, raised", texts, (text) => judgeDanger(embed, text));
}

/**
 * Prints the figures from which the thresholds are chosen. The classifiers are trained on four fifths of the training
 * texts, and tested on the remaining fifth.
 */
export async function printValidation(embed: Embed, clonesDir: string): Promise<void> {
  const split = <T extends { text: string }>(items: T[], isHeldOut: boolean): T[] =>
    items.filter(({ text }) => (hashToByte(text) % 5 === 0) === isHeldOut);
  const sets = Object.entries(readAbuseSets(clonesDir));
  const splitSets = (isHeldOut: boolean): Record<string, LabelledText[]> =>
    Object.fromEntries(sets.map(([name, texts]) => [name, split(texts, isHeldOut)]));
  await printAbuse(embed, splitSets(true), await trainAbuse(embed, splitSets(false)));

  const reports = validate(readReports());
  const head = await trainDanger(embed, split(reports, false));
  for (const [areDangers, group] of Map.groupBy(split(reports, true), ({ label }) =>
    isDanger(label),
  ))
    await printCounts(areDangers ? "Dangers" : "Other reports", group, async (report) => [
      isDanger(report.found),
      classifyDanger(
        { ...report, embedding: await embed(report.text), length: report.text.length },
        head,
      ) !== undefined,
    ]);
  await printRequests(embed, readCityRequests(clonesDir, "validation"));
}

export async function printMeasurement(embed: Embed, clonesDir: string): Promise<void> {
  await printAbuse(embed, readTestSets(clonesDir));
  await printRequests(embed, readCityRequests(clonesDir, "test"));
}
