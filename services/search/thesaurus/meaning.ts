/**
 * Looks up the concepts (groups of synonyms) to which a query's words belong, and finds the indexed words that belong
 * to the same concepts.
 */
import { isAlphabetic } from "#shared/text/typos";
import {
  extractWords,
  parseQueryWords,
  type QueryWord,
  tokenize,
} from "#shared/text/words";
import { guessLanguages, listStems } from "./forms.ts";
import { FILLERS } from "./general.ts";
import {
  BUILT_IN_THESAURUS,
  type Concept,
  Thesaurus,
  type ThesaurusWord,
  type WordMeaning,
} from "./thesaurus.ts";

const FILLER_WORDS = new Set(extractWords(FILLERS));

/**
 * Splits a query into its significant words. Stop words and fillers such as "really" are dropped, unless the query has
 * no other words.
 */
export const parseSignificantWords = (query: string): QueryWord[] =>
  parseQueryWords(query, FILLER_WORDS);

/** Looks up words in the built-in thesaurus, and in the groups of synonyms that a building's managers have added. */
export class SynonymLookup {
  readonly #customThesaurus: Thesaurus;
  /**
   * Links each custom group of synonyms with the built-in concepts of its words, in both directions. For example, the
   * group "dungeon, cellar" makes "dungeon" a synonym of "basement" too.
   */
  readonly #links = new Map<Concept, Concept[]>();

  constructor(groups: readonly (readonly string[])[]) {
    const customConcepts = groups.map((group) => ({
      general: false,
      words: group.flatMap((word) =>
        guessLanguages(word).map((language) => ({ word, language })),
      ),
      phrases: [],
    }));
    this.#customThesaurus = new Thesaurus(customConcepts);
    for (const [index, group] of customConcepts.entries())
      for (const concept of new Set(
        groups[index]?.flatMap((word) => BUILT_IN_THESAURUS.findConcepts(word)),
      )) {
        this.#link(group, concept);
        this.#link(concept, group);
      }
  }

  #link(from: Concept, to: Concept): void {
    this.#links.getOrInsert(from, []).push(to);
  }

  #findConcepts(word: string): Concept[] {
    return [
      ...BUILT_IN_THESAURUS.findConcepts(word),
      ...this.#customThesaurus.findConcepts(word),
    ];
  }

  /**
   * Returns the concepts (groups of synonyms) of each word of the query. A German compound of two known words gets one
   * entry for each part. A word inside a known phrase, such as "front door", gets the phrase's concept instead of its
   * own.
   */
  resolve(query: string, queryWords: readonly QueryWord[]): WordMeaning[][] {
    const phrases = BUILT_IN_THESAURUS.findPhrases(
      tokenize(query).flatMap(({ words }) => words),
    );
    return queryWords.map(({ word, variants }) => {
      const containingPhrases = phrases.filter(({ words }) => words.includes(word));
      const concepts =
        containingPhrases.length > 0
          ? containingPhrases.map(({ concept }) => concept)
          : [word, ...variants].flatMap((variant) => this.#findConcepts(variant));
      const parts = concepts.length > 0 ? [] : BUILT_IN_THESAURUS.splitCompound(word);
      return (parts.length > 0 ? parts : [{ word, concepts }]).map((part) => ({
        word: part.word,
        concepts: [
          ...new Set(
            part.concepts.flatMap((concept) => [
              concept,
              ...(this.#links.get(concept) ?? []),
            ]),
          ),
        ],
      }));
    });
  }

  /**
   * Returns a function that takes concepts (groups of synonyms) and picks two lists from `candidates`: the words that
   * belong to one of these concepts, and the compound words with a part that does.
   */
  createMatcher(
    candidates: readonly string[],
  ): (concepts: readonly Concept[]) => RelatedWords {
    const candidateConcepts = candidates.map((word) => ({
      word,
      whole: this.#findConcepts(word),
      inside: [
        ...BUILT_IN_THESAURUS.findCompoundConcepts(word),
        ...this.#customThesaurus.findCompoundConcepts(word),
      ],
    }));
    return (concepts) => {
      const pickWords = (relation: "whole" | "inside"): string[] =>
        candidateConcepts
          .filter((candidate) =>
            candidate[relation].some((concept) => concepts.includes(concept)),
          )
          .map(({ word }) => word);
      return { synonyms: pickWords("whole"), compounds: pickWords("inside") };
    };
  }
}

export interface RelatedWords {
  synonyms: string[];
  compounds: string[];
}

/**
 * Returns what to look for in the list of indexed words, to find all forms of these concepts' words. `starts` are stems
 * that a word may begin with, and `ends` are German stems that may end a compound. `literal` are words that must match
 * exactly, such as those with digits.
 */
export function collectStems(concepts: readonly Concept[]) {
  const entries = concepts.flatMap(({ words }) => words);
  const alphabeticEntries = entries.filter(({ word }) => isAlphabetic(word));
  const toStems = (words: readonly ThesaurusWord[]): string[] => [
    ...new Set(
      words.flatMap(({ word, language }) =>
        listStems(word, language).map(({ stem }) => stem),
      ),
    ),
  ];
  return {
    starts: toStems(alphabeticEntries),
    ends: toStems(alphabeticEntries.filter(({ language }) => language === "de")),
    literal: entries.map(({ word }) => word).filter((word) => !isAlphabetic(word)),
  };
}
