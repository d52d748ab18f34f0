/** Widens the words of a query by the thesaurus, to the words that the buildings' texts really contain. */
import type { Db } from "mongodb";
import { vocabularyOf } from "./generation.ts";
import { ownWordsOf } from "./own-words.ts";
import { relatedTerms, type Widened } from "./ranking.ts";
import { Meanings, stemsIn } from "./thesaurus/meaning.ts";
import type { Concept } from "./thesaurus/thesaurus.ts";
import { withStems } from "./vocabulary.ts";

export interface Scope {
  db: Db;
  generation: number;
  buildings: readonly string[];
}

/** A compound becomes its two parts, each of which also matches what the whole word matches. */
export async function withRelated(
  { db, generation, buildings }: Scope,
  text: string,
  query: readonly Widened[],
  /** Prepares a word that the thesaurus knows. */
  known: (asked: Widened) => Widened = (asked) => asked,
): Promise<Widened[]> {
  const meanings = new Meanings(await ownWordsOf(db, buildings));
  const meant = meanings.of(text, query);
  const stems = stemsIn(meant.flat().flatMap(({ concepts }) => concepts));
  const candidates = await withStems(vocabularyOf(db, generation), buildings, stems);
  const relatedTo = meanings.sort([...candidates, ...stems.literal]);
  return query.flatMap((asked, at) =>
    (meant[at] ?? []).map(({ word, concepts }) =>
      concepts.length === 0
        ? asked
        : relatedTerms(
            { ...known(asked), word, kind: kindOf(concepts) },
            relatedTo(concepts),
          ),
    ),
  );
}

const kindOf = (concepts: readonly Concept[]): "general" | "subject" =>
  concepts.some(({ general }) => general) ? "general" : "subject";
