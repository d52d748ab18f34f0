/**
 * Gives a weight to each indexed word that a query's word can match, such as its other forms and synonyms. Ranks the
 * hits by these weights.
 */
import { computeEditDistance } from "#backbone/basics";
import { getMaxTypos, isCompoundPart } from "#shared/text/typos";
import type { QueryWord } from "#shared/text/words";
import type { SearchDoc } from "./model.ts";

/** A word of the query, expanded to all indexed words that it matches (`terms`). Each term has a weight from 0 to 1. */
export interface ExpandedWord extends QueryWord {
  terms: ReadonlyMap<string, number>;
  /**
   * How the thesaurus classifies the word: `subject` for a topic such as "lift", and `general` for a word that says
   * little on its own, such as "new". It is absent if the thesaurus does not know the word.
   */
  kind?: "subject" | "general";
}

const EXACT_WEIGHT = 1;
const STEM_WEIGHT = 0.9;
const PREFIX_WEIGHT = 0.7;
/**
 * The weight of a synonym. It is low enough that a synonym in a title (0.65 × 1.3) counts less than a form of the
 * searched word in the body (0.9).
 */
const SYNONYM_WEIGHT = 0.65;
const COMPOUND_SYNONYM_WEIGHT = 0.55;
/** How much a general word of the query, such as "new", counts in the score. Every other word counts 1. */
const GENERAL_WORD_WEIGHT = 0.35;
const TITLE_FACTOR = 1.3;
/** The weights of a word that differs from the searched word by 0, 1 or 2 typing errors. */
const TYPO_WEIGHTS: readonly number[] = [1, 0.5, 0.3];
/** The weight of a compound word that contains the searched word, such as "Personenaufzug" for "Aufzug". */
const COMPOUND_WEIGHT = 0.2;

/**
 * Expands a query word to its closest matches, and gives each its weight.
 * @param stems the indexed words with the same stem
 * @param prefixMatches the indexed words that begin with the query word
 */
export function expandToCloseMatches(
  queryWord: QueryWord,
  stems: readonly string[],
  prefixMatches: readonly string[],
): ExpandedWord {
  const { word, variants } = queryWord;
  const terms = new Map<string, number>();
  for (const term of prefixMatches) terms.set(term, PREFIX_WEIGHT);
  for (const term of [...stems, ...variants]) terms.set(term, STEM_WEIGHT);
  return { ...queryWord, terms: terms.set(word, EXACT_WEIGHT) };
}

/**
 * Returns a copy of the query word whose terms also include its synonyms, and the compound words that contain a
 * synonym. A term that already has a higher weight keeps it.
 */
export function addSynonymTerms(
  queryWord: ExpandedWord,
  { synonyms, compounds }: { synonyms: readonly string[]; compounds: readonly string[] },
): ExpandedWord {
  const terms = new Map(queryWord.terms);
  const raise = (term: string, termWeight: number) =>
    terms.set(term, Math.max(termWeight, terms.get(term) ?? 0));
  for (const term of compounds) raise(term, COMPOUND_SYNONYM_WEIGHT);
  for (const term of synonyms) raise(term, SYNONYM_WEIGHT);
  return { ...queryWord, terms };
}

/**
 * Returns a copy of the query word without the terms that merely begin with it. For example, a question about a "cat"
 * should not match "caterer".
 */
export const dropPrefixTerms = (queryWord: ExpandedWord): ExpandedWord => ({
  ...queryWord,
  terms: new Map(
    [...queryWord.terms].filter(([, termWeight]) => termWeight > PREFIX_WEIGHT),
  ),
});

/**
 * Returns a copy of the query word with more terms: the candidates that differ from it only by typing errors, and the
 * candidates that are compound words containing it. The user may have typed only part of a word, so the query word is
 * also compared with the beginning of each longer candidate.
 */
export function addTypoTerms(
  queryWord: ExpandedWord,
  candidates: readonly string[],
): ExpandedWord {
  const { word, variants, terms } = queryWord;
  const maxTypos = getMaxTypos(word);
  const extendedTerms = new Map(terms);
  for (const candidate of candidates) {
    const wordTypos = computeEditDistance(word, candidate, maxTypos);
    const prefixTypos =
      candidate.length > word.length
        ? computeEditDistance(word, candidate.slice(0, word.length), maxTypos)
        : wordTypos;
    const typoWeight = Math.max(
      weighTypos(wordTypos, maxTypos),
      weighTypos(prefixTypos, maxTypos) * PREFIX_WEIGHT,
    );
    const termWeight =
      typoWeight > 0
        ? typoWeight
        : [word, ...variants].some((variant) => isCompoundPart(variant, candidate))
          ? COMPOUND_WEIGHT
          : 0;
    if (termWeight > 0 && !extendedTerms.has(candidate))
      extendedTerms.set(candidate, termWeight);
  }
  return { ...queryWord, terms: extendedTerms };
}

const weighTypos = (typos: number, maxTypos: number): number =>
  typos <= maxTypos ? (TYPO_WEIGHTS[typos] ?? 0) : 0;

export interface Ranked<D> {
  doc: D;
  /** How well the document matches the query, from 0 to 1. */
  score: number;
  /**
   * One entry for each word of the query that the document matches. `asked` is the query's word, and `words` are the
   * matching words in the document.
   */
  matches: { asked: string; words: string[] }[];
}
/**
 * Returns whether a document matches at least one whole word of the query. In scripts without spaces, such as Chinese,
 * an unbroken sequence of characters (`run`) is searched as pairs of characters. A single pair means little, so more
 * than half of the sequence's pairs must match.
 */
export function hasMeaningfulMatch(
  query: readonly QueryWord[],
  matches: Ranked<unknown>["matches"],
): boolean {
  const matchedWords = new Set(matches.map(({ asked: queryWord }) => queryWord));
  const wordGroups = Map.groupBy(query, ({ word, run }) => run ?? word);
  return [...wordGroups.values()].some(
    (parts) =>
      parts.filter(({ word }) => matchedWords.has(word)).length * 2 > parts.length,
  );
}

export const listMatchedWords = (matches: Ranked<unknown>["matches"]): string[] =>
  matches.flatMap(({ words }) => words);

/** The fields of a search document that ranking needs. */
export type Rankable = Pick<SearchDoc, "_id" | "words" | "titleWords" | "at">;

/**
 * Scores a document from 0 to 1, by the weighted share of the query's words that it contains. A match in the title
 * counts more, because people remember titles.
 */
export function rank<D extends Rankable>(
  doc: D,
  query: readonly ExpandedWord[],
): Ranked<D> {
  const titleWords = new Set(doc.titleWords);
  const matches: Ranked<D>["matches"] = [];
  let sum = 0;
  let maxSum = 0;
  for (const { word: queryWord, terms, kind } of query) {
    const weight = kind === "general" ? GENERAL_WORD_WEIGHT : 1;
    let bestWeight = 0;
    const words: string[] = [];
    for (const word of doc.words) {
      const termWeight =
        (terms.get(word) ?? 0) * (titleWords.has(word) ? TITLE_FACTOR : 1);
      if (termWeight > 0) words.push(word);
      bestWeight = Math.max(bestWeight, termWeight);
    }
    if (words.length > 0) matches.push({ asked: queryWord, words });
    sum += bestWeight * weight;
    maxSum += TITLE_FACTOR * weight;
  }
  return {
    doc,
    score: Math.round((sum / (maxSum || 1)) * 1000) / 1000,
    matches,
  };
}

export interface SortPosition {
  score: number;
  at: number;
  id: string;
}
export const toSortPosition = ({ score, doc }: Ranked<Rankable>): SortPosition => ({
  score,
  at: doc.at.getTime(),
  id: doc._id,
});

/**
 * Compares two hits for sorting: the higher score first, then the newer hit, then by id. The order never depends on the
 * request, so a paging cursor can identify a position in it.
 */
export const comparePositions = (a: SortPosition, b: SortPosition): number =>
  b.score - a.score || b.at - a.at || (a.id < b.id ? -1 : 1);
