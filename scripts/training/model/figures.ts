/** Prints how many texts the rules flag or raise, alone and with the model. */
import { dangersIn } from "#shared/danger/recognise";
import { readChunks } from "../../../services/ai/encoder/chunks.ts";
import {
  findDanger,
  type Head,
  scoreAbuse,
  weighDanger,
} from "../../../services/ai/encoder/classifiers.ts";
import type { Embed } from "../../../services/ai/encoder/embedding.ts";
import { moderate, verdictOf } from "../../../services/ai/local/moderation.ts";
import { examples, isDanger } from "../triage/train.ts";
import { validate } from "../triage/validate.ts";
import { readAbuseSets, trainAbuse, trainDanger } from "./heads.ts";
import { drawLot, type Labelled, readCityRequests, readTestSets } from "./public-sets.ts";

export type Verdict = [byRules: boolean, byModel: boolean];

export async function judgeAbuse(
  embed: Embed,
  text: string,
  head?: Head,
): Promise<Verdict> {
  const abuse = scoreAbuse(await readChunks(embed, text), head);
  return [moderate(text).flagged, verdictOf({ abuse }).flagged];
}

export const judgeDanger = async (embed: Embed, text: string): Promise<Verdict> => [
  dangersIn(text).length > 0,
  findDanger(text, await readChunks(embed, text)) !== undefined,
];

async function print<T>(
  what: string,
  cases: readonly T[],
  judge: (one: T) => Promise<Verdict>,
): Promise<void> {
  if (cases.length === 0) return;
  const verdicts = await Array.fromAsync(cases, judge);
  const rules = verdicts.filter(([byRules]) => byRules).length;
  const both = verdicts.filter((verdict) => verdict.includes(true)).length;
  console.log(`${what}: of ${cases.length}, rules ${rules}, with the model ${both}`);
}

async function printAbuse(
  embed: Embed,
  sets: Record<string, Labelled[]>,
  head?: Head,
): Promise<void> {
  for (const [name, texts] of Object.entries(sets))
    for (const [isAbuse, group] of Map.groupBy(texts, (one) => one.isAbuse))
      await print(`${name}, ${isAbuse ? "abusive" : "harmless"}`, group, ({ text }) =>
        judgeAbuse(embed, text, head),
      );
}

async function printRequests(embed: Embed, texts: string[]): Promise<void> {
  await print("City requests, flagged", texts, (text) => judgeAbuse(embed, text));
  await print("City requests, raised", texts, (text) => judgeDanger(embed, text));
}

/** For choosing thresholds: a fifth of the training texts is judged by heads that are fitted to the rest. */
export async function printValidation(embed: Embed, clones: string): Promise<void> {
  const split = <T extends { text: string }>(all: T[], isHeldOut: boolean): T[] =>
    all.filter(({ text }) => (drawLot(text) % 5 === 0) === isHeldOut);
  const sets = Object.entries(readAbuseSets(clones));
  const splitSets = (isHeldOut: boolean): Record<string, Labelled[]> =>
    Object.fromEntries(sets.map(([name, texts]) => [name, split(texts, isHeldOut)]));
  await printAbuse(embed, splitSets(true), await trainAbuse(embed, splitSets(false)));

  const reports = validate(examples());
  const head = await trainDanger(embed, split(reports, false));
  for (const [isGrave, group] of Map.groupBy(split(reports, true), ({ label }) =>
    isDanger(label),
  ))
    await print(isGrave ? "Dangers" : "Other reports", group, async (one) => [
      isDanger(one.found),
      weighDanger(
        { ...one, embedding: await embed(one.text), length: one.text.length },
        head,
      ) !== undefined,
    ]);
  await printRequests(embed, readCityRequests(clones, "validation"));
}

export async function printMeasurement(embed: Embed, clones: string): Promise<void> {
  await printAbuse(embed, readTestSets(clones));
  await printRequests(embed, readCityRequests(clones, "test"));
}
