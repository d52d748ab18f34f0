/** Recognises danger to people or the building in a report, and its subject. Pure, and independent of any AI provider. */
import { hash } from "node:crypto";
import { type Span, type Word, wordsIn, writtenIn } from "../text/wording.ts";
import {
  featuresOf,
  hasDecisiveSign,
  hasSign,
  mentionsAt,
  type Reading,
  read,
  thingsOf,
} from "./features.ts";
import { DANGERS, type Finding } from "./kinds.ts";
import { chancesOf, LABELS, ORDINARY, type Weights, weightsOf } from "./model.ts";
import { findEscapingSteam } from "./steam.ts";
import { WEIGHTS } from "./weights.ts";

export interface Recognised extends Finding {
  kind: (typeof DANGERS)[number];
  /** The words of the text that say so. */
  because: string[];
}
export interface Sorted {
  /** The gravest first. */
  dangers: Recognised[];
  /** The probability of a danger at the start of the text, also if it is too low to raise the ticket. */
  suspicion: number;
  /** The subject, if the report is no danger. */
  category: (typeof ORDINARY)[number];
  /** Its probability among the ordinary categories. */
  confidence: number;
  because: string[];
}

/** The probability of any danger at which a passage raises its ticket. Low, because a miss costs more than a false alarm. */
export const ALARMING = 0.2;
/** Without a sign, one kind must reach this by itself. Unknown words give a little to every kind, and that adds up. */
const ALARMING_KIND = 0.11;
/** And its odds must be this many times those of the text's places and things alone, which are no emergency. */
const TELLING = 4;
/** Each passage of a long text is another chance of a false alarm. */
const ALARMING_IF_LONG = 0.5;
/** A sentence that is this alarming by itself is not talked away by those around it. */
const PLAIN = 0.75;
/** The share of one kind among all dangers from which it is sure, if the text also has a sign of that kind. */
const SURE = 0.8;
/** In words and punctuation. The model has learnt from short texts, so a long one is read in overlapping passages. */
const PASSAGE = 40;
/** A longer text raises its ticket only with one of the signs. */
const BRIEF = 20;

let trained: Weights | undefined;
/** Read at the first report, so that a start does not wait for it. */
function trainedWeights(): Weights {
  trained ??= weightsOf(WEIGHTS);
  return trained;
}

function passagesOf(length: number): Span[] {
  const passages = [{ first: 0, last: PASSAGE - 1 }];
  for (let first = PASSAGE / 2; first + PASSAGE / 2 < length; first += PASSAGE / 2)
    passages.push({ first, last: first + PASSAGE - 1 });
  return passages;
}

function sentencesOf(words: readonly Word[]): Span[] {
  const sentences: Span[] = [];
  let first = 0;
  for (const [last, { spelt, written }] of words.entries())
    if (last === words.length - 1 || (spelt === "" && written !== ",")) {
      if (last - first < PASSAGE) sentences.push({ first, last });
      first = last + 1;
    }
  return sentences;
}

const sumOf = (chances: readonly number[]): number =>
  chances.reduce((sum, one) => sum + one, 0);
const oddsOf = (chance: number): number => chance / (1 - chance);
const placeOfBest = (chances: readonly number[]): number =>
  chances.indexOf(Math.max(...chances));

/** The words in a span whose concepts speak for a label. */
function reasonsFor(
  label: number,
  span: Span,
  reading: Reading,
  words: readonly Word[],
  weights: Weights,
): string[] {
  const speaksFor = (concept: string): boolean =>
    (weights.get(`=${concept}`) ?? []).some(
      (one, at, row) => at % 2 === 0 && one === label && (row[at + 1] as number) > 0,
    );
  const own = mentionsAt(reading, span).filter(({ concept }) => speaksFor(concept));
  return [...new Set(own.map((mention) => writtenIn(words, mention)))];
}

const recent = new Map<string, Sorted>();
const MAX_RECENT = 500;

/** The ticket's request and its triage read the same text, often in the same process. */
export function sortReport(text: string): Readonly<Sorted> {
  const key = hash("sha256", text.replace(/\n+/g, "\n"), "base64");
  const sorted = recent.get(key) ?? sortReportWith(trainedWeights(), text);
  recent.set(key, sorted);
  if (recent.size > MAX_RECENT) recent.delete(recent.keys().next().value as string);
  return sorted;
}

export function sortReportWith(weights: Weights, text: string): Sorted {
  const words = wordsIn(text);
  const reading = read(words);
  const weighSpan = (span: Span): number[] =>
    chancesOf(weights, featuresOf(reading, span));
  // The title and the first sentences name the subject.
  const start = { first: 0, last: 2 * PASSAGE };
  const ofStart = weighSpan(start);
  const weigh = (span: Span): number[] =>
    span.first === 0 && span.last >= words.length - 1 ? ofStart : weighSpan(span);
  const found = new Map<number, Span>();
  const sure = new Set<number>();
  const isAlarming = (span: Span, chances: number[], least: number): boolean => {
    if (hasSign(reading, span)) return sumOf(chances) >= least;
    const most = Math.max(...chances);
    if (most < ALARMING_KIND) return false;
    const ofThings = chancesOf(weights, featuresOf(thingsOf(reading), span));
    return oddsOf(most) >= TELLING * oddsOf(ofThings[placeOfBest(chances)] ?? 0);
  };
  const look = (spans: readonly Span[], least: number): void => {
    for (const span of spans) {
      const chances = weigh(span).slice(0, DANGERS.length);
      const best = placeOfBest(chances);
      if (!isAlarming(span, chances, least)) continue;
      if (!found.has(best)) found.set(best, span);
      const share = (chances[best] ?? 0) / sumOf(chances);
      if (share >= SURE && hasSign(reading, span, DANGERS[best])) sure.add(best);
    }
  };
  // Among many words, some always resemble those of a danger.
  const isSuspect = (span: Span): boolean => hasSign(reading, span);
  look(
    passagesOf(words.length).filter((span) => words.length <= BRIEF || isSuspect(span)),
    words.length <= PASSAGE ? ALARMING : ALARMING_IF_LONG,
  );
  const sentences = sentencesOf(words).filter(isSuspect);
  look(sentences, PLAIN);
  if (found.size === 0)
    look(
      sentences.filter((span) => hasDecisiveSign(reading, span)),
      0,
    );
  // It is never sure, because the advice for water would send people to a valve in the steam.
  const steam = found.size === 0 && findEscapingSteam(words, reading, sentencesOf(words));
  if (steam) found.set(DANGERS.indexOf("water"), steam);
  const dangers = DANGERS.flatMap((kind, label) => {
    const span = found.get(label);
    if (!span) return [];
    const because = reasonsFor(label, span, reading, words, weights);
    return [{ kind, isSure: sure.has(label), because }];
  });
  const chances = ofStart.slice(DANGERS.length);
  const best = placeOfBest(chances);
  const category = ORDINARY[best] ?? "other";
  return {
    dangers,
    suspicion: 1 - sumOf(chances),
    category,
    confidence: (chances[best] ?? 0) / (sumOf(chances) || 1),
    because: reasonsFor(LABELS.indexOf(category), start, reading, words, weights),
  };
}

/** All dangers of a text, the gravest first. */
export const dangersIn = (text: string): Recognised[] => sortReport(text).dangers;
