/**
 * Word lists that also recognise disguised spelling. The library obscenity finds English words (look-alike letters, leet
 * speak, repeated letters); everything else has lists of our own.
 */
import type { MatchPayload } from "obscenity";
import { lazy, requirePackage } from "#shared/flow/lazy";
import { visible } from "#shared/text/fold";
import {
  finderOf,
  finderOfSigns,
  plainly,
  type Spelling,
  wordsIn,
} from "#shared/text/wording";
import type { Moderation } from "../provider.ts";
import * as lists from "./moderation-words.ts";

const obscenity = lazy(() => requirePackage<typeof import("obscenity")>("obscenity"));
const english = lazy(() => {
  const { RegExpMatcher, englishDataset, englishRecommendedTransformers } = obscenity();
  return new RegExpMatcher({
    ...englishDataset.build(),
    ...englishRecommendedTransformers,
  });
});
const [findEnglish, findGerman] = [finderOf(lists.ENGLISH), finderOf(lists.GERMAN)];

function isEnglish(sentence: string): boolean {
  const words = wordsIn(sentence);
  const [own, german] = [findEnglish(words).length, findGerman(words).length];
  // A word that stands alone is taken for what it is in English.
  return own > german || (german === 0 && words.length <= 3);
}

/** The library also matches inside of words, across them, and with any vowel: "Fukushima", "FK 12", "Fackel". */
function isWord(sentence: string, { startIndex, endIndex }: MatchPayload): boolean {
  const found = plainly(sentence.slice(startIndex, endIndex + 1));
  const isAtStart = !/\p{L}/u.test(sentence.charAt(startIndex - 1));
  return isAtStart && found.length > 3 && !/^f[aeio]/.test(found);
}

function englishProfanityIn(sentence: string): number {
  const found = english()
    .getAllMatches(sentence)
    .filter((one) => isWord(sentence, one));
  if (found.length === 0) return 0;
  const profane = isEnglish(sentence)
    ? [...lists.ALWAYS_PROFANE, ...lists.PROFANE_IN_ENGLISH]
    : lists.ALWAYS_PROFANE;
  return found.filter((match) => {
    const { phraseMetadata } =
      obscenity().englishDataset.getPayloadWithPhraseMetadata(match);
    return profane.includes(phraseMetadata?.originalWord ?? "");
  }).length;
}

/** A text may change its language from one sentence to the next. */
const profanityIn = (text: string): number =>
  english().hasMatch(text)
    ? [...new Set(text.split(/[.?\n]|! /))].reduce(
        (sum, sentence) => sum + englishProfanityIn(sentence),
        0,
      )
    : 0;

const LEET: Readonly<Record<string, string>> = {
  "0": "o",
  "1": "i",
  "3": "e",
  "4": "a",
  "5": "s",
};
/** Without leet digits and repeated letters. Numbers stay. */
const undisguised: Spelling = (word) =>
  /^\d+$/.test(word)
    ? word
    : plainly(word)
        .replace(/[01345]/g, (digit) => LEET[digit] ?? digit)
        .replace(/(\p{L})\1+/gu, "$1");

const finders = lazy(() =>
  Object.entries(lists.SIGNS).map(([category, signs]) => ({
    category,
    find: finderOfSigns(signs, undisguised),
  })),
);
const findLures = finderOf(lists.LURES, undisguised);
const LINK = /\bhttps?:\/\/|\bwww\./gi;

/** Links alone are acceptable. With an enticement they are an advertisement. */
const spamOf = (links: number, lures: number): number =>
  links === 0 || lures === 0
    ? Math.min(0.45, 0.15 * (links + lures))
    : Math.min(1, 0.2 + 0.15 * links + 0.25 * lures);

/** Score for 1, 2, 3 ... matches. */
const scoreOf = (hits: number): number =>
  hits === 0 ? 0 : Math.min(1, 0.5 + 0.2 * hits);
const FLAGGED_FROM = 0.5;

export function moderate(written: string): Moderation {
  const text = visible(written);
  const words = wordsIn(text.replaceAll("@", "a").replaceAll("$", "s"), undisguised);
  const scores = finders().map(({ category, find }) => {
    const more = category === "profanity" ? profanityIn(text) : 0;
    return [category, scoreOf(find(words).length + more)];
  });
  const spam = spamOf((text.match(LINK) ?? []).length, findLures(words).length);
  return verdictOf({ ...Object.fromEntries(scores), spam });
}

export function verdictOf(scores: Record<string, number>): Moderation {
  const categories = Object.keys(scores).filter(
    (category) => (scores[category] ?? 0) >= FLAGGED_FROM,
  );
  return { flagged: categories.length > 0, categories, scores };
}

/** The higher score of each category. */
export const combineScores = (
  a: Moderation["scores"],
  b: Moderation["scores"],
): Moderation =>
  verdictOf(
    Object.fromEntries(
      Object.keys({ ...a, ...b }).map((name) => [
        name,
        Math.max(a[name] ?? 0, b[name] ?? 0),
      ]),
    ),
  );

/** `abuse` is the language model's category. It is wrong too often to hide a text by itself. */
export const isAdvisory = ({ categories }: Moderation): boolean =>
  categories.length === 1 && categories[0] === "abuse";
