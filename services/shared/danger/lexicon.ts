/**
 * Finds the words of a text that stand for the classifier's concepts, such as "gas" or "leak". It also finds them
 * within compound words, and in words with a typing error.
 */
import { lazy } from "../flow/lazy.ts";
import { normalizeWord, type Span, type Word } from "../text/phrase-finder.ts";
import { AMBIGUOUS_ENTRIES, CONCEPTS, UNRELATED_ENTRIES } from "./concepts.ts";
import { REAL_WORDS } from "./real-words.ts";

interface Meaning {
  /**
   * The name of the concept that the word stands for, such as `gas`. It is empty for a harmless word such as
   * "eggplant", which is listed only so that "egg" doesn't match within it.
   */
  concept: string;
  /** If set, the word has this meaning only if one of these concepts occurs nearby. */
  requiredConcepts?: readonly string[] | undefined;
}
export interface Mention extends Span, Meaning {}
interface Entry extends Meaning {
  /** The text to match. The words of a phrase are separated by spaces. */
  stem: string;
  isWholeWord: boolean;
  matchesInsideWord: boolean;
}

/** The spellings of umlauts on keyboards that lack them, so that `Tuer` matches `Tür`. */
const UMLAUTS: Readonly<Record<string, string>> = { ä: "ae", ö: "oe", ü: "ue" };
export const listUmlautSpellings = (entry: string): Set<string> =>
  new Set([entry, entry.replace(/[äöü]/g, (letter) => UMLAUTS[letter] ?? letter)]);

/**
 * The vocabulary's entries are indexed by their first two letters, so that only a few entries must be compared with
 * each word.
 */
const INDEX_KEY_LENGTH = 2;
/**
 * The minimum length of a stem for which an added, missing or swapped letter is tolerated. A shorter stem with such a
 * change is too often a different word.
 */
const MIN_CORRECTABLE_LENGTH = 6;
const MAX_PHRASE_WORDS = 3;
/** Only this many letters of a word are read, because real words are hardly ever longer. */
export const MAX_WORD_LENGTH = 40;

/**
 * A stem inside a compound word matches only if at least this many letters come before it, as "rohr" does in
 * "Wasserrohr". Fewer letters are accepted only if they match PREFIX, such as the German verb prefix "ab".
 */
const MIN_COMPOUND_PART_LENGTH = 3;
const PREFIX = /^(?:ab|an|be|er|ge|um|un|zu|ol|wc|tv|co)?$/;

const parseEntries = (
  concept: string,
  list: string,
  requiredConcepts?: string,
): Entry[] =>
  normalizeWord(
    [
      ...new Set(list.split(/\s+/).flatMap((entry) => [...listUmlautSpellings(entry)])),
    ].join(" "),
  )
    .split(" ")
    .map((entry) => ({
      concept,
      requiredConcepts: requiredConcepts?.split(" "),
      stem: entry.replace(/[*.]/g, "").replaceAll("_", " "),
      isWholeWord: entry.endsWith("."),
      matchesInsideWord: entry.startsWith("*"),
    }));

const loadEntries = lazy(() =>
  Map.groupBy(
    [
      ...Object.entries(CONCEPTS).flatMap((row) => parseEntries(...row)),
      ...AMBIGUOUS_ENTRIES.flatMap((row) => parseEntries(...row)),
      ...parseEntries("", UNRELATED_ENTRIES),
    ],
    ({ stem }) => stem.slice(0, INDEX_KEY_LENGTH),
  ),
);
const loadRealWords = lazy(() => new Set(REAL_WORDS.trim().split(/\s+/)));

const getCandidateEntries = (text: string, offset: number): Entry[] =>
  loadEntries().get(text.slice(offset, offset + INDEX_KEY_LENGTH)) ?? [];

const matchesAt = (text: string, offset: number, { stem, isWholeWord }: Entry): boolean =>
  text.startsWith(stem, offset) &&
  (!isWholeWord || (text[offset + stem.length] ?? " ") === " ");

/**
 * Returns the entries that match within a word, and prefers the longest. So "Flutlicht" (floodlight) matches its own
 * entry, and not the shorter entry "flut" (flood).
 * @param text the word, followed by the next words of its clause, so that phrases can match
 * @param wordLength the length of the first word in `text`
 */
function matchEntries(text: string, wordLength: number): Entry[] {
  const matchedEntries: Entry[] = [];
  let coveredLength = 0;
  for (let offset = 0; offset < wordLength; offset++) {
    if (offset < MIN_COMPOUND_PART_LENGTH && !PREFIX.test(text.slice(0, offset)))
      continue;
    const matches = getCandidateEntries(text, offset).filter((entry) =>
      matchesAt(text, offset, entry),
    );
    if (offset > 0 && !matches.some(({ matchesInsideWord }) => matchesInsideWord))
      continue;
    const longestLength = Math.max(0, ...matches.map(({ stem }) => stem.length));
    if (matches.length === 0 || offset + longestLength <= coveredLength) continue;
    coveredLength = offset + longestLength;
    matchedEntries.push(...matches.filter(({ stem }) => stem.length === longestLength));
  }
  return matchedEntries;
}

const collapseDoubleLetters = (word: string): string => word.replace(/(.)\1/gu, "$1");

/**
 * Returns the beginning of the word if it is a misspelling of the entry's stem, and otherwise undefined. A misspelling
 * has one letter added, left out, or swapped with the next letter.
 */
function findMisspelling(word: string, { stem, isWholeWord }: Entry): string | undefined {
  if (Math.abs(stem.length - word.length) === 1) {
    const collapsedWord = collapseDoubleLetters(word);
    if (
      collapsedWord.length > INDEX_KEY_LENGTH &&
      collapseDoubleLetters(stem) === collapsedWord
    )
      return `${word}.`;
  }
  if (stem.length < MIN_CORRECTABLE_LENGTH || isWholeWord || stem.includes(" "))
    return undefined;
  // A word that is much longer than the stem is not corrected, because it is more often a name than a typing error.
  if (word.length > stem.length * 1.7) return undefined;
  let offset = 0;
  while (offset < stem.length && word[offset] === stem[offset]) offset++;
  const rest = stem.slice(offset + 1);
  const ending = [
    word.charAt(offset) + stem.slice(offset),
    rest.charAt(0) + stem.charAt(offset) + rest.slice(1),
    rest,
  ].find((variant) => variant !== "" && word.startsWith(variant, offset));
  return ending && word.slice(0, offset) + ending;
}

/**
 * Returns the vocabulary entries that an unknown word may be a misspelling of. `typedText` is the part of the word that
 * resembles the entry.
 */
export const findCorrections = (word: string): { entry: Entry; typedText: string }[] =>
  getCandidateEntries(word, 0).flatMap((entry) => {
    const typedText = entry.concept && findMisspelling(word, entry);
    return typedText ? [{ entry, typedText }] : [];
  });

export const isInVocabulary = (word: string): boolean =>
  matchEntries(word, word.length).length > 0;

/**
 * Returns the entry that a misspelt word probably means, as a list of at most one. Words that are listed in
 * `REAL_WORDS` are not corrected, so "Schaden" (damage) doesn't become "Schwaden" (fumes).
 */
function correctTypo(word: string): Entry[] {
  const correction = findCorrections(word).find(
    ({ typedText }) => !loadRealWords().has(typedText),
  );
  return correction ? [correction.entry] : [];
}

export function findMentions(words: readonly Word[]): Mention[] {
  const mentions: Mention[] = [];
  for (let first = 0; first < words.length; first++) {
    const word = words[first]?.normalized.slice(0, MAX_WORD_LENGTH);
    if (!word) continue;
    const nextWords = words
      .slice(first + 1, first + MAX_PHRASE_WORDS)
      .map(({ normalized }) => normalized);
    const exactMatches = matchEntries([word, ...nextWords].join(" "), word.length);
    for (const { concept, requiredConcepts, stem } of exactMatches.length > 0
      ? exactMatches
      : correctTypo(word))
      mentions.push({
        concept,
        requiredConcepts,
        first,
        last: first + stem.split(" ").length - 1,
      });
    first = Math.max(first, mentions.at(-1)?.last ?? 0);
  }
  return mentions.filter(({ concept }) => concept !== "");
}
