/**
 * Replaces personal data by placeholders before a text is sent, and restores them in the answer. The placeholders
 * contain a random part per request, so nobody can write one into a text to learn what it stands for.
 */
import { randomBytes } from "node:crypto";
import { visible } from "../../../mixins/kit/fold.ts";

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

/** @param names as displayed; each is masked as a whole and by its parts */
export function maskOf(
  names: readonly string[],
  mark = randomBytes(3).toString("hex"),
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
  const patterns: [string, RegExp][] = [...PATTERNS, ...namesPattern(names)];
  const hide = (text: string): string =>
    patterns.reduce(
      (left, [kind, pattern]) =>
        left.replace(pattern, (value) => placeholder(kind, value)),
      visible(text),
    );
  const show = (text: string): string =>
    text.replace(/\[[A-Z]+_\d+_[0-9a-f]+\]/g, (made) => values.get(made) ?? made);
  return { hide, show };
}

function namesPattern(names: readonly string[]): [string, RegExp][] {
  const parts = names
    .map(visible)
    .flatMap((name) => [name.trim(), ...name.split(/[\s-]+/)])
    .filter((part) => part.length >= MIN_NAME);
  if (parts.length === 0) return [];
  const longestFirst = [...new Set(parts)]
    .sort((a, b) => b.length - a.length)
    .map(escapeRegExp);
  return [
    [
      "NAME",
      new RegExp(
        `(?<![\\p{L}\\p{N}_])(?:${longestFirst.join("|")})(?![\\p{L}\\p{N}_])`,
        "giu",
      ),
    ],
  ];
}

const escapeRegExp = (text: string): string =>
  text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
