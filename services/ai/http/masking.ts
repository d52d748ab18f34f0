/**
 * Replaces personal data by placeholders before a text is sent, and restores them in the answer. The placeholders
 * contain a random part per request, so nobody can write one into a text to learn what it stands for.
 */
import { randomBytes } from "node:crypto";
import { visible } from "#shared/text/fold";

export interface Mask {
  /**
   * The same value gets the same placeholder in every text. Invisible characters are removed, because they could hide
   * data from the patterns.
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

/** Shorter parts of a name are ordinary words. */
const MIN_NAME = 3;

/** @param names as displayed; each is masked as a whole and by its parts, and so is the address */
export function maskOf(
  names: readonly string[],
  mark = randomBytes(3).toString("hex"),
  address = "",
): Mask {
  const placeholders = new Map<string, string>();
  const values = new Map<string, string>();
  const counts = new Map<string, number>();
  const placeholder = (kind: string, value: string): string => {
    const key = `${kind} ${value.toLowerCase()}`;
    const known = placeholders.get(key);
    if (known) return known;
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    const made = `[${kind}_${count}_${mark}]`;
    placeholders.set(key, made);
    values.set(made, value);
    return made;
  };
  const places = phrasesOf(partsOfAddress(visible(address)));
  const people = phrasesOf(names.map(visible).flatMap(partsOfName));
  const hide = (given: string): string => {
    const text = visible(given);
    const words = new Set(wordsIn(text));
    const patterns = [
      ...PATTERNS,
      ...patternOf("ADDRESS", places, words),
      ...patternOf("NAME", people, words),
    ];
    return patterns.reduce(
      (left, [kind, pattern]) =>
        left.replace(pattern, (value) => placeholder(kind, value)),
      text,
    );
  };
  const show = (text: string): string =>
    text.replace(/\[[A-Z]+_\d+_[0-9a-f]+\]/g, (made) => values.get(made) ?? made);
  return { hide, show };
}

/** The whole, its lines, and street and town without their numbers. */
const partsOfAddress = (address: string): string[] =>
  [address, ...address.split(/[,\n]/)].flatMap((part) => [
    part,
    part
      .split(/\s+/)
      .filter((word) => !/\d/.test(word))
      .join(" "),
  ]);

const partsOfName = (name: string): string[] => [name, ...name.split(/[\s-]+/)];

/** Longest first, so that a whole wins over its parts. */
const phrasesOf = (parts: readonly string[]): string[] =>
  [...new Set(parts.map((part) => part.trim()))]
    .filter((part) => part.length >= MIN_NAME)
    .sort((a, b) => b.length - a.length);

/** Upper case first, so that letters with two small forms, such as the sigma, become equal. */
const wordsIn = (text: string): string[] =>
  text
    .toUpperCase()
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** A large building has thousands of names, so the pattern contains only those whose words occur in the text. */
function patternOf(
  kind: string,
  phrases: readonly string[],
  words: ReadonlySet<string>,
): [string, RegExp][] {
  const near = phrases
    .filter((phrase) => wordsIn(phrase).every((word) => words.has(word)))
    .map((phrase) => phrase.split(/\s+/).map(escapeRegExp).join("\\s+"));
  if (near.length === 0) return [];
  const whole = `(?<![\\p{L}\\p{N}_])(?:${near.join("|")})(?![\\p{L}\\p{N}_])`;
  return [[kind, new RegExp(whole, "giu")]];
}

const escapeRegExp = (text: string): string =>
  text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
