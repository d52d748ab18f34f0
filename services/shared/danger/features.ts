/**
 * Extracts the features that the danger classifier weighs from a report: its concepts, pairs of concepts, danger
 * patterns, and character n-grams of its words.
 */
import type { Span, Word } from "../text/phrase-finder.ts";
import { ACTION_CONCEPTS, isObjectConcept } from "./concepts.ts";
import { findDenials } from "./denials.ts";
import { findMentions, MAX_WORD_LENGTH, type Mention } from "./lexicon.ts";
import { isName, NAME_PLACEHOLDER } from "./names.ts";
import { DANGER_PATTERNS, DECISIVE_PATTERNS, DOUBT_CONCEPTS } from "./patterns.ts";
import { disambiguateMentions } from "./senses.ts";

/**
 * A resident's report, prepared for the danger classifier. In `words`, names of people and streets are replaced by a
 * placeholder. Denied words, such as "gas" in "no gas", are replaced by empty strings.
 */
export interface AnalyzedText {
  words: readonly string[];
  /**
   * For each word's position, the concepts (meanings such as `gas` or `leak`) that are mentioned starting at that word.
   */
  mentionsByWord: readonly Mention[][];
  /** The positions of the words that are near a negation. */
  negated: ReadonlySet<number>;
}
/** Maps the name of each feature in a text to its strength, by which the feature's weights are multiplied. */
export type Features = Map<string, number>;

/**
 * The classifier uses two concepts, such as `gas` and `smell`, as a combined feature if they are at most 14 words
 * apart. That feature has double strength if they are at most 4 words apart.
 */
const [MAX_PAIR_DISTANCE, CLOSE_PAIR_DISTANCE] = [14, 4];
const NGRAM_LENGTH = 4;
/**
 * The strength of a character n-gram. It is low, because each word has many n-grams, and an n-gram says less than a
 * concept.
 */
const NGRAM_STRENGTH = 0.25;
const PAIR_STRENGTH = 0.6;

const PATTERN_STRENGTH = 1.5;
/**
 * A danger pattern is a combination of concepts, such as `gas` with `smell`. This limits how far apart its concepts may
 * be: 18 words for two concepts, 36 for three.
 */
const PATTERN_WORDS_PER_CONCEPT = 18;

/**
 * A decisive pattern is a combination of concepts that counts as a danger regardless of the classifier's score. This
 * limits how far apart its concepts may be: 3 words for two concepts, 6 for three.
 */
const DECISIVE_WORDS_PER_CONCEPT = 3;

const parseSlots = (pattern: string): string[][] =>
  pattern.split(" ").map((slot) => slot.split("/"));
const DECISIVE_SLOTS = DECISIVE_PATTERNS.map(parseSlots);
const PARSED_PATTERNS = Object.entries(DANGER_PATTERNS).flatMap(([kind, patterns]) =>
  patterns.map((pattern, index) => ({
    kind,
    name: `!${kind}:${index}`,
    slots: parseSlots(pattern),
  })),
);

/**
 * Returns whether the concepts satisfy a pattern. Each slot of the pattern lists alternatives, and must be matched by a
 * different concept. For example, `gas` and `smell` fill the slots `[["gas", "sulphur"], ["smell"]]`.
 */
const fillsSlots = (
  slots: readonly string[][],
  concepts: readonly string[],
  index = 0,
): boolean =>
  slots[index]?.some(
    (candidate) =>
      concepts.includes(candidate) &&
      fillsSlots(
        slots,
        concepts.filter((concept) => concept !== candidate),
        index + 1,
      ),
  ) ?? true;

export function analyzeWords(originalWords: readonly Word[]): AnalyzedText {
  const words = originalWords.map((word, index) =>
    isName(originalWords, index) ? { ...word, normalized: NAME_PLACEHOLDER } : word,
  );
  const { absent, negated } = findDenials(words);
  const mentions = disambiguateMentions(words, findMentions(words)).map((mention) => {
    const { concept, first } = mention;
    if (absent.has(first)) return { ...mention, concept: "denied" };
    const isNegatedAction = concept in ACTION_CONCEPTS && negated.has(first);
    return isNegatedAction ? { ...mention, concept: `not-${concept}` } : mention;
  });
  const mentionsByWord = words.map((): Mention[] => []);
  for (const mention of mentions) mentionsByWord[mention.first]?.push(mention);
  return {
    words: words.map(({ normalized }, index) =>
      absent.has(index) ? "" : normalized.slice(0, MAX_WORD_LENGTH),
    ),
    mentionsByWord,
    negated,
  };
}

export const getMentions = (
  { mentionsByWord }: AnalyzedText,
  { first, last }: Span,
): Mention[] => mentionsByWord.slice(first, last + 1).flat();

/**
 * The concepts of a text that only describes an uncomfortable room, as in "the hall is very hot" (`way` stands for
 * halls and stairs, and `much` for words such as "very"). They count as harmless only if the text has no other concept,
 * because "the heater is very hot" may report a danger.
 */
const DISCOMFORT_CONCEPTS = new Set(["room", "way", "hot", "smell", "much"]);

/**
 * Returns a copy of the analysed text that keeps only the words for objects and places, such as "socket" or "cellar".
 * The classifier scores this copy as a harmless baseline, and compares the full text with it. A text that only
 * describes an uncomfortable room ("the hall is hot") is harmless as a whole, so it keeps all its concept words.
 */
export function keepOnlyObjects(analysis: AnalyzedText): AnalyzedText {
  const isDiscomfort = analysis.mentionsByWord
    .flat()
    .every((mention) => DISCOMFORT_CONCEPTS.has(mention.concept));
  const mentionsByWord = analysis.mentionsByWord.map((mentions) =>
    mentions.filter((mention) => isDiscomfort || isObjectConcept(mention.concept)),
  );
  const words = analysis.words.map((word, index) =>
    mentionsByWord[index]?.length ? word : "",
  );
  return { ...analysis, words, mentionsByWord };
}

const listConcepts = (mentions: readonly Mention[]): string[] => [
  ...new Set(mentions.map(({ concept }) => concept)),
];

/**
 * Returns the danger patterns whose concepts all occur close together. Concepts that are far apart in a text are often
 * unrelated, so they don't form a pattern.
 */
function findPatterns(mentions: readonly Mention[]): typeof PARSED_PATTERNS {
  if (mentions.length === 0) return [];
  const concepts = listConcepts(mentions);
  return PARSED_PATTERNS.filter(
    ({ slots }) =>
      fillsSlots(slots, concepts) &&
      mentions.some(({ first: from }) => {
        const to = from + PATTERN_WORDS_PER_CONCEPT * (slots.length - 1);
        const nearbyMentions = mentions.filter(
          ({ first }) => first >= from && first <= to,
        );
        return fillsSlots(slots, listConcepts(nearbyMentions));
      }),
  );
}

/**
 * Returns whether the span contains a danger pattern, such as gas together with a smell.
 * @param requiredKind if given, only the patterns for this kind of danger count
 */
export function hasDangerPattern(
  analysis: AnalyzedText,
  span: Span,
  requiredKind?: string,
): boolean {
  return findPatterns(getMentions(analysis, span)).some(
    ({ kind }) => (requiredKind ?? kind) === kind,
  );
}

/**
 * Returns whether the sentence contains a pattern that counts as a danger regardless of the classifier's score. Negated
 * concepts are ignored, so "Der Ofen brennt nicht" (the stove doesn't burn) is left to the classifier. So is a sentence
 * that suggests a harmless reading, such as a past event.
 */
export function hasDecisivePattern(analysis: AnalyzedText, sentence: Span): boolean {
  const mentions = getMentions(analysis, sentence);
  if (mentions.some(({ concept }) => DOUBT_CONCEPTS.includes(concept))) return false;
  const affirmedMentions = mentions.filter(({ first }) => !analysis.negated.has(first));
  return DECISIVE_SLOTS.some((slots) =>
    affirmedMentions.some(({ first: from, last }) => {
      const to = last + DECISIVE_WORDS_PER_CONCEPT * (slots.length - 1);
      const nearbyMentions = affirmedMentions.filter(
        ({ first }) => first >= from && first <= to,
      );
      return fillsSlots(slots, listConcepts(nearbyMentions));
    }),
  );
}

type Feature = [name: string, strength: number];

const buildPairFeatures = (mentions: readonly Mention[]): Feature[] =>
  mentions.flatMap(({ concept, first }, index) =>
    mentions
      .slice(index + 1)
      .filter(
        (laterMention) =>
          laterMention.first - first <= MAX_PAIR_DISTANCE &&
          laterMention.concept !== concept,
      )
      .map(
        (laterMention): Feature => [
          [concept, laterMention.concept].sort().join("+"),
          laterMention.first - first <= CLOSE_PAIR_DISTANCE
            ? 2 * PAIR_STRENGTH
            : PAIR_STRENGTH,
        ],
      ),
  );

/**
 * Returns the classifier's features for the danger patterns (combinations of concepts) in a text, or the feature `calm`
 * if it has no pattern. Each pattern's kind of danger is also paired with every concept in the text, as in
 * `!fire+tobacco`. The classifier can then learn exceptions, such as smoke from a cigarette.
 */
function buildPatternFeatures(
  mentions: readonly Mention[],
  concepts: readonly string[],
): Feature[] {
  const patterns = findPatterns(mentions);
  if (patterns.length === 0) return [["calm", PATTERN_STRENGTH]];
  return patterns.flatMap(({ kind, name }): Feature[] => [
    [`!${kind}`, PATTERN_STRENGTH],
    [name, PATTERN_STRENGTH],
    ...concepts.map((concept): Feature => [`!${kind}+${concept}`, PAIR_STRENGTH]),
  ]);
}

function buildNgramFeatures(word: string): Feature[] {
  const paddedWord = `<${word}>`;
  return Array.from({ length: paddedWord.length - NGRAM_LENGTH + 1 }, (_, index) => [
    `~${paddedWord.slice(index, index + NGRAM_LENGTH)}`,
    NGRAM_STRENGTH,
  ]);
}

export function extractFeatures(analysis: AnalyzedText, span: Span): Features {
  const mentions = getMentions(analysis, span);
  const concepts = listConcepts(mentions);
  const features: Features = new Map([["bias", 1]]);
  for (const [name, strength] of [
    ...concepts.map((concept): Feature => [`=${concept}`, 1]),
    ...buildPairFeatures(mentions),
    ...buildPatternFeatures(mentions, concepts),
    ...analysis.words.slice(span.first, span.last + 1).flatMap(buildNgramFeatures),
  ])
    features.set(name, Math.max(strength, features.get(name) ?? 0));
  return features;
}
