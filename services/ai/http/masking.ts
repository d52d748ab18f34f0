/**
 * Replaces personal data by placeholders such as `[NAME_1_a1b2c3]` before a text is sent to the AI provider, and
 * restores the data in the provider's answer. Each request uses a new random suffix, so that a user can't put a
 * placeholder into their text to learn what it stands for.
 */
import { randomBytes } from "node:crypto";
import { escapeRegExp } from "#backbone/basics";
import { toVisibleText } from "#shared/text/fold";

export interface Mask {
  /**
   * Replaces the personal data in a text by placeholders. The same value gets the same placeholder in every text.
   * Invisible characters are removed first, because they could keep the patterns from matching.
   */
  hide: (text: string) => string;
  show: (text: string) => string;
}

const PATTERNS: readonly [string, RegExp][] = [
  ["EMAIL", /[\p{L}\p{N}._%+-]{1,64}@[\p{L}\p{N}-]+(?:\.[\p{L}\p{N}-]+)+/giu],
  ["IBAN", /\b[A-Z]{2}\d{2}(?:[ -]?[A-Z0-9]{4}){2,7}(?:[ -]?[A-Z0-9]{1,4})?\b/gi],
  ["CARD", /\b(?:\d[ -]?){12,18}\d\b/g],
  ["PHONE", /(?<![\p{L}\p{N}])(?:\+|00|0)[\d][\d\s()/.-]{5,18}\d(?![\p{L}\p{N}])/gu],
];

/** Parts of a name or address with fewer characters are not masked, because they are often ordinary words. */
const MIN_PHRASE_LENGTH = 3;

/**
 * Creates the mask for one request. The people's names and the building's address are masked both as a whole and in
 * parts. For example, "Ann Lee" also masks "Ann" and "Lee".
 * @param names people's display names
 */
export function createMask(
  names: readonly string[],
  randomSuffix = randomBytes(3).toString("hex"),
  address = "",
): Mask {
  const placeholders = new Map<string, string>();
  const values = new Map<string, string>();
  const counts = new Map<string, number>();
  const toPlaceholder = (kind: string, value: string): string => {
    const key = `${kind} ${value.toLowerCase()}`;
    const existingPlaceholder = placeholders.get(key);
    if (existingPlaceholder) return existingPlaceholder;
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    const placeholder = `[${kind}_${count}_${randomSuffix}]`;
    placeholders.set(key, placeholder);
    values.set(placeholder, value);
    return placeholder;
  };
  const addressPhrases = toPhrases(splitAddress(toVisibleText(address)));
  const namePhrases = toPhrases(names.map(toVisibleText).flatMap(splitName));
  const hide = (rawText: string): string => {
    const text = toVisibleText(rawText);
    const words = new Set(splitWords(text));
    const patterns = [
      ...PATTERNS,
      ...buildPattern("ADDRESS", addressPhrases, words),
      ...buildPattern("NAME", namePhrases, words),
    ];
    return patterns.reduce(
      (maskedText, [kind, pattern]) =>
        maskedText.replace(pattern, (value) => toPlaceholder(kind, value)),
      text,
    );
  };
  const restore = (text: string): string =>
    text.replace(
      /\[[A-Z]+_\d+_[0-9a-f]+\]/g,
      (placeholder) => values.get(placeholder) ?? placeholder,
    );
  return { hide, show: restore };
}

/**
 * Returns the forms in which an address may occur in a text: the whole address and each part between commas or line
 * breaks, with and without numbers. For example, "Birch Road 5, 10115 Berlin" includes "Birch Road" and "Berlin".
 */
const splitAddress = (address: string): string[] =>
  [address, ...address.split(/[,\n]/)].flatMap((part) => [
    part,
    part
      .split(/\s+/)
      .filter((word) => !/\d/.test(word))
      .join(" "),
  ]);

const splitName = (name: string): string[] => [name, ...name.split(/[\s-]+/)];

/**
 * Returns the distinct phrases that are long enough to be masked. They are sorted longest first, so that a full name is
 * matched before its parts.
 */
const toPhrases = (parts: readonly string[]): string[] =>
  [...new Set(parts.map((part) => part.trim()))]
    .filter((part) => part.length >= MIN_PHRASE_LENGTH)
    .sort((a, b) => b.length - a.length);

/**
 * Splits a text into lower-case words. The text is converted to upper case first, so that letters with two lower-case
 * forms, such as the Greek sigma, become equal.
 */
const splitWords = (text: string): string[] =>
  text
    .toUpperCase()
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/**
 * Builds a regular expression that matches the phrases as whole words. A large building has thousands of names, so only
 * the phrases whose words all occur in the text are included.
 */
function buildPattern(
  kind: string,
  phrases: readonly string[],
  words: ReadonlySet<string>,
): [string, RegExp][] {
  const candidates = phrases
    .filter((phrase) => splitWords(phrase).every((word) => words.has(word)))
    .map((phrase) => phrase.split(/\s+/).map(escapeRegExp).join("\\s+"));
  if (candidates.length === 0) return [];
  const wholeWordPattern = `(?<![\\p{L}\\p{N}_])(?:${candidates.join("|")})(?![\\p{L}\\p{N}_])`;
  return [[kind, new RegExp(wholeWordPattern, "giu")]];
}
