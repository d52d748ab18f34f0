/** Finds the concepts in a text, also in compounds and in words with a typing error. */
import { lazy } from "../flow/lazy.ts";
import { plainly, type Span, type Word } from "../text/wording.ts";
import { AMBIGUOUS, CONCEPTS, UNRELATED } from "./concepts.ts";
import { REAL_WORDS } from "./real-words.ts";

interface Meaning {
  /** Empty for an unrelated word. */
  concept: string;
  /** The word has this meaning only near one of these concepts. */
  partners?: readonly string[] | undefined;
}
export interface Mention extends Span, Meaning {}
interface Entry extends Meaning {
  /** Several words are separated by spaces. */
  stem: string;
  isWhole: boolean;
  isAnywhere: boolean;
}

/** Keyboards without umlauts write `Tuer`. */
const UMLAUTS: Readonly<Record<string, string>> = { ä: "ae", ö: "oe", ü: "ue" };
export const spellingsOf = (entry: string): Set<string> =>
  new Set([entry, entry.replace(/[äöü]/g, (one) => UMLAUTS[one] ?? one)]);

/** Entries are looked up by this many letters. */
const KEY = 2;
/** With one letter changed, a shorter stem is too often another word. */
const MIN_MISSPELT = 6;
const MAX_PHRASE = 3;
/** No word is longer; the rest of a longer one is not read. */
export const MAX_LETTERS = 40;

/** The least length of a word in a compound. Before a stem, only a prefix of a verb is shorter. */
const MIN_PART = 3;
const PREFIX = /^(?:ab|an|be|er|ge|um|un|zu|ol|wc|tv|co)?$/;

const parseEntries = (concept: string, list: string, partners?: string): Entry[] =>
  plainly(
    [...new Set(list.split(/\s+/).flatMap((one) => [...spellingsOf(one)]))].join(" "),
  )
    .split(" ")
    .map((entry) => ({
      concept,
      partners: partners?.split(" "),
      stem: entry.replace(/[*.]/g, "").replaceAll("_", " "),
      isWhole: entry.endsWith("."),
      isAnywhere: entry.startsWith("*"),
    }));

const loadEntries = lazy(() =>
  Map.groupBy(
    [
      ...Object.entries(CONCEPTS).flatMap((row) => parseEntries(...row)),
      ...AMBIGUOUS.flatMap((row) => parseEntries(...row)),
      ...parseEntries("", UNRELATED),
    ],
    ({ stem }) => stem.slice(0, KEY),
  ),
);
const loadRealWords = lazy(() => new Set(REAL_WORDS.trim().split(/\s+/)));

const entriesAt = (text: string, at: number): Entry[] =>
  loadEntries().get(text.slice(at, at + KEY)) ?? [];

const standsAt = (text: string, at: number, { stem, isWhole }: Entry): boolean =>
  text.startsWith(stem, at) && (!isWhole || (text[at + stem.length] ?? " ") === " ");

/**
 * Splits a word into the longest known words, so "Kartenfunktion" has a function and no spark.
 * @param text a word, and those that follow it in its clause
 */
function entriesIn(text: string, letters: number): Entry[] {
  const found: Entry[] = [];
  let covered = 0;
  for (let at = 0; at < letters; at++) {
    if (at < MIN_PART && !PREFIX.test(text.slice(0, at))) continue;
    const here = entriesAt(text, at).filter((entry) => standsAt(text, at, entry));
    if (at > 0 && !here.some(({ isAnywhere }) => isAnywhere)) continue;
    const longest = Math.max(0, ...here.map(({ stem }) => stem.length));
    if (here.length === 0 || at + longest <= covered) continue;
    covered = at + longest;
    found.push(...here.filter(({ stem }) => stem.length === longest));
  }
  return found;
}

const undoubled = (word: string): string => word.replace(/(.)\1/gu, "$1");

/** The beginning of the word that is the stem, but for a letter that is added, left out or swapped with the next. */
function findMisspelling(word: string, { stem, isWhole }: Entry): string | undefined {
  if (Math.abs(stem.length - word.length) === 1) {
    const short = undoubled(word);
    if (short.length > KEY && undoubled(stem) === short) return `${word}.`;
  }
  if (stem.length < MIN_MISSPELT || isWhole || stem.includes(" ")) return undefined;
  // A long word that begins nearly like a short stem is more often a name.
  if (word.length > stem.length * 1.7) return undefined;
  let at = 0;
  while (at < stem.length && word[at] === stem[at]) at++;
  const rest = stem.slice(at + 1);
  const ending = [
    word.charAt(at) + stem.slice(at),
    rest.charAt(0) + stem.charAt(at) + rest.slice(1),
    rest,
  ].find((one) => one !== "" && word.startsWith(one, at));
  return ending && word.slice(0, at) + ending;
}

/** The entries of which an unknown word could be a typing error, each with what was typed for it. */
export const findCorrections = (word: string): { entry: Entry; typed: string }[] =>
  entriesAt(word, 0).flatMap((entry) => {
    const typed = entry.concept && findMisspelling(word, entry);
    return typed ? [{ entry, typed }] : [];
  });

export const isKnown = (word: string): boolean => entriesIn(word, word.length).length > 0;

/** A real word is never corrected: "Schaden" are no "Schwaden". */
function meant(word: string): Entry[] {
  const found = findCorrections(word).find(({ typed }) => !loadRealWords().has(typed));
  return found ? [found.entry] : [];
}

export function mentionsIn(words: readonly Word[]): Mention[] {
  const mentions: Mention[] = [];
  for (let first = 0; first < words.length; first++) {
    const word = words[first]?.spelt.slice(0, MAX_LETTERS);
    if (!word) continue;
    const following = words
      .slice(first + 1, first + MAX_PHRASE)
      .map(({ spelt }) => spelt);
    const exact = entriesIn([word, ...following].join(" "), word.length);
    for (const { concept, partners, stem } of exact.length > 0 ? exact : meant(word))
      mentions.push({
        concept,
        partners,
        first,
        last: first + stem.split(" ").length - 1,
      });
    first = Math.max(first, mentions.at(-1)?.last ?? 0);
  }
  return mentions.filter(({ concept }) => concept !== "");
}
