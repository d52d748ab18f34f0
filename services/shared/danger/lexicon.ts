/** Finds the concepts in a text, also in compounds and in words with a typing error. */
import { plainly, type Span, type Word } from "../text/wording.ts";
import { CONCEPTS } from "./concepts.ts";

export interface Mention extends Span {
  concept: string;
}
interface Entry {
  concept: string;
  /** Several words are separated by spaces. */
  stem: string;
  isWhole: boolean;
  isAnywhere: boolean;
}

/** Keyboards without umlauts write `Tuer`. */
const UMLAUTS: Readonly<Record<string, string>> = { ä: "ae", ö: "oe", ü: "ue" };
const spellingsOf = (entry: string): Set<string> =>
  new Set([entry, entry.replace(/[äöü]/g, (one) => UMLAUTS[one] ?? one)]);

/** Entries are looked up by this many letters. */
const KEY = 2;
/** With one letter changed, a shorter stem is too often another word. */
const MIN_MISSPELT = 6;
const MAX_PHRASE = 3;
/** No word is longer; the rest of a longer one is not read. */
export const MAX_LETTERS = 40;

const ENTRIES = Map.groupBy(
  Object.entries(CONCEPTS).flatMap(([concept, list]) =>
    plainly(
      [...new Set(list.split(/\s+/).flatMap((one) => [...spellingsOf(one)]))].join(" "),
    )
      .split(" ")
      .map(
        (entry): Entry => ({
          concept,
          stem: entry.replace(/[*.]/g, "").replaceAll("_", " "),
          isWhole: entry.endsWith("."),
          isAnywhere: entry.startsWith("*"),
        }),
      ),
  ),
  ({ stem }) => stem.slice(0, KEY),
);

const entriesAt = (text: string, at: number): Entry[] =>
  ENTRIES.get(text.slice(at, at + KEY)) ?? [];

const standsAt = (
  text: string,
  at: number,
  { stem, isWhole, isAnywhere }: Entry,
): boolean =>
  (at === 0 || isAnywhere) &&
  text.startsWith(stem, at) &&
  (!isWhole || (text[at + stem.length] ?? " ") === " ");

/** @param text a word, and those that follow it in its clause */
function entriesIn(text: string, letters: number): Entry[] {
  const found: Entry[] = [];
  let covered = 0;
  for (let at = 0; at < letters; at++) {
    const here = entriesAt(text, at).filter((entry) => standsAt(text, at, entry));
    const longest = Math.max(0, ...here.map(({ stem }) => stem.length));
    if (here.length === 0 || at + longest <= covered) continue;
    covered = at + longest;
    found.push(...here.filter(({ stem }) => stem.length === longest));
  }
  return found;
}

const undoubled = (word: string): string => word.replace(/(.)\1/gu, "$1");

/** The word begins with the stem, but for a letter that is added, left out or swapped with the next. */
function isMisspelt(word: string, { stem, isWhole }: Entry): boolean {
  if (stem.length < MIN_MISSPELT || isWhole || stem.includes(" ")) return false;
  let at = 0;
  while (at < stem.length && word[at] === stem[at]) at++;
  const rest = stem.slice(at + 1);
  return (
    word.startsWith(stem.slice(at), at + 1) ||
    (rest !== "" && word.startsWith(rest, at)) ||
    word.startsWith(`${rest.charAt(0)}${stem.charAt(at)}${rest.slice(1)}`, at)
  );
}

function meant(word: string): Entry[] {
  const short = undoubled(word);
  const entry = entriesAt(word, 0).find(
    (one) =>
      isMisspelt(word, one) ||
      (short.length > KEY &&
        Math.abs(one.stem.length - word.length) === 1 &&
        undoubled(one.stem) === short),
  );
  return entry ? [entry] : [];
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
    for (const { concept, stem } of exact.length > 0 ? exact : meant(word))
      mentions.push({ concept, first, last: first + stem.split(" ").length - 1 });
    first = Math.max(first, mentions.at(-1)?.last ?? 0);
  }
  return mentions;
}
