/** Finds the category of a resident's request to a tradesperson, and suggests details that the request lacks. */
import type { NormalisedText } from "./phrases.ts";
import {
  findPhrases,
  toNormalisedText,
  toPhrasePattern,
  toWholeWordRegExp,
} from "./phrases.ts";
import * as words from "./request-words.ts";

interface Category {
  category: string;
  pattern: RegExp;
}

const compileCategories = (lists: Readonly<Record<string, string>>): Category[] =>
  Object.entries(lists).map(([category, keywords]) => ({
    category,
    pattern: toWholeWordRegExp(toPhrasePattern(keywords)),
  }));

const [ACTIVITIES, OBJECTS] = [
  compileCategories(words.DEEDS),
  compileCategories(words.SUBJECTS),
];
const [AMOUNTS, TIMES] = [words.AMOUNTS, words.TIMES].map((list) =>
  toWholeWordRegExp(toPhrasePattern(list)),
) as [RegExp, RegExp];

export interface Proposal {
  category: string;
  confidence: number;
  because: string[];
  questions: string[];
}

/**
 * Guesses the language of a text. It is Ukrainian if the text has Cyrillic letters, German if it has umlauts or common
 * German words, and English otherwise.
 */
export function detectLanguage(text: string): words.Language {
  if (/\p{Script=Cyrillic}/u.test(text)) return "uk";
  return /[äöüß]|\b(?:ich|und|der|die|das|bitte|mein\w*|nicht|ein\w*|für)\b/i.test(text)
    ? "de"
    : "en";
}

const hasMatch = (normalisedText: NormalisedText, pattern: RegExp): boolean =>
  findPhrases(normalisedText, pattern).length > 0;

/** The confidence that is reported if no keyword matches the text. */
const NO_MATCH_CONFIDENCE = 0.2;

/**
 * Returns the category with the most matching keywords. The confidence grows with its margin over the second-best
 * category. A tie gives 0.5, which counts as a guess.
 */
function findCategory(
  normalisedText: NormalisedText,
  categories: readonly Category[],
): { category: string; found: string[]; confidence: number } {
  const [best, second] = categories
    .map(({ category, pattern }) => ({
      category,
      found: findPhrases(normalisedText, pattern),
    }))
    .sort((a, b) => b.found.length - a.found.length);
  if (!best || best.found.length === 0)
    return { category: "other", found: [], confidence: NO_MATCH_CONFIDENCE };
  const margin = best.found.length - (second?.found.length ?? 0);
  return { ...best, confidence: Math.min(0.95, 0.5 + 0.15 * margin) };
}

export function propose(text: string): Proposal {
  const normalisedText = toNormalisedText(text);
  const activity = findCategory(normalisedText, ACTIVITIES);
  const { category, confidence, found } =
    activity.found.length > 0 ? activity : findCategory(normalisedText, OBJECTS);
  const language = detectLanguage(text);
  const categoryQuestion = words.QUESTIONS[category]?.[language];
  const questions = [
    ...(categoryQuestion === undefined ? [] : [categoryQuestion]),
    ...(/\d/.test(text) || hasMatch(normalisedText, AMOUNTS)
      ? []
      : [words.HOW_MUCH[language]]),
    ...(/\d{1,2}[:.]\d{2}/.test(text) || hasMatch(normalisedText, TIMES)
      ? []
      : [words.WHEN[language]]),
  ];
  return { category, confidence, because: found, questions };
}
