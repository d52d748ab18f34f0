/**
 * Builds regular expressions that find a name however its accents and umlauts are typed. The expressions work the same
 * in MongoDB and in JavaScript.
 */

import { escapeRegExp } from "#backbone/basics";
import { lazy } from "../flow/lazy.ts";
import { fold } from "./fold.ts";

/**
 * The Unicode ranges that are searched for variants of a letter. They cover Latin, Greek and Cyrillic letters, and
 * apostrophes.
 */
const CODE_POINT_RANGES = [
  [0xb4, 0x24f],
  [0x2b9, 0x2bd],
  [0x386, 0x4ff],
  [0x1e00, 0x1eff],
  [0x2018, 0x201b],
] as const;
const MAX_WORDS = 6;

/** Returns a map from each folded letter to the characters that fold to it, such as from `e` to `é`, `è` and `ê`. */
const getVariantsByLetter = lazy(() =>
  Map.groupBy(
    CODE_POINT_RANGES.flatMap(([first, last]) =>
      Array.from({ length: last - first + 1 }, (_, offset) =>
        String.fromCodePoint(first + offset),
      ),
    ),
    fold,
  ),
);

const listVariants = (folded: string): string =>
  getVariantsByLetter().get(folded)?.join("") ?? "";

function buildLetterPattern(letter: string): string {
  if (letter === "ss") return `(?:${buildLetterPattern("s").repeat(2)}|[ßẞ])`;
  const [baseLetter = ""] = letter;
  const characterClass = `[${escapeRegExp(baseLetter)}${listVariants(baseLetter)}${listVariants(`${baseLetter}e`)}]`;
  return "aou".includes(baseLetter) ? `${characterClass}e?` : characterClass;
}

/**
 * Returns a regular expression for each of the text's first six words, to be used with the case-insensitive flag. For
 * example, "Doerfler", "Dorfler" and "Dörfler" all match each other.
 */
export const buildSpellingPatterns = (text: string): string[] =>
  fold(text)
    .split(/[\s,]+/)
    .filter((word) => word !== "")
    .slice(0, MAX_WORDS)
    .map((word) => (word.match(/ss|[aou]e|./gu) ?? []).map(buildLetterPattern).join(""));

/**
 * Returns the digits to search for in stored phone numbers, or undefined if the text is not a phone number. Leading
 * zeros are removed, so that `030 901820` finds `+4930901820`.
 */
export function parsePhoneDigits(text: string): string | undefined {
  if (!/^[\d\s()+/.-]+$/.test(text)) return undefined;
  const digits = text.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, "");
  return digits.length >= 5 ? digits : undefined;
}

/**
 * Returns a MongoDB filter for documents in which each word of the text (up to six) occurs in one of the `fields`. If
 * the text is a phone number and `phoneField` is given, the filter searches that field instead.
 */
export function filterByName(
  text: string,
  fields: readonly string[],
  phoneField?: string,
): object {
  const digits = phoneField && parsePhoneDigits(text);
  if (digits) return { [phoneField]: { $regex: digits } };
  const $and = buildSpellingPatterns(text).map(($regex) => ({
    $or: fields.map((field) => ({ [field]: { $regex, $options: "i" } })),
  }));
  return $and.length > 0 ? { $and } : { _id: null };
}
