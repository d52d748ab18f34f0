/**
 * Compares people's names, allowing for the different ways in which banks and other software write them. This file does
 * not access the database.
 */
import { fold } from "#shared/text/fold";

const IGNORED_WORDS = new Set(
  "and und the von van der den herr frau mrs prof familie family eheleute gmbh gbr ltd llc тов фоп".split(
    " ",
  ),
);

/**
 * Returns the words of a name that distinguish people, leaving out initials, titles and legal forms. "ue" is reduced to
 * "u" (likewise "ae" and "oe"), because banks write ü as UE.
 */
export const splitName = (text: string): string[] => [
  ...new Set(
    fold(text)
      .replace(/([aou])e/g, "$1")
      .split(/[^\p{L}\p{M}]/u)
      .filter((word) => (word.length > 2 || word > "\u2e80") && !IGNORED_WORDS.has(word)),
  ),
];

/** Returns whether one name contains all words of the other name, in any order. */
export function isSameName(a: string, b: string): boolean {
  const [shorterName = [], longerName = []] = [a, b]
    .map(splitName)
    .sort((x, y) => x.length - y.length);
  return shorterName.length > 0
    ? shorterName.every((word) => longerName.includes(word))
    : fold(a) === fold(b);
}
