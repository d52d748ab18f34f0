/** Selects the words to which a query is expanded, and ranks hits. */
import { editsIn, isPartOf, typosBetween } from "#shared/text/typos";
import type { QueryWord } from "#shared/text/words";
import type { SearchDoc } from "./model.ts";

/** A word of the query with all matching words and their weights (0 to 1). */
export interface Widened extends QueryWord {
  terms: ReadonlyMap<string, number>;
  /** What the thesaurus knows about it: a thing or matter, or a word that says little by itself. */
  kind?: "subject" | "general";
}

const EXACT = 1;
const STEM = 0.9;
const BEGINNING = 0.7;
/** Even in a title, a synonym counts less than a form of the word itself in the text. */
const SYNONYM = 0.65;
const SYNONYM_IN_COMPOUND = 0.55;
/** What a general word counts in a query, beside 1 for the others. */
const GENERAL = 0.35;
const IN_TITLE = 1.3;
/** Weight by number of typing errors. */
const TYPO: readonly number[] = [1, 0.5, 0.3];
/** Weight of a compound: Aufzug in Personenaufzug. */
const PART = 0.2;

/** @param stems words with the same stem @param beginnings words with this prefix */
export function strongTerms(
  asked: QueryWord,
  stems: readonly string[],
  beginnings: readonly string[],
): Widened {
  const { word, also } = asked;
  const terms = new Map<string, number>();
  for (const term of beginnings) terms.set(term, BEGINNING);
  for (const term of [...stems, ...also]) terms.set(term, STEM);
  return { ...asked, terms: terms.set(word, EXACT) };
}

/** Adds words that mean the same. */
export function relatedTerms(
  asked: Widened,
  { synonyms, compounds }: { synonyms: readonly string[]; compounds: readonly string[] },
): Widened {
  const terms = new Map(asked.terms);
  const raise = (term: string, worth: number) =>
    terms.set(term, Math.max(worth, terms.get(term) ?? 0));
  for (const term of compounds) raise(term, SYNONYM_IN_COMPOUND);
  for (const term of synonyms) raise(term, SYNONYM);
  return { ...asked, terms };
}

/** Without the words that only begin like it: a question about a cat is not about the caterer. */
export const wholeTerms = (asked: Widened): Widened => ({
  ...asked,
  terms: new Map([...asked.terms].filter(([, worth]) => worth > BEGINNING)),
});

/** Adds words that may have been meant, and compounds. An incomplete word is also compared as a prefix. */
export function weakTerms(asked: Widened, candidates: readonly string[]): Widened {
  const { word, also, terms } = asked;
  const limit = editsIn(word);
  const wider = new Map(terms);
  for (const candidate of candidates) {
    const whole = typosBetween(word, candidate, limit);
    const begun =
      candidate.length > word.length
        ? typosBetween(word, candidate.slice(0, word.length), limit)
        : whole;
    const typo = Math.max(worthOf(whole, limit), worthOf(begun, limit) * BEGINNING);
    const worth =
      typo > 0
        ? typo
        : [word, ...also].some((one) => isPartOf(one, candidate))
          ? PART
          : 0;
    if (worth > 0 && !wider.has(candidate)) wider.set(candidate, worth);
  }
  return { ...asked, terms: wider };
}

const worthOf = (typos: number, limit: number): number =>
  typos <= limit ? (TYPO[typos] ?? 0) : 0;

export interface Ranked<D> {
  doc: D;
  /** 0 to 1. */
  score: number;
  /** For each matching word of the query: the words in the document. */
  matches: { asked: string; words: string[] }[];
}
/**
 * Whether at least one word matches, or more than half of the pairs in an unspaced run, because single pairs mean
 * little.
 */
export function hasOne(
  query: readonly QueryWord[],
  matches: Ranked<unknown>["matches"],
): boolean {
  const matched = new Set(matches.map(({ asked }) => asked));
  const wholes = Map.groupBy(query, ({ word, run }) => run ?? word);
  return [...wholes.values()].some(
    (parts) => parts.filter(({ word }) => matched.has(word)).length * 2 > parts.length,
  );
}

export const matchedIn = (matches: Ranked<unknown>["matches"]): string[] =>
  matches.flatMap(({ words }) => words);

/** The fields needed for ranking. */
export type Rankable = Pick<SearchDoc, "_id" | "words" | "titleWords" | "at">;

/**
 * 0 to 1: the weighted share of the query's words in the document. Words in the title count more, because people
 * remember titles.
 */
export function rank<D extends Rankable>(doc: D, query: readonly Widened[]): Ranked<D> {
  const inTitle = new Set(doc.titleWords);
  const matches: Ranked<D>["matches"] = [];
  let sum = 0;
  let most = 0;
  for (const { word: asked, terms, kind } of query) {
    const weight = kind === "general" ? GENERAL : 1;
    let best = 0;
    const words: string[] = [];
    for (const word of doc.words) {
      const worth = (terms.get(word) ?? 0) * (inTitle.has(word) ? IN_TITLE : 1);
      if (worth > 0) words.push(word);
      best = Math.max(best, worth);
    }
    if (words.length > 0) matches.push({ asked, words });
    sum += best * weight;
    most += IN_TITLE * weight;
  }
  return {
    doc,
    score: Math.round((sum / (most || 1)) * 1000) / 1000,
    matches,
  };
}

export interface Place {
  score: number;
  at: number;
  id: string;
}
export const placeOf = ({ score, doc }: Ranked<Rankable>): Place => ({
  score,
  at: doc.at.getTime(),
  id: doc._id,
});

/** Best first, then newest. The order is stable, so a cursor identifies a position. */
export const before = (a: Place, b: Place): number =>
  b.score - a.score || b.at - a.at || (a.id < b.id ? -1 : 1);
