/**
 * Looks up the concepts (groups of synonyms in English, German and Ukrainian) that a word, compound word or phrase
 * stands for. All words are in lower case without accents.
 */
import { fold } from "#shared/text/fold";
import { isFormOf, type Language, listStems, type Stem } from "./forms.ts";
import { GENERAL_THESAURUS } from "./general.ts";
import { TOPIC_THESAURUS } from "./subjects.ts";

export interface ThesaurusWord {
  word: string;
  language: Language;
}
export interface Concept {
  /** Whether the concept's words say little on their own, such as "new". They count less in the ranking. */
  general: boolean;
  words: ThesaurusWord[];
  phrases: ThesaurusWord[][];
}
export interface Phrase {
  words: string[];
  concept: Concept;
}
export interface WordMeaning {
  word: string;
  concepts: Concept[];
}
interface Entry extends ThesaurusWord, Stem {
  concept: Concept;
}

/**
 * The minimum length of each part when a compound word is split in two. If only one of the parts is in the thesaurus,
 * that part must have at least `MIN_LONE_PART_LENGTH` letters, to avoid accidental matches.
 */
const MIN_PART_LENGTH = 3;
const MIN_LONE_PART_LENGTH = 5;

export class Thesaurus {
  readonly #byStem: ReadonlyMap<string, Entry[]>;
  readonly #phrases: { stems: Stem[][]; concept: Concept }[];

  constructor(concepts: readonly Concept[]) {
    const entries = concepts.flatMap((concept) =>
      concept.words.flatMap((thesaurusWord) =>
        listStems(thesaurusWord.word, thesaurusWord.language).map((stem) => ({
          ...thesaurusWord,
          ...stem,
          concept,
        })),
      ),
    );
    this.#byStem = Map.groupBy(entries, ({ stem }) => stem);
    this.#phrases = concepts.flatMap((concept) =>
      concept.phrases.map((words) => ({
        stems: words.map(({ word, language }) => listStems(word, language)),
        concept,
      })),
    );
  }

  /**
   * Returns the concepts of which the word is a form. If the word is listed itself, only its own concepts are returned.
   * For example, "Mieter" (tenant) is not taken for a form of "Miete" (rent).
   */
  findConcepts(word: string, onlyLanguage?: Language): Concept[] {
    const entries: Entry[] = [];
    for (let length = word.length; length > 0; length--)
      for (const entry of this.#byStem.get(word.slice(0, length)) ?? [])
        if (isFormOf(word, entry) && entry.language === (onlyLanguage ?? entry.language))
          entries.push(entry);
    const exactEntries = entries.filter((entry) => entry.word === word);
    return [
      ...new Set(
        (exactEntries.length > 0 ? exactEntries : entries).map((entry) => entry.concept),
      ),
    ];
  }

  /**
   * Splits a German compound into two words of the thesaurus, such as "Kellerschlüssel" into "Keller" and "Schlüssel".
   * Returns an empty list if there is no such split.
   */
  splitCompound(word: string): WordMeaning[] {
    return (
      this.#listSplits(word).find((parts) =>
        parts.every(({ concepts }) => concepts.length > 0),
      ) ?? []
    );
  }

  /**
   * Returns the concepts of a German compound's parts, even if only one part is in the thesaurus. For example,
   * "Lastenaufzug" gives the concept of "Aufzug".
   */
  findCompoundConcepts(word: string): Concept[] {
    const knownParts = this.splitCompound(word);
    const parts =
      knownParts.length > 0
        ? knownParts
        : this.#listSplits(word)
            .flat()
            .filter((part) => part.word.length >= MIN_LONE_PART_LENGTH);
    return parts.flatMap(({ concepts }) => concepts);
  }

  #listSplits(word: string): WordMeaning[][] {
    const splits: WordMeaning[][] = [];
    for (
      let position = MIN_PART_LENGTH;
      position <= word.length - MIN_PART_LENGTH;
      position++
    )
      splits.push(
        [word.slice(0, position), word.slice(position)].map((part) => ({
          word: part,
          concepts: this.findConcepts(part, "de"),
        })),
      );
    return splits;
  }

  /** Returns the thesaurus's phrases, such as "front door", that occur as consecutive words in the given list. */
  findPhrases(words: readonly string[]): Phrase[] {
    return this.#phrases.flatMap(({ stems, concept }) => {
      const phraseStart = words.findIndex((_, start) =>
        stems.every((forms, offset) =>
          forms.some((form) => isFormOf(words[start + offset] ?? "", form)),
        ),
      );
      return phraseStart < 0
        ? []
        : [{ words: words.slice(phraseStart, phraseStart + stems.length), concept }];
    });
  }
}

const LANGUAGES: readonly Language[] = ["en", "de", "uk"];

function parseConcepts(table: string, general: boolean): Concept[] {
  const lines = fold(table).replaceAll("'", "").split("\n");
  return lines
    .filter((line) => line !== "")
    .map((line) => {
      const columns = line.split(" | ");
      const entries = LANGUAGES.flatMap((language, column) =>
        (columns[column] ?? "")
          .split(" ")
          .map((entry) => entry.split("_").map((word) => ({ word, language }))),
      );
      return {
        general,
        words: entries.filter((entry) => entry.length === 1).flat(),
        phrases: entries.filter((entry) => entry.length > 1),
      };
    });
}

export const CONCEPTS: readonly Concept[] = [
  ...parseConcepts(TOPIC_THESAURUS, false),
  ...parseConcepts(GENERAL_THESAURUS, true),
];
export const BUILT_IN_THESAURUS = new Thesaurus(CONCEPTS);
