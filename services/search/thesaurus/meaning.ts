/** Decides what the words of a query mean, and which words of the texts mean the same. */
import { isSpelt } from "#shared/text/typos";
import { parseQueryWords, type QueryWord, tokensOf, wordsOf } from "#shared/text/words";
import { languagesOf, stemsOf } from "./forms.ts";
import { FILLERS } from "./general.ts";
import { type Concept, HOUSE, type Listed, type Part, Thesaurus } from "./thesaurus.ts";

const IGNORED = new Set(wordsOf(FILLERS));

/** The words of a query that matter. */
export const tellingWords = (query: string): QueryWord[] =>
  parseQueryWords(query, IGNORED);

/** The built-in thesaurus together with the groups of words that managers have added. */
export class Meanings {
  readonly #own: Thesaurus;
  /** A group with a built-in word belongs to that word's concepts. */
  readonly #links = new Map<Concept, Concept[]>();

  constructor(groups: readonly (readonly string[])[]) {
    const own = groups.map((group) => ({
      general: false,
      words: group.flatMap((word) =>
        languagesOf(word).map((language) => ({ word, language })),
      ),
      phrases: [],
    }));
    this.#own = new Thesaurus(own);
    for (const [at, group] of own.entries())
      for (const concept of new Set(
        groups[at]?.flatMap((word) => HOUSE.conceptsOf(word)),
      )) {
        this.#link(group, concept);
        this.#link(concept, group);
      }
  }

  #link(from: Concept, to: Concept): void {
    this.#links.set(from, [...(this.#links.get(from) ?? []), to]);
  }

  #conceptsOf(word: string): Concept[] {
    return [...HOUSE.conceptsOf(word), ...this.#own.conceptsOf(word)];
  }

  /** For each asked word its meaning, or the two of a compound. In a phrase, a word means what the phrase means. */
  of(query: string, asked: readonly QueryWord[]): Part[][] {
    const phrases = HOUSE.phrasesIn(tokensOf(query).flatMap(({ words }) => words));
    return asked.map(({ word, also }) => {
      const inPhrase = phrases.filter(({ words }) => words.includes(word));
      const concepts =
        inPhrase.length > 0
          ? inPhrase.map(({ concept }) => concept)
          : [word, ...also].flatMap((one) => this.#conceptsOf(one));
      const parts = concepts.length > 0 ? [] : HOUSE.partsOf(word);
      return (parts.length > 0 ? parts : [{ word, concepts }]).map((part) => ({
        word: part.word,
        concepts: [
          ...new Set(
            part.concepts.flatMap((one) => [one, ...(this.#links.get(one) ?? [])]),
          ),
        ],
      }));
    });
  }

  /** Returns a function that picks the candidates which are words of some concepts, or compounds with one. */
  sort(candidates: readonly string[]): (concepts: readonly Concept[]) => Related {
    const all = candidates.map((word) => ({
      word,
      whole: this.#conceptsOf(word),
      inside: [...HOUSE.conceptsIn(word), ...this.#own.conceptsIn(word)],
    }));
    return (concepts) => {
      const having = (how: "whole" | "inside"): string[] =>
        all
          .filter((one) => one[how].some((concept) => concepts.includes(concept)))
          .map(({ word }) => word);
      return { synonyms: having("whole"), compounds: having("inside") };
    };
  }
}

export interface Related {
  synonyms: string[];
  compounds: string[];
}

/** What to look for in the vocabulary: beginnings, the ends of German compounds, and words with digits as they are. */
export function stemsIn(concepts: readonly Concept[]) {
  const listed = concepts.flatMap(({ words }) => words);
  const spelt = listed.filter(({ word }) => isSpelt(word));
  const stems = (words: readonly Listed[]): string[] => [
    ...new Set(
      words.flatMap(({ word, language }) =>
        stemsOf(word, language).map(({ stem }) => stem),
      ),
    ),
  ];
  return {
    starts: stems(spelt),
    ends: stems(spelt.filter(({ language }) => language === "de")),
    literal: listed.map(({ word }) => word).filter((word) => !isSpelt(word)),
  };
}
