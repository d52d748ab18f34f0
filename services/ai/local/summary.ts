/** Extractive summaries: of a thread its subject and its latest outcome, and of a single text its most typical sentences. */
import { excerpt } from "#backbone/basics";
import { lazy } from "#shared/flow/lazy";
import type { Part, Summary } from "../provider.ts";
import { isNews, namesDay, saysSomething } from "./outcomes.ts";
import { isCourtesy, isQuestion } from "./questions.ts";
import { longWordsOf, sentencesOf } from "./sentences.ts";

const SHORT = 400;
/** From this many comments on, the portal shows a summary, however short they are. */
const MANY_COMMENTS = 5;
const SENTENCES = 3;
const MAX_LENGTH = 600;
/** The subject and two comments always fit. */
const QUOTE_LENGTH = MAX_LENGTH / 3 - 1;

export const isShort = (parts: readonly Part[]): boolean =>
  parts.length - 1 < MANY_COMMENTS &&
  parts.reduce((sum, { text }) => sum + text.length, 0) <= SHORT;

/** null: the text is short enough. */
export function summarise(parts: readonly Part[]): Summary | null {
  const [opening, ...comments] = parts;
  if (!opening || isShort(parts)) return null;
  const outcomes = quoteOutcomes(comments);
  const sentences = sentencesOf(opening.text).filter((one) => !isCourtesy(one));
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
 * Two comments: the latest news and, because news can come in any words, the last after it that says something or that
 * names a day. If there is none, the news before.
 */
function quoteOutcomes(comments: readonly Part[]): Part[] {
  const statements = comments.map(({ text }) =>
    lazy(() => sentencesOf(text).filter((one) => !isQuestion(one))),
  );
  const findLast = (tells: (sentence: string) => boolean, before?: number): number =>
    statements.slice(0, before).findLastIndex((read) => read().some(tells));
  const news = findLast(isNews);
  const later = [findLast(saysSomething), findLast(namesDay)].filter((at) => at > news);
  const chosen = [...new Set([news, ...later, news > 0 ? findLast(isNews, news) : -1])]
    .filter((at) => at >= 0)
    .slice(0, 2);
  return comments.flatMap(({ source }, at) => {
    if (!chosen.includes(at)) return [];
    const own = statements[at]?.() ?? [];
    const from = own.findIndex(at > news ? saysSomething : isNews);
    return { source, text: quote(own.slice(from), QUOTE_LENGTH) };
  });
}

/** News and the sentences with most of the frequent words, in their original order. */
function chooseTypical(sentences: readonly string[]): string[] {
  const all = sentences.map((text, index) => ({ text, index, words: longWordsOf(text) }));
  const uses = Map.groupBy(
    all.flatMap(({ words }) => words),
    (word) => word,
  );
  const weigh = (words: readonly string[]): number =>
    words.reduce((sum, word) => sum + (uses.get(word)?.length ?? 0), 0) /
    Math.max(8, words.length);
  const chosen = all.filter(({ text }) => isNews(text)).slice(-1);
  for (const one of all.toSorted((a, b) => weigh(b.words) - weigh(a.words)))
    if (
      chosen.length < SENTENCES &&
      !chosen.some((other) => saysTheSame(one.words, other.words))
    )
      chosen.push(one);
  return chosen.sort((a, b) => a.index - b.index).map(({ text }) => text);
}

const saysTheSame = (a: readonly string[], b: readonly string[]): boolean =>
  a.filter((word) => b.includes(word)).length >= 0.6 * Math.min(a.length, b.length);

/** Joins sentences, and cuts what is too long. A title gets the full stop that it lacks. */
const quote = (sentences: readonly string[], length: number): string =>
  excerpt(sentences.map((one) => one.replace(/[\p{L}\p{N}]$/u, "$&.")).join(" "), length);
