/** Finds words that may have been meant by a misspelt one: trigrams select candidates, an edit distance decides. */
import { isPair } from "./words.ts";

/** `leak` -> `^le lea eak`. The first trigram is marked, so that prefixes have their own ones. */
export function gramsOfWord(word: string): string[] {
  const marked = `^${word}`;
  if (marked.length <= 3) return [marked];
  return [
    ...new Set(
      Array.from({ length: marked.length - 2 }, (_, index) =>
        marked.slice(index, index + 3),
      ),
    ),
  ];
}

/** Consists of letters, so it can be misspelt and has other forms. 2025 is not a typing error for 2026. */
export const isSpelt = (word: string): boolean =>
  /^[\p{L}\p{M}]+$/u.test(word) && !isPair(word);

/** Vowel signs and similar marks are not counted. */
const lettersIn = (word: string): number => word.replace(/\p{M}/gu, "").length;

/** Number of typing errors accepted in a word of this length. */
export function editsIn(word: string): number {
  const letters = isSpelt(word) ? lettersIn(word) : 0;
  return letters < 4 ? 0 : letters < 8 ? 1 : 2;
}

/** Minimum number of trigrams that a misspelt word shares with the correct one. Each error changes at most three. */
export const sharedAtLeast = (word: string): number =>
  Math.max(1, gramsOfWord(word).length - 3 * editsIn(word));

/** Two swapped letters change four trigrams, which is all that a short word has. So all possible swaps are tried. */
export function swappedIn(word: string): string[] {
  if (editsIn(word) !== 1) return [];
  const letters = [...word];
  const swaps = letters
    .slice(1)
    .map((letter, at) => letters.toSpliced(at, 2, letter, letters[at] ?? "").join(""));
  return swaps.filter((swap) => swap !== word);
}

/** Minimum length before a part: `parent` does not contain `rent`. */
const MIN_BEFORE = 3;
const MIN_PART = 4;
/** Length of inflections, as in Rohre and Rohren. */
const MAX_ENDING = 2;

/** Aufzug and Aufzüge are parts of Personenaufzug. */
export function isPartOf(word: string, whole: string): boolean {
  if (lettersIn(word) < MIN_PART) return false;
  if (whole.indexOf(word, MIN_BEFORE) !== -1) return true;
  for (
    let length = word.length - 1;
    length >= Math.max(MIN_PART, word.length - MAX_ENDING);
    length--
  )
    if (whole.length - length >= MIN_BEFORE && whole.endsWith(word.slice(0, length)))
      return true;
  return false;
}

/** The edit distance with swapped letters as one error. Returns `limit` + 1 if it is higher than `limit`. */
export function typosBetween(a: string, b: string, limit: number): number {
  if (Math.abs(a.length - b.length) > limit) return limit + 1;
  const rows: number[][] = [Array.from({ length: b.length + 1 }, (_, index) => index)];
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const at = (r: number, c: number): number => (r === i ? row[c] : rows[r]?.[c]) ?? 0;
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const replaced = at(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const best = Math.min(at(i - 1, j) + 1, at(i, j - 1) + 1, replaced);
      row.push(swapped ? Math.min(best, at(i - 2, j - 2) + 1) : best);
    }
    if (Math.min(...row) > limit) return limit + 1;
    rows.push(row);
  }
  return rows[a.length]?.[b.length] ?? limit + 1;
}
