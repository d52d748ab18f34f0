/**
 * Classifies a resident's report: it recognises dangers to people or the building, and finds the report's ordinary
 * category. It has no side effects, and doesn't use an AI provider.
 */

import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import {
  getOriginalText,
  type Span,
  splitIntoWords,
  type Word,
} from "../text/phrase-finder.ts";
import {
  type AnalyzedText,
  analyzeWords,
  extractFeatures,
  getMentions,
  hasDangerPattern,
  hasDecisivePattern,
  keepOnlyObjects,
} from "./features.ts";
import { DANGERS, type DetectedDanger } from "./kinds.ts";
import {
  computeProbabilities,
  LABELS,
  ORDINARY_CATEGORIES,
  parseWeights,
  type Weights,
} from "./model.ts";
import { findEscapingSteam } from "./steam.ts";

/** The trained weights as text. `npm run triage:train` writes the file, and `model.ts` explains its numbers. */
export const WEIGHTS_TABLE = readFileSync(
  new URL("./weights.txt", import.meta.url),
  "utf8",
);

export interface RecognisedDanger extends DetectedDanger {
  kind: (typeof DANGERS)[number];
  /** The words of the text that point to this danger. */
  keywords: string[];
}
export interface ReportClassification {
  /** The dangers that were recognised, with the most severe first. */
  dangers: RecognisedDanger[];
  /**
   * The probability that the beginning of the text reports any danger. It is set even if it is too low for a danger to
   * be recognised.
   */
  dangerProbability: number;
  /** The most likely ordinary category, such as `plumbing`, which applies if the report is not about a danger. */
  category: (typeof ORDINARY_CATEGORIES)[number];
  /** The probability of `category`, relative to the other ordinary categories. */
  confidence: number;
  /** The words of the text that point to `category`. */
  keywords: string[];
}

/**
 * A text that contains a danger pattern (such as gas together with a smell) counts as a danger if the probabilities of
 * all kinds of danger add up to at least this value. The value is low, because a missed danger costs more than a false
 * alarm.
 */
export const MIN_DANGER_PROBABILITY = 0.2;
/**
 * If a text has no danger pattern (such as gas together with a smell), one single kind of danger must reach this
 * probability. The sum over all kinds is not used then, because unknown words add a little probability to every kind.
 */
const MIN_KIND_PROBABILITY = 0.11;
/**
 * A text without a danger pattern is also scored with only its words for objects and places. The full text's odds of a
 * danger must be at least this many times the odds of that reduced text. So merely naming a socket or a lift causes no
 * alarm.
 */
const MIN_ODDS_RATIO = 4;
/**
 * Is used instead of MIN_DANGER_PROBABILITY for a long text, which is classified in several passages. It is higher,
 * because each passage is another chance of a false alarm.
 */
const MIN_LONG_TEXT_PROBABILITY = 0.5;
/**
 * A sentence with a danger pattern (such as gas together with a smell) counts as a danger if it reaches this
 * probability, however harmless the text around it is.
 */
const MIN_SENTENCE_PROBABILITY = 0.75;
/**
 * A recognised danger's kind, such as gas or fire, counts as certain if it has at least this share of the summed
 * probability of all kinds. The text must also contain a danger pattern of that kind, such as gas together with a
 * smell.
 */
const MIN_SURE_SHARE = 0.8;
/**
 * The length of a passage, in words and punctuation marks. The classifier was trained on short texts, so a long text is
 * classified in overlapping passages.
 */
const PASSAGE_LENGTH = 40;
/**
 * In a text with more words and punctuation marks than this, only the passages that contain a danger pattern are scored
 * for dangers.
 */
const MAX_SHORT_TEXT_LENGTH = 20;

let cachedWeights: Weights | undefined;
/**
 * Returns the trained weights. They are parsed for the first report, so that they don't delay the start of the service.
 */
function getTrainedWeights(): Weights {
  cachedWeights ??= parseWeights(WEIGHTS_TABLE);
  return cachedWeights;
}

function splitIntoPassages(length: number): Span[] {
  const passages = [{ first: 0, last: PASSAGE_LENGTH - 1 }];
  for (
    let first = PASSAGE_LENGTH / 2;
    first + PASSAGE_LENGTH / 2 < length;
    first += PASSAGE_LENGTH / 2
  )
    passages.push({ first, last: first + PASSAGE_LENGTH - 1 });
  return passages;
}

function splitIntoSentences(words: readonly Word[]): Span[] {
  const sentences: Span[] = [];
  let first = 0;
  for (const [last, { normalized, original }] of words.entries())
    if (last === words.length - 1 || (normalized === "" && original !== ",")) {
      if (last - first < PASSAGE_LENGTH) sentences.push({ first, last });
      first = last + 1;
    }
  return sentences;
}

const addUp = (probabilities: readonly number[]): number =>
  probabilities.reduce((sum, probability) => sum + probability, 0);
const toOdds = (probability: number): number => probability / (1 - probability);
const indexOfMax = (probabilities: readonly number[]): number =>
  probabilities.indexOf(Math.max(...probabilities));

/** Returns the words in a span whose concepts have a positive weight for the label. */
function findKeywords(
  label: number,
  span: Span,
  analysis: AnalyzedText,
  words: readonly Word[],
  weights: Weights,
): string[] {
  const supportsLabel = (concept: string): boolean =>
    (weights.get(`=${concept}`) ?? []).some(
      (value, index, row) =>
        index % 2 === 0 && value === label && (row[index + 1] as number) > 0,
    );
  const supportingMentions = getMentions(analysis, span).filter(({ concept }) =>
    supportsLabel(concept),
  );
  return [
    ...new Set(supportingMentions.map((mention) => getOriginalText(words, mention))),
  ];
}

const classificationCache = new Map<string, ReportClassification>();
const MAX_CACHED_REPORTS = 500;

/**
 * Classifies a report with the trained weights. The result is cached, because the request that creates a ticket and the
 * later triage classify the same text, often in the same process.
 */
export function classifyReport(text: string): Readonly<ReportClassification> {
  const key = hash("sha256", text.replace(/\n+/g, "\n"), "base64");
  const classification =
    classificationCache.get(key) ?? classifyReportWith(getTrainedWeights(), text);
  classificationCache.set(key, classification);
  if (classificationCache.size > MAX_CACHED_REPORTS)
    classificationCache.delete(classificationCache.keys().next().value as string);
  return classification;
}

export function classifyReportWith(weights: Weights, text: string): ReportClassification {
  const words = splitIntoWords(text);
  const analysis = analyzeWords(words);
  const classifySpan = (span: Span): number[] =>
    computeProbabilities(weights, extractFeatures(analysis, span));
  // The ordinary category is taken from the beginning of the text, because the title and the first sentences name the
  // subject.
  const openingSpan = { first: 0, last: 2 * PASSAGE_LENGTH };
  const openingProbabilities = classifySpan(openingSpan);
  const getProbabilities = (span: Span): number[] =>
    span.first === 0 && span.last >= words.length - 1
      ? openingProbabilities
      : classifySpan(span);
  const spanByDanger = new Map<number, Span>();
  const sureDangers = new Set<number>();
  const isAlarming = (
    span: Span,
    probabilities: number[],
    minProbability: number,
  ): boolean => {
    if (hasDangerPattern(analysis, span)) return addUp(probabilities) >= minProbability;
    const maxProbability = Math.max(...probabilities);
    if (maxProbability < MIN_KIND_PROBABILITY) return false;
    const baseline = computeProbabilities(
      weights,
      extractFeatures(keepOnlyObjects(analysis), span),
    );
    return (
      toOdds(maxProbability) >=
      MIN_ODDS_RATIO * toOdds(baseline[indexOfMax(probabilities)] ?? 0)
    );
  };
  const detectDangers = (spans: readonly Span[], minProbability: number): void => {
    for (const span of spans) {
      const probabilities = getProbabilities(span).slice(0, DANGERS.length);
      const bestIndex = indexOfMax(probabilities);
      if (!isAlarming(span, probabilities, minProbability)) continue;
      if (!spanByDanger.has(bestIndex)) spanByDanger.set(bestIndex, span);
      const share = (probabilities[bestIndex] ?? 0) / addUp(probabilities);
      if (share >= MIN_SURE_SHARE && hasDangerPattern(analysis, span, DANGERS[bestIndex]))
        sureDangers.add(bestIndex);
    }
  };
  // In a long text, only the passages with a danger pattern (such as gas together with a smell) are classified. Among
  // many words, some always resemble a danger by chance, and would cause false alarms.
  const hasPattern = (span: Span): boolean => hasDangerPattern(analysis, span);
  detectDangers(
    splitIntoPassages(words.length).filter(
      (span) => words.length <= MAX_SHORT_TEXT_LENGTH || hasPattern(span),
    ),
    words.length <= PASSAGE_LENGTH ? MIN_DANGER_PROBABILITY : MIN_LONG_TEXT_PROBABILITY,
  );
  const sentences = splitIntoSentences(words).filter(hasPattern);
  detectDangers(sentences, MIN_SENTENCE_PROBABILITY);
  if (spanByDanger.size === 0)
    detectDangers(
      sentences.filter((span) => hasDecisivePattern(analysis, span)),
      0,
    );
  // Escaping steam is reported as a water danger of uncertain kind, so that people get the general advice. The advice
  // for water would send them to a valve in the middle of the steam.
  const steamSentence =
    spanByDanger.size === 0 &&
    findEscapingSteam(words, analysis, splitIntoSentences(words));
  if (steamSentence) spanByDanger.set(DANGERS.indexOf("water"), steamSentence);
  const dangers = DANGERS.flatMap((kind, label) => {
    const span = spanByDanger.get(label);
    if (!span) return [];
    const keywords = findKeywords(label, span, analysis, words, weights);
    return [{ kind, isSure: sureDangers.has(label), keywords }];
  });
  const probabilities = openingProbabilities.slice(DANGERS.length);
  const bestIndex = indexOfMax(probabilities);
  const category = ORDINARY_CATEGORIES[bestIndex] ?? "other";
  return {
    dangers,
    dangerProbability: 1 - addUp(probabilities),
    category,
    confidence: (probabilities[bestIndex] ?? 0) / (addUp(probabilities) || 1),
    keywords: findKeywords(
      LABELS.indexOf(category),
      openingSpan,
      analysis,
      words,
      weights,
    ),
  };
}

/** Returns the dangers that are recognised in a text, with the most severe first. */
export const recogniseDangers = (text: string): RecognisedDanger[] =>
  classifyReport(text).dangers;
