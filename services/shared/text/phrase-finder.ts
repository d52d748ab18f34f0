/**
 * Finds phrases from a list in a text, in time that is linear in the text's length. A list has one phrase per line, or
 * several phrases separated by `|`. The notation is:
 *
 * - `smell/stink` matches either word.
 * - `leak*`, `*rohr` and `*qualm*` match the beginning, the end and any part of a word.
 * - `..` matches up to four words of the same clause, none of which may be a negation.
 * - `.` matches the end of a clause.
 */
import { fold } from "./fold.ts";

/** A word of a text, or the punctuation that ends a clause. */
export interface Word {
  /**
   * The word in the form in which it is compared, by default in lower case and without accents. It is empty for
   * punctuation.
   */
  normalized: string;
  original: string;
}
/** A range of words in a text, given by the positions of its first and its last word. */
export interface Span {
  first: number;
  last: number;
}
export type WordNormalizer = (word: string) => string;
export type PhraseFinder = (words: readonly Word[]) => Span[];

/** Returns a word in lower case, and without accents and apostrophes. */
export const normalizeWord: WordNormalizer = (word) => fold(word).replaceAll("'", "");

const TOKEN = /([\p{L}\p{N}\p{M}\p{Cf}'‘’‛ʼ`´＇]+)|[.,;:!?…\n–—]+/gu;

export function splitIntoWords(
  text: string,
  normalize: WordNormalizer = normalizeWord,
): Word[] {
  const cache = new Map<string, string>();
  return [...text.matchAll(TOKEN)].map(([original, word]) => {
    const normalized = word === undefined ? "" : (cache.get(word) ?? normalize(word));
    cache.set(original, normalized);
    return { normalized, original };
  });
}

export const getOriginalText = (words: readonly Word[], { first, last }: Span): string =>
  words
    .slice(first, last + 1)
    .map(({ original }) => original.toLowerCase())
    .join(" ");

const NEGATIONS = `not no never nobody dont doesnt didnt isnt arent wasnt hasnt havent wont cant cannot wouldnt
  nicht nie kein keine keinen keinem keiner niemand не ні немає нема ніхто ніколи`;
const MAX_GAP_WORDS = 4;
const GAP = "..";
const CLAUSE_END = ".";
/** Phrases are indexed by this number of letters at the start of their first word. */
const INDEX_KEY_LENGTH = 2;

type WordTest = (word: string) => boolean;
interface WordMatcher {
  /**
   * Tests whether a word of the text matches this part of the phrase. It is undefined if the phrase requires the end of
   * a clause here.
   */
  matches: WordTest | undefined;
  /** The maximum number of other words that may come before the matching word. */
  maxSkippedWords: number;
}

const UMLAUT_SPELLINGS: Readonly<Record<string, string>> = { ä: "ae", ö: "oe", ü: "ue" };
/**
 * Returns the alternative words in one part (slot) of a phrase, such as `tür` and `tor` for `tür/tor`. It adds the
 * spellings without umlauts, such as `tuer`, which people type on keyboards that lack them.
 */
const listAlternatives = (slot: string): string[] => [
  ...new Set(
    slot
      .split("/")
      .flatMap((form) => [
        form,
        form.replace(/[äöü]/g, (letter) => UMLAUT_SPELLINGS[letter] ?? letter),
      ]),
  ),
];

const hasWildcard = (form: string): boolean => form.includes("*");

function compileWordTest(form: string, normalize: WordNormalizer): WordTest {
  const part = normalize(form.replaceAll("*", ""));
  if (form.startsWith("*"))
    return form.endsWith("*")
      ? (word) => word.includes(part)
      : (word) => word.endsWith(part);
  return form.endsWith("*") ? (word) => word.startsWith(part) : (word) => word === part;
}

function compileMatchers(
  slots: readonly string[],
  normalize: WordNormalizer,
): WordMatcher[] {
  return slots.flatMap((slot, position): WordMatcher[] => {
    if (slot === GAP) return [];
    if (slot === CLAUSE_END) return [{ matches: undefined, maxSkippedWords: 0 }];
    const forms = listAlternatives(slot);
    const wholeWords = new Set(
      forms.filter((form) => !hasWildcard(form)).map((form) => normalize(form)),
    );
    const wildcardTests = forms
      .filter(hasWildcard)
      .map((form) => compileWordTest(form, normalize));
    const matches: WordTest = (word) =>
      wholeWords.has(word) || wildcardTests.some((test) => test(word));
    return [
      { matches, maxSkippedWords: slots[position - 1] === GAP ? MAX_GAP_WORDS : 0 },
    ];
  });
}

/**
 * Compiles a list of phrases, and indexes them by their first letters. Phrases that begin with a wildcard are stored
 * under the empty key.
 */
function buildPhraseIndex(
  list: string,
  normalize: WordNormalizer,
): Map<string, WordMatcher[][]> {
  const index = new Map<string, WordMatcher[][]>();
  for (const phrase of list.split(/[|\n]/)) {
    const slots = phrase.split(" ").filter((slot) => slot !== "");
    if (slots[0] === undefined) continue;
    const matchers = compileMatchers(slots, normalize);
    const keys = listAlternatives(slots[0]).map((form) =>
      form.startsWith("*")
        ? ""
        : normalize(form.replaceAll("*", "")).slice(0, INDEX_KEY_LENGTH),
    );
    for (const key of keys.includes("") ? [""] : new Set(keys))
      index.getOrInsert(key, []).push(matchers);
  }
  return index;
}

interface MatchContext {
  words: readonly Word[];
  negations: ReadonlySet<string>;
}
const NO_MATCH = -1;

/**
 * Matches the rest of a phrase, starting at `matcherIndex`, against the text's words, starting at the position `from`.
 * Returns the position of the last matched word, or NO_MATCH.
 */
function findMatchEnd(
  matchers: readonly WordMatcher[],
  matcherIndex: number,
  text: MatchContext,
  from: number,
): number {
  const matcher = matchers[matcherIndex];
  if (!matcher) return from - 1;
  if (!matcher.matches) return text.words[from]?.normalized ? NO_MATCH : from - 1;
  for (let position = from; position <= from + matcher.maxSkippedWords; position++) {
    const word = text.words[position]?.normalized;
    if (!word) break;
    const end = matcher.matches(word)
      ? findMatchEnd(matchers, matcherIndex + 1, text, position + 1)
      : NO_MATCH;
    if (end !== NO_MATCH || text.negations.has(word)) return end;
  }
  return NO_MATCH;
}

/**
 * Compiles a list of phrases into a function that returns the longest match beginning at each word of a text.
 * @param normalize must be the function with which the text's words were normalised
 */
export function createPhraseFinder(
  list: string,
  normalize: WordNormalizer = normalizeWord,
): PhraseFinder {
  const negations = new Set(NEGATIONS.split(/\s+/).map(normalize));
  const index = buildPhraseIndex(list, normalize);
  const wildcardPhrases = index.get("") ?? [];
  // Plain loops are used for speed, because dozens of these finders run over every word of every report that a resident
  // sends.
  return (words) => {
    const text = { words, negations };
    const spans: Span[] = [];
    for (let first = 0; first < words.length; first++) {
      const candidates = index.get(
        (words[first] as Word).normalized.slice(0, INDEX_KEY_LENGTH),
      );
      const last = Math.max(
        candidates ? findLongestMatchEnd(candidates, text, first) : NO_MATCH,
        findLongestMatchEnd(wildcardPhrases, text, first),
      );
      if (last !== NO_MATCH) spans.push({ first, last });
    }
    return spans;
  };
}

function findLongestMatchEnd(
  phrases: readonly WordMatcher[][],
  text: MatchContext,
  first: number,
): number {
  let last = NO_MATCH;
  for (const matchers of phrases)
    last = Math.max(last, findMatchEnd(matchers, 0, text, first));
  return last;
}

/** Phrases that count only in a certain context. All three fields are lists of phrases. */
export interface ContextualPhrase {
  words: string;
  /** If set, one of these phrases must occur nearby, possibly in another sentence. */
  near?: string;
  /** If set, none of these phrases may occur nearby. */
  unless?: string;
}

/**
 * The maximum distance at which another phrase counts as nearby, in words and punctuation marks. It is about the length
 * of a short sentence.
 */
const CONTEXT_DISTANCE = 12;

function createProximityTest(
  spans: readonly Span[],
  length: number,
): (span: Span) => boolean {
  const covered = new Uint8Array(length);
  for (const { first, last } of spans)
    covered.fill(1, Math.max(0, first - CONTEXT_DISTANCE), last + CONTEXT_DISTANCE + 1);
  return ({ first, last }) => covered[first] === 1 || covered[last] === 1;
}

export function createContextualFinder(
  phrases: readonly ContextualPhrase[],
  normalize: WordNormalizer = normalizeWord,
): PhraseFinder {
  const finders = phrases.map(({ words: list, near, unless }): PhraseFinder => {
    const find = createPhraseFinder(list, normalize);
    const findRequiredContext =
      near === undefined ? undefined : createPhraseFinder(near, normalize);
    const findExcludingContext = createPhraseFinder(unless ?? "", normalize);
    return (words) => {
      const matches = find(words);
      if (matches.length === 0) return matches;
      const hasRequiredContext = findRequiredContext
        ? createProximityTest(findRequiredContext(words), words.length)
        : () => true;
      const hasExcludingContext = createProximityTest(
        findExcludingContext(words),
        words.length,
      );
      return matches.filter(
        (span) => hasRequiredContext(span) && !hasExcludingContext(span),
      );
    };
  });
  return (words) => finders.flatMap((find) => find(words));
}
