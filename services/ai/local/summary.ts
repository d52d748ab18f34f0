/** Extractive summaries: the sentences with most of the relevant words, in their original order. */
import { excerpt } from "#backbone/basics";
import type { Part, Summary } from "../provider.ts";
import { longWordsOf, sentencesOf } from "./sentences.ts";

const SHORT = 400;
const SENTENCES = 3;
const MAX_LENGTH = 600;

/** null: the text is short enough. */
export function summarise(parts: readonly Part[]): Summary | null {
  if (parts.reduce((sum, { text }) => sum + text.length, 0) <= SHORT) return null;
  const sentences = parts.flatMap(({ source, text }, part) =>
    sentencesOf(text).map((sentence) => ({
      source,
      sentence,
      part,
      words: longWordsOf(sentence),
    })),
  );
  const counts = new Map<string, number>();
  // Words of the first part count more, because it determines the subject.
  for (const { words, part } of sentences)
    for (const word of words)
      counts.set(word, (counts.get(word) ?? 0) + (part === 0 ? 3 : 1));
  const ranked = sentences
    .map((one, index) => ({ ...one, index, weight: weightOf(one.words, counts) }))
    .sort((a, b) => b.weight - a.weight || a.index - b.index);
  const chosen: typeof ranked = [];
  for (const one of ranked)
    if (
      chosen.length < SENTENCES &&
      !chosen.some((other) => saysTheSame(one.words, other.words))
    )
      chosen.push(one);
  return textOf(chosen.sort((a, b) => a.index - b.index));
}

const weightOf = (
  words: readonly string[],
  counts: ReadonlyMap<string, number>,
): number =>
  words.reduce((sum, word) => sum + (counts.get(word) ?? 0), 0) /
  Math.max(8, words.length);

const saysTheSame = (a: readonly string[], b: readonly string[]): boolean =>
  a.filter((word) => b.includes(word)).length >= 0.6 * Math.min(a.length, b.length);

/** As many complete sentences as fit, but at least the beginning of the first. */
function textOf(
  chosen: readonly Omit<Part & { sentence: string }, "text">[],
): Summary | null {
  const [first] = chosen;
  if (!first) return null;
  let text = excerpt(first.sentence, MAX_LENGTH);
  const sources = [first.source];
  for (const { sentence, source } of chosen.slice(1)) {
    if (text.length + 1 + sentence.length > MAX_LENGTH) break;
    text += ` ${sentence}`;
    if (!sources.some(({ type, id }) => type === source.type && id === source.id))
      sources.push(source);
  }
  return { text, sources };
}
