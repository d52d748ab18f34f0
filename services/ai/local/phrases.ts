/** Finds the words and phrases of a list in a text of any language. */
import { fold } from "#shared/text/fold";

/**
 * A text that is normalised for matching. Its words are in lower case without accents, and are separated by single
 * spaces. Punctuation between clauses becomes a comma.
 */
export interface NormalisedText {
  text: string;
  /** Returns the original spelling of the part of `text` between these two positions. */
  originalText: (start: number, end: number) => string;
}

const WORD_OR_PUNCTUATION = /[\p{L}\p{N}\p{M}\p{Cf}'‘’‛ʼ`´＇]+|[.,;:!?…\n–—]+/gu;

export function toNormalisedText(raw: string): NormalisedText {
  let text = " ";
  const positions: { at: number; start: number; end: number }[] = [];
  for (const { 0: piece, index } of raw.matchAll(WORD_OR_PUNCTUATION)) {
    const word = fold(piece).replace(/[^\p{L}\p{N}\p{M}]/gu, "");
    positions.push({ at: text.length, start: index, end: index + piece.length });
    text += `${word || ","} `;
  }
  const originalText = (start: number, end: number): string => {
    const positionsInRange = positions.filter(({ at }) => at >= start && at < end);
    return raw.slice(positionsInRange[0]?.start ?? 0, positionsInRange.at(-1)?.end ?? 0);
  };
  return { text, originalText };
}

/**
 * The regular expression for the wildcard `*` in a phrase. It matches any characters except spaces, commas, ASCII
 * digits and `·`, which stands for blanked-out text. In a normalised text, that means letters and non-ASCII digits.
 * `\p{L}` is avoided, because compiling it hundreds of times takes 0.1 s at every start.
 */
const LETTERS = "[^ ,·0-9]*";

/**
 * Converts a list of phrases into the source of a regular expression that matches any of them. The phrases are
 * separated by `|` or line breaks, and `*` stands for any letters.
 */
export const toPhrasePattern = (list: string): string =>
  `(?:${list
    .split(/\s*[|\n]\s*/)
    .filter((entry) => entry !== "")
    .map((entry) => fold(entry).replaceAll("'", "").replaceAll("*", LETTERS))
    .join("|")})`;

/** Compiles a pattern so that it matches only whole words of a normalised text. */
export const toWholeWordRegExp = (pattern: string): RegExp =>
  new RegExp(`(?<= )${pattern}(?= )`, "gu");

/** Returns the distinct matches of the pattern, as they were spelt in the original text but in lower case. */
export const findPhrases = (
  { text, originalText }: NormalisedText,
  pattern: RegExp,
): string[] => [
  ...new Set(
    [...text.matchAll(pattern)].map((match) =>
      originalText(match.index, match.index + match[0].length).toLowerCase(),
    ),
  ),
];

/**
 * Replaces the letters of every match by `·`, so that later patterns can't match them. The rest of the text keeps its
 * positions.
 */
export const blankOut = (
  normalisedText: NormalisedText,
  pattern: RegExp,
): NormalisedText => ({
  ...normalisedText,
  text: normalisedText.text.replace(pattern, (match) => match.replace(/[^ ]/g, "·")),
});
