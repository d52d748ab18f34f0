/** Categorises a request for a service provider, and suggests missing details. */
import type { Clauses } from "./phrases.ts";
import { clausesOf, foundIn, phrase, whole } from "./phrases.ts";
import * as words from "./request-words.ts";

interface Category {
  category: string;
  pattern: RegExp;
}

const patternsOf = (lists: Readonly<Record<string, string>>): Category[] =>
  Object.entries(lists).map(([category, own]) => ({
    category,
    pattern: whole(phrase(own)),
  }));

const [DEEDS, SUBJECTS] = [patternsOf(words.DEEDS), patternsOf(words.SUBJECTS)];
const [AMOUNTS, TIMES] = [words.AMOUNTS, words.TIMES].map((list) =>
  whole(phrase(list)),
) as [RegExp, RegExp];

export interface Proposal {
  category: string;
  confidence: number;
  because: string[];
  questions: string[];
}

/** Recognises the language by its letters, and by words that the other two do not have. */
export function languageOf(text: string): words.Language {
  if (/\p{Script=Cyrillic}/u.test(text)) return "uk";
  return /[äöüß]|\b(?:ich|und|der|die|das|bitte|mein\w*|nicht|ein\w*|für)\b/i.test(text)
    ? "de"
    : "en";
}

const says = (clauses: Clauses, pattern: RegExp): boolean =>
  foundIn(clauses, pattern).length > 0;

/** Confidence if no word matches. */
const UNKNOWN = 0.2;

/** The category with most words. If two have the same number, the choice is a guess. */
function categoryIn(
  clauses: Clauses,
  categories: readonly Category[],
): { category: string; found: string[]; confidence: number } {
  const [best, second] = categories
    .map(({ category, pattern }) => ({ category, found: foundIn(clauses, pattern) }))
    .sort((a, b) => b.found.length - a.found.length);
  if (!best || best.found.length === 0)
    return { category: "other", found: [], confidence: UNKNOWN };
  const lead = best.found.length - (second?.found.length ?? 0);
  return { ...best, confidence: Math.min(0.95, 0.5 + 0.15 * lead) };
}

export function propose(text: string): Proposal {
  const said = clausesOf(text);
  const deed = categoryIn(said, DEEDS);
  const { category, confidence, found } =
    deed.found.length > 0 ? deed : categoryIn(said, SUBJECTS);
  const language = languageOf(text);
  const own = words.QUESTIONS[category]?.[language];
  const questions = [
    ...(own === undefined ? [] : [own]),
    ...(/\d/.test(text) || says(said, AMOUNTS) ? [] : [words.HOW_MUCH[language]]),
    ...(/\d{1,2}[:.]\d{2}/.test(text) || says(said, TIMES) ? [] : [words.WHEN[language]]),
  ];
  return { category, confidence, because: found, questions };
}
