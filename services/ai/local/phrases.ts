/** Finds words and phrases of a list in a text of any language. */
import { fold } from "#shared/text/fold";

/** A text with folded words separated by single spaces, and commas between clauses. */
export interface Clauses {
  text: string;
  /** The original spelling of a part. */
  written: (start: number, end: number) => string;
}

const PIECE = /[\p{L}\p{N}\p{M}\p{Cf}'‘’‛ʼ`´＇]+|[.,;:!?…\n–—]+/gu;

export function clausesOf(raw: string): Clauses {
  let text = " ";
  const places: { at: number; start: number; end: number }[] = [];
  for (const { 0: piece, index } of raw.matchAll(PIECE)) {
    const word = fold(piece).replace(/[^\p{L}\p{N}\p{M}]/gu, "");
    places.push({ at: text.length, start: index, end: index + piece.length });
    text += `${word || ","} `;
  }
  const written = (start: number, end: number): string => {
    const inside = places.filter(({ at }) => at >= start && at < end);
    return raw.slice(inside[0]?.start ?? 0, inside.at(-1)?.end ?? 0);
  };
  return { text, written };
}

/**
 * What remains of a clause are letters, and digits of other scripts, which may pass for letters here. Hundreds of `\p{L}`
 * took 0.1 s to compile at every start.
 */
const LETTERS = "[^ ,·0-9]*";

/** Matches any phrase of a list with alternatives separated by `|`; `*` stands for any letters. */
export const phrase = (list: string): string =>
  `(?:${list
    .split(/\s*[|\n]\s*/)
    .filter((one) => one !== "")
    .map((one) => fold(one).replaceAll("'", "").replaceAll("*", LETTERS))
    .join("|")})`;

/** Matches whole words. */
export const whole = (pattern: string): RegExp =>
  new RegExp(`(?<= )${pattern}(?= )`, "gu");

/** The distinct matches in their original spelling. */
export const foundIn = ({ text, written }: Clauses, pattern: RegExp): string[] => [
  ...new Set(
    [...text.matchAll(pattern)].map((match) =>
      written(match.index, match.index + match[0].length).toLowerCase(),
    ),
  ),
];

/** Blanks out all matches, keeping the positions of the remaining text. */
export const without = (clauses: Clauses, pattern: RegExp): Clauses => ({
  ...clauses,
  text: clauses.text.replace(pattern, (found) => found.replace(/[^ ]/g, "·")),
});
