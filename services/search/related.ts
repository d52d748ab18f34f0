/**
 * Expands the words of a query with their synonyms from the thesaurus. Only synonyms that occur in the buildings' texts
 * are added.
 */
import type { Db } from "mongodb";
import { loadSynonymGroups } from "./building-synonyms.ts";
import { vocabularyCollection } from "./generation.ts";
import { addSynonymTerms, type ExpandedWord } from "./ranking.ts";
import { collectStems, SynonymLookup } from "./thesaurus/meaning.ts";
import type { Concept } from "./thesaurus/thesaurus.ts";
import { findByStems } from "./vocabulary.ts";

export interface VocabularyScope {
  db: Db;
  generation: number;
  buildings: readonly string[];
}

/**
 * Adds synonyms to each word of the query that the thesaurus knows. A German compound of two known words, such as
 * "Kellerschlüssel", is replaced by its two parts. Each part also keeps the matches of the whole word.
 */
export async function expandSynonyms(
  { db, generation, buildings }: VocabularyScope,
  text: string,
  query: readonly ExpandedWord[],
  /** Applied to each word that the thesaurus knows, before its synonyms are added. */
  prepareKnownWord: (queryWord: ExpandedWord) => ExpandedWord = (queryWord) => queryWord,
): Promise<ExpandedWord[]> {
  const synonymLookup = new SynonymLookup(await loadSynonymGroups(db, buildings));
  const wordMeanings = synonymLookup.resolve(text, query);
  const stems = collectStems(wordMeanings.flat().flatMap(({ concepts }) => concepts));
  const candidates = await findByStems(
    vocabularyCollection(db, generation),
    buildings,
    stems,
  );
  const findRelated = synonymLookup.createMatcher([...candidates, ...stems.literal]);
  return query.flatMap((queryWord, index) =>
    (wordMeanings[index] ?? []).map(({ word, concepts }) =>
      concepts.length === 0
        ? queryWord
        : addSynonymTerms(
            { ...prepareKnownWord(queryWord), word, kind: classifyConcepts(concepts) },
            findRelated(concepts),
          ),
    ),
  );
}

const classifyConcepts = (concepts: readonly Concept[]): "general" | "subject" =>
  concepts.some(({ general }) => general) ? "general" : "subject";
