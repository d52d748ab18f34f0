/** Turns a report into what the model weighs: concepts, their pairs and signs, and pieces of words. */
import type { Span, Word } from "../text/wording.ts";
import { FUNCTIONS, isThing } from "./concepts.ts";
import { denialsIn } from "./denials.ts";
import { MAX_LETTERS, type Mention, mentionsIn } from "./lexicon.ts";
import { isName, NAME } from "./names.ts";
import { chooseSenses } from "./senses.ts";
import { DECISIVE, DOUBTS, SIGNS } from "./signs.ts";

/** A text as the model sees it. Names and what it denies are not among its words. */
export interface Reading {
  words: readonly string[];
  /** The concepts that begin at each word. */
  byWord: readonly Mention[][];
  /** The positions near a negation. */
  negated: ReadonlySet<number>;
}
/** The strength of each feature. */
export type Features = Map<string, number>;

/** Concepts form a pair up to this distance in words, and count twice up to the second. */
const [PAIRED, CLOSE] = [14, 4];
const PIECE = 4;
/** A word has many pieces, and they say less than a concept. */
const PIECE_STRENGTH = 0.25;
const PAIR_STRENGTH = 0.6;

const SIGN_STRENGTH = 1.5;
/** In words, for each further concept of a sign. */
const SIGN_REACH = 18;

/** In words, for each further concept of a decisive sign. */
const DECISIVE_REACH = 3;

const slotsOf = (sign: string): string[][] =>
  sign.split(" ").map((slot) => slot.split("/"));
const DECISIVE_SLOTS = DECISIVE.map(slotsOf);
const ALL_SIGNS = Object.entries(SIGNS).flatMap(([kind, signs]) =>
  signs.map((sign, at) => ({
    kind,
    name: `!${kind}:${at}`,
    slots: slotsOf(sign),
  })),
);

/** Each slot needs a concept of its own. */
const fits = (slots: readonly string[][], concepts: readonly string[], at = 0): boolean =>
  slots[at]?.some(
    (one) =>
      concepts.includes(one) &&
      fits(
        slots,
        concepts.filter((other) => other !== one),
        at + 1,
      ),
  ) ?? true;

export function read(all: readonly Word[]): Reading {
  const words = all.map((word, at) =>
    isName(all, at) ? { ...word, spelt: NAME } : word,
  );
  const { absent, negated } = denialsIn(words);
  const mentions = chooseSenses(words, mentionsIn(words)).map((mention) => {
    const { concept, first } = mention;
    if (absent.has(first)) return { ...mention, concept: "denied" };
    const fails = concept in FUNCTIONS && negated.has(first);
    return fails ? { ...mention, concept: `not-${concept}` } : mention;
  });
  const byWord = words.map((): Mention[] => []);
  for (const mention of mentions) byWord[mention.first]?.push(mention);
  return {
    words: words.map(({ spelt }, at) =>
      absent.has(at) ? "" : spelt.slice(0, MAX_LETTERS),
    ),
    byWord,
    negated,
  };
}

export const mentionsAt = ({ byWord }: Reading, { first, last }: Span): Mention[] =>
  byWord.slice(first, last + 1).flat();

/** A room may be hot or smelly, also very. Beside any other concept, such as a heater, these may tell of a danger. */
const DISCOMFORT = new Set(["room", "way", "hot", "smell", "much"]);

/** The text without all words but those for places and things, and for a room's discomfort. */
export function thingsOf(reading: Reading): Reading {
  const isDiscomfort = reading.byWord.flat().every((one) => DISCOMFORT.has(one.concept));
  const byWord = reading.byWord.map((all) =>
    all.filter((one) => isDiscomfort || isThing(one.concept)),
  );
  const words = reading.words.map((word, at) => (byWord[at]?.length ? word : ""));
  return { ...reading, words, byWord };
}

const conceptsOf = (mentions: readonly Mention[]): string[] => [
  ...new Set(mentions.map(({ concept }) => concept)),
];

/** The words of a sign stand together. Those that are merely in the same text are often unrelated. */
function findSigns(mentions: readonly Mention[]): typeof ALL_SIGNS {
  if (mentions.length === 0) return [];
  const all = conceptsOf(mentions);
  return ALL_SIGNS.filter(
    ({ slots }) =>
      fits(slots, all) &&
      mentions.some(({ first: from }) => {
        const to = from + SIGN_REACH * (slots.length - 1);
        const near = mentions.filter(({ first }) => first >= from && first <= to);
        return fits(slots, conceptsOf(near));
      }),
  );
}

/** @param of only the signs of this danger count */
export function hasSign(reading: Reading, span: Span, of?: string): boolean {
  return findSigns(mentionsAt(reading, span)).some(({ kind }) => (of ?? kind) === kind);
}

/** A negation leaves it to the weights: "Der Ofen brennt nicht". */
export function hasDecisiveSign(reading: Reading, sentence: Span): boolean {
  const all = mentionsAt(reading, sentence);
  if (all.some(({ concept }) => DOUBTS.includes(concept))) return false;
  const stated = all.filter(({ first }) => !reading.negated.has(first));
  return DECISIVE_SLOTS.some((slots) =>
    stated.some(({ first: from, last }) => {
      const to = last + DECISIVE_REACH * (slots.length - 1);
      const near = stated.filter(({ first }) => first >= from && first <= to);
      return fits(slots, conceptsOf(near));
    }),
  );
}

type Feature = [name: string, strength: number];

const pairsOf = (mentions: readonly Mention[]): Feature[] =>
  mentions.flatMap(({ concept, first }, at) =>
    mentions
      .slice(at + 1)
      .filter((other) => other.first - first <= PAIRED && other.concept !== concept)
      .map(
        (other): Feature => [
          [concept, other.concept].sort().join("+"),
          other.first - first <= CLOSE ? 2 * PAIR_STRENGTH : PAIR_STRENGTH,
        ],
      ),
  );

/** A sign is also paired with every concept, to learn its exceptions: smoke, but of a cigarette. */
function signsOf(mentions: readonly Mention[], concepts: readonly string[]): Feature[] {
  const signs = findSigns(mentions);
  if (signs.length === 0) return [["calm", SIGN_STRENGTH]];
  return signs.flatMap(({ kind, name }): Feature[] => [
    [`!${kind}`, SIGN_STRENGTH],
    [name, SIGN_STRENGTH],
    ...concepts.map((concept): Feature => [`!${kind}+${concept}`, PAIR_STRENGTH]),
  ]);
}

function piecesOf(word: string): Feature[] {
  const marked = `<${word}>`;
  return Array.from({ length: marked.length - PIECE + 1 }, (_, at) => [
    `~${marked.slice(at, at + PIECE)}`,
    PIECE_STRENGTH,
  ]);
}

export function featuresOf(reading: Reading, span: Span): Features {
  const mentions = mentionsAt(reading, span);
  const concepts = conceptsOf(mentions);
  const features: Features = new Map([["bias", 1]]);
  for (const [name, strength] of [
    ...concepts.map((concept): Feature => [`=${concept}`, 1]),
    ...pairsOf(mentions),
    ...signsOf(mentions, concepts),
    ...reading.words.slice(span.first, span.last + 1).flatMap(piecesOf),
  ])
    features.set(name, Math.max(strength, features.get(name) ?? 0));
  return features;
}
