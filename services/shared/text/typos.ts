/**
 * Helps the search to find the words that a misspelt word may have meant. Shared trigrams select the candidates, and
 * the edit distance then decides.
 */
import { isCharacterPair } from "./words.ts";

/**
 * Returns the distinct trigrams of a word, such as `^le`, `lea` and `eak` for `leak`. The `^` marks the start, so that
 * a word's beginning has a trigram of its own.
 */
export function toTrigrams(word: string): string[] {
  const markedWord = `^${word}`;
  if (markedWord.length <= 3) return [markedWord];
  return [
    ...new Set(
      Array.from({ length: markedWord.length - 2 }, (_, index) =>
        markedWord.slice(index, index + 3),
      ),
    ),
  ];
}

/**
 * Returns whether the word consists of letters, so that it can have typing errors and inflected forms. Numbers are
 * excluded, because 2025 is not a typing error for 2026, and so are scripts without spaces, such as Chinese.
 */
export const isAlphabetic = (word: string): boolean =>
  /^[\p{L}\p{M}]+$/u.test(word) && !isCharacterPair(word);

/** Counts the letters of a word, without vowel signs and other combining marks. */
const countLetters = (word: string): number => word.replace(/\p{M}/gu, "").length;

/**
 * Returns the number of typing errors that are tolerated in a word: none below 4 letters, one below 8, and otherwise
 * two.
 */
export function getMaxTypos(word: string): number {
  const letters = isAlphabetic(word) ? countLetters(word) : 0;
  return letters < 4 ? 0 : letters < 8 ? 1 : 2;
}

/**
 * Returns the minimum number of trigrams that a misspelt word must share with the intended word. Each typing error is
 * assumed to change at most three trigrams.
 */
export const getMinSharedTrigrams = (word: string): number =>
  Math.max(1, toTrigrams(word).length - 3 * getMaxTypos(word));

/**
 * Returns the variants of a word of 4 to 7 letters with two adjacent letters swapped, such as `laek` for `leak`. The
 * search looks these variants up directly. It could not find them by shared trigrams (groups of three letters), because
 * one swap can change all trigrams of a short word.
 */
export function listLetterSwaps(word: string): string[] {
  if (getMaxTypos(word) !== 1) return [];
  const letters = [...word];
  const swaps = letters
    .slice(1)
    .map((letter, index) =>
      letters.toSpliced(index, 2, letter, letters[index] ?? "").join(""),
    );
  return swaps.filter((swap) => swap !== word);
}

/** The minimum number of letters before a word inside a compound. It keeps `rent` from matching `parent`. */
const MIN_PREFIX_LENGTH = 3;
const MIN_PART_LENGTH = 4;
/** The maximum length of an inflectional ending that is ignored, such as "e" and "en" in "Rohre" and "Rohren". */
const MAX_ENDING_LENGTH = 2;

/**
 * Returns whether a word of at least four letters is a later part of a compound word. An inflectional ending is
 * ignored, so both "Rohr" and "Rohre" (pipes) are parts of "Wasserrohr".
 */
export function isCompoundPart(word: string, compound: string): boolean {
  if (countLetters(word) < MIN_PART_LENGTH) return false;
  if (compound.indexOf(word, MIN_PREFIX_LENGTH) !== -1) return true;
  for (
    let length = word.length - 1;
    length >= Math.max(MIN_PART_LENGTH, word.length - MAX_ENDING_LENGTH);
    length--
  )
    if (
      compound.length - length >= MIN_PREFIX_LENGTH &&
      compound.endsWith(word.slice(0, length))
    )
      return true;
  return false;
}
