/**
 * Separates exact search hits from hits that only start with the query. For example, "Müller" is an exact match for Ann
 * Müller, but "Müll" is not.
 */
import { parseCallerWords } from "#shared/text/caller-words";
import { fold } from "#shared/text/fold";
import { buildSpellingPatterns } from "#shared/text/spellings";

/** Splits a text into runs of letters and runs of digits, so that the query `W2` matches the flat `W 2`. */
const splitWords = (text: string): string[] => fold(text).match(/\p{L}+|\p{N}+/gu) ?? [];

/**
 * Returns the hits whose names contain the largest number of the query's words as whole words. Returns no hits if no
 * name contains any of those words.
 */
export function findExactHits<T>(
  q: string,
  hits: readonly T[],
  listNames: (hit: T) => readonly (string | null)[],
): T[] {
  const queryPatterns = parseCallerWords(q)
    .flatMap(splitWords)
    .flatMap(buildSpellingPatterns)
    .map((pattern) => new RegExp(`^${pattern}$`, "i"));
  const matchCounts = hits.map((hit) => {
    const words = splitWords(listNames(hit).join(" "));
    return queryPatterns.filter((pattern) => words.some((word) => pattern.test(word)))
      .length;
  });
  const bestCount = Math.max(1, ...matchCounts);
  return hits.filter((_, index) => matchCounts[index] === bestCount);
}
