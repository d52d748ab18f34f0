/** Finds the concepts that a word, a compound or a phrase stands for. All words are folded. */
import { fold } from "#shared/text/fold";
import { isFormOf, type Language, type Stem, stemsOf } from "./forms.ts";
import { GENERAL } from "./general.ts";
import { SUBJECTS } from "./subjects.ts";

export interface Listed {
  word: string;
  language: Language;
}
export interface Concept {
  /** It says little by itself. */
  general: boolean;
  words: Listed[];
  phrases: Listed[][];
}
export interface Phrase {
  words: string[];
  concept: Concept;
}
export interface Part {
  word: string;
  concepts: Concept[];
}
interface Entry extends Listed, Stem {
  concept: Concept;
}

/** Length of the shortest part of a compound, and of one that is believed although the other part is unknown. */
const MIN_PART = 3;
const SURE_PART = 5;

export class Thesaurus {
  readonly #byStem: ReadonlyMap<string, Entry[]>;
  readonly #phrases: { stems: Stem[][]; concept: Concept }[];

  constructor(concepts: readonly Concept[]) {
    const entries = concepts.flatMap((concept) =>
      concept.words.flatMap((listed) =>
        stemsOf(listed.word, listed.language).map((stem) => ({
          ...listed,
          ...stem,
          concept,
        })),
      ),
    );
    this.#byStem = Map.groupBy(entries, ({ stem }) => stem);
    this.#phrases = concepts.flatMap((concept) =>
      concept.phrases.map((words) => ({
        stems: words.map(({ word, language }) => stemsOf(word, language)),
        concept,
      })),
    );
  }

  /** A word that is listed itself is not taken for a form of another: Mieter is no Miete. */
  conceptsOf(word: string, only?: Language): Concept[] {
    const entries: Entry[] = [];
    for (let length = word.length; length > 0; length--)
      for (const entry of this.#byStem.get(word.slice(0, length)) ?? [])
        if (isFormOf(word, entry) && entry.language === (only ?? entry.language))
          entries.push(entry);
    const listed = entries.filter((entry) => entry.word === word);
    return [...new Set((listed.length > 0 ? listed : entries).map((one) => one.concept))];
  }

  /** The two words of a German compound, if both are known: Keller|schlüssel. */
  partsOf(word: string): Part[] {
    return (
      this.#cuts(word).find((parts) =>
        parts.every(({ concepts }) => concepts.length > 0),
      ) ?? []
    );
  }

  /** The concepts in a German compound, of which one part may be unknown: Lasten|aufzug. */
  conceptsIn(word: string): Concept[] {
    const known = this.partsOf(word);
    const parts =
      known.length > 0
        ? known
        : this.#cuts(word)
            .flat()
            .filter((part) => part.word.length >= SURE_PART);
    return parts.flatMap(({ concepts }) => concepts);
  }

  #cuts(word: string): Part[][] {
    const cuts: Part[][] = [];
    for (let at = MIN_PART; at <= word.length - MIN_PART; at++)
      cuts.push(
        [word.slice(0, at), word.slice(at)].map((part) => ({
          word: part,
          concepts: this.conceptsOf(part, "de"),
        })),
      );
    return cuts;
  }

  /** The phrases among the words of a text, in their order. */
  phrasesIn(words: readonly string[]): Phrase[] {
    return this.#phrases.flatMap(({ stems, concept }) => {
      const at = words.findIndex((_, start) =>
        stems.every((forms, n) =>
          forms.some((one) => isFormOf(words[start + n] ?? "", one)),
        ),
      );
      return at < 0 ? [] : [{ words: words.slice(at, at + stems.length), concept }];
    });
  }
}

const LANGUAGES: readonly Language[] = ["en", "de", "uk"];

function conceptsFrom(table: string, general: boolean): Concept[] {
  const lines = fold(table).replaceAll("'", "").split("\n");
  return lines
    .filter((line) => line !== "")
    .map((line) => {
      const columns = line.split(" | ");
      const all = LANGUAGES.flatMap((language, at) =>
        (columns[at] ?? "")
          .split(" ")
          .map((entry) => entry.split("_").map((word) => ({ word, language }))),
      );
      return {
        general,
        words: all.filter((entry) => entry.length === 1).flat(),
        phrases: all.filter((entry) => entry.length > 1),
      };
    });
}

export const CONCEPTS: readonly Concept[] = [
  ...conceptsFrom(SUBJECTS, false),
  ...conceptsFrom(GENERAL, true),
];
export const HOUSE = new Thesaurus(CONCEPTS);
