/**
 * Summarises a text without an AI provider, by quoting its sentences. A discussion is summarised by its opening and its
 * latest outcome. A text without relevant comments is summarised by its most typical sentences.
 */
import { excerpt } from "#backbone/basics";
import { lazy } from "#shared/flow/lazy";
import type { Summary, ThreadPart } from "../provider.ts";
import { isInformative, isNews, namesDay } from "./outcomes.ts";
import { isCourtesy, isQuestion } from "./questions.ts";
import { listLongWords, splitSentences } from "./sentences.ts";

const SHORT_TEXT_LENGTH = 400;
/**
 * A post or ticket with at least this many comments is summarised even if they are all short, because the portal then
 * shows a summary.
 */
const MANY_COMMENTS = 5;
const MAX_SENTENCES = 3;
const MAX_LENGTH = 600;
/**
 * The maximum length of one quotation. It is a third of the summary's length, so that the opening and two comments
 * always fit.
 */
const QUOTE_LENGTH = MAX_LENGTH / 3 - 1;

export const isShort = (parts: readonly ThreadPart[]): boolean =>
  parts.length - 1 < MANY_COMMENTS &&
  parts.reduce((sum, { text }) => sum + text.length, 0) <= SHORT_TEXT_LENGTH;

/**
 * Summarises a post or ticket (the first part) and its comments. Returns null if they are too short to need a summary,
 * or contain nothing to quote.
 */
export function summarise(parts: readonly ThreadPart[]): Summary | null {
  const [opening, ...comments] = parts;
  if (!opening || isShort(parts)) return null;
  const outcomes = quoteOutcomes(comments);
  const sentences = splitSentences(opening.text).filter(
    (sentence) => !isCourtesy(sentence),
  );
  const subject =
    outcomes.length > 0
      ? quote(sentences.slice(0, 2), QUOTE_LENGTH)
      : quote(chooseTypical(sentences), MAX_LENGTH);
  const quotes = [{ ...opening, text: subject }, ...outcomes].filter(({ text }) => text);
  if (quotes.length === 0) return null;
  return {
    text: quotes.map(({ text }) => text).join("\n"),
    sources: [...new Map(quotes.map(({ source }) => [source.id, source])).values()],
  };
}

/**
 * Quotes up to two comments that show the current state of the discussed matter. The first is the latest comment with a
 * news keyword, such as "fixed". The second is the last informative comment after it, because keywords can miss news,
 * or else the previous comment with a news keyword.
 * If no comment has such a keyword, the last informative comment and the last comment that names a day are quoted.
 */
function quoteOutcomes(comments: readonly ThreadPart[]): ThreadPart[] {
  const statements = comments.map(({ text }) =>
    lazy(() => splitSentences(text).filter((sentence) => !isQuestion(sentence))),
  );
  const findLast = (
    predicate: (sentence: string) => boolean,
    endIndex?: number,
  ): number =>
    statements
      .slice(0, endIndex)
      .findLastIndex((getSentences) => getSentences().some(predicate));
  const newsIndex = findLast(isNews);
  const laterIndexes = [findLast(isInformative), findLast(namesDay)].filter(
    (index) => index > newsIndex,
  );
  const chosenIndexes = [
    ...new Set([
      newsIndex,
      ...laterIndexes,
      newsIndex > 0 ? findLast(isNews, newsIndex) : -1,
    ]),
  ]
    .filter((index) => index >= 0)
    .slice(0, 2);
  return comments.flatMap(({ source }, index) => {
    if (!chosenIndexes.includes(index)) return [];
    const sentences = statements[index]?.() ?? [];
    const startIndex = sentences.findIndex(index > newsIndex ? isInformative : isNews);
    return { source, text: quote(sentences.slice(startIndex), QUOTE_LENGTH) };
  });
}

/**
 * Chooses up to three sentences, and returns them in their original order. It takes the last sentence with news, such
 * as "fixed", and then the sentences whose words are most frequent in the text. Near-duplicates are skipped.
 */
function chooseTypical(sentences: readonly string[]): string[] {
  const candidates = sentences.map((text, index) => ({
    text,
    index,
    words: listLongWords(text),
  }));
  const occurrences = Map.groupBy(
    candidates.flatMap(({ words }) => words),
    (word) => word,
  );
  const weigh = (words: readonly string[]): number =>
    words.reduce((sum, word) => sum + (occurrences.get(word)?.length ?? 0), 0) /
    Math.max(8, words.length);
  const selection = candidates.filter(({ text }) => isNews(text)).slice(-1);
  for (const candidate of candidates.toSorted((a, b) => weigh(b.words) - weigh(a.words)))
    if (
      selection.length < MAX_SENTENCES &&
      !selection.some((selected) => areSimilar(candidate.words, selected.words))
    )
      selection.push(candidate);
  return selection.sort((a, b) => a.index - b.index).map(({ text }) => text);
}

const areSimilar = (a: readonly string[], b: readonly string[]): boolean =>
  a.filter((word) => b.includes(word)).length >= 0.6 * Math.min(a.length, b.length);

/**
 * Joins sentences into one quotation, and shortens it to `length` characters. A full stop is added to a sentence that
 * has none, such as a title.
 */
const quote = (sentences: readonly string[], length: number): string =>
  excerpt(
    sentences.map((sentence) => sentence.replace(/[\p{L}\p{N}]$/u, "$&.")).join(" "),
    length,
  );
