/** Tells the hits that a caller's words name from those that only begin alike: "Müller" is a person, "Müll" is not. */
import { parseCallerWords } from "#shared/text/caller-words";
import { fold } from "#shared/text/fold";
import { buildSpellingPatterns } from "#shared/text/spellings";

/** `W2` is the flat `W 2`. */
const splitWords = (text: string): string[] => fold(text).match(/\p{L}+|\p{N}+/gu) ?? [];

/** The hits whose names have the most of the asked words in full. None, if no name has one. */
export function findExact<T>(
  q: string,
  hits: readonly T[],
  listNames: (hit: T) => readonly (string | null)[],
): T[] {
  const asked = parseCallerWords(q)
    .flatMap(splitWords)
    .flatMap(buildSpellingPatterns)
    .map((pattern) => new RegExp(`^${pattern}$`, "i"));
  const counts = hits.map((hit) => {
    const words = splitWords(listNames(hit).join(" "));
    return asked.filter((pattern) => words.some((word) => pattern.test(word))).length;
  });
  const most = Math.max(1, ...counts);
  return hits.filter((_, at) => counts[at] === most);
}
