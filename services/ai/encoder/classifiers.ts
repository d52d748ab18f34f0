/** Logistic regression on embeddings. `npm run model:train` fits the heads. */
import { DANGERS, type Danger, type Finding, nameDanger } from "#shared/danger/kinds";
import { softmax } from "#shared/danger/model";
import { dangersIn, sortReport } from "#shared/danger/recognise";
import { lazy } from "#shared/flow/lazy";
import type { Chunk } from "./chunks.ts";
import { dot, type Embedding } from "./embedding.ts";
import { ABUSE_HEAD, DANGER_HEAD } from "./heads.ts";

/** A row for each class: its weights, then its bias. */
export type Head = readonly ArrayLike<number>[];

/** Log-odds, chosen on texts that the heads have not learnt from. `npm run model:train -- --validate` shows their effect. */
const ABUSE_FROM = 0.2;
const DANGER_FROM = -0.05;
/** The probability of one kind from which it is sure. The head is fitted cautiously, so its probabilities are low. */
const SURE_FROM = 0.37;
/** In characters. The odds of a longer text shrink with its length: it has more passages, and is seldom an emergency. */
const BRIEF = 140;
/** How much the rules' opinion counts beside the model's, which overlooks denials. */
const RULES_SHARE = 0.15;

const parseHead = (table: string): Head =>
  table
    .trim()
    .split("\n")
    .map((line) => line.split(" ").map(Number));
const trained = lazy(() => ({
  abuse: parseHead(ABUSE_HEAD),
  danger: parseHead(DANGER_HEAD),
}));

export const predict = (head: Head, input: Embedding): number[] =>
  softmax(
    head.map((row) => dot(row, input, input.length) + (row[input.length] as number)),
  );

const toLogOdds = (chance: number): number =>
  Math.log((chance + 1e-4) / (1 - chance + 1e-4));

/** @returns 0 to 1, where a half is the threshold, as in the other categories of moderation */
export function scoreAbuse(
  chunks: readonly Chunk[],
  head: Head = trained().abuse,
): number {
  const chances = chunks.map(({ embedding }) => predict(head, embedding)[1] ?? 0);
  const margin = toLogOdds(Math.max(0, ...chances)) - ABUSE_FROM;
  return Math.floor(100 / (1 + Math.exp(-margin))) / 100;
}

interface Evidence {
  embedding: Embedding;
  /** The rules' probability of a danger. */
  suspicion: number;
  /** Of the whole text. */
  length: number;
}

export function weighDanger(
  { embedding, suspicion, length }: Evidence,
  head: Head = trained().danger,
): Finding | undefined {
  const chances = predict(head, embedding).slice(0, DANGERS.length);
  const own = toLogOdds(chances.reduce((sum, one) => sum + one));
  const odds = (1 - RULES_SHARE) * own + RULES_SHARE * toLogOdds(suspicion);
  if (odds - Math.log(Math.max(1, length / BRIEF)) < DANGER_FROM) return undefined;
  const best = Math.max(...chances);
  return { kind: DANGERS[chances.indexOf(best)] ?? "other", isSure: best >= SURE_FROM };
}

/** A danger in a text in which the rules find none. */
export function findDanger(whole: string, chunks: readonly Chunk[]): Danger | undefined {
  if (dangersIn(whole).length > 0) return undefined;
  const length = chunks.reduce((sum, { text }) => sum + text.length, 0);
  const found = chunks.map(({ text, embedding }) =>
    weighDanger({ embedding, suspicion: sortReport(text).suspicion, length }),
  );
  const [gravest] = DANGERS.flatMap((kind) => found.filter((one) => one?.kind === kind));
  return gravest && nameDanger(gravest);
}
