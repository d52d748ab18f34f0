/**
 * Generations of the index. One is live. During a rebuild another one is filled, and changes are written to both.
 * Switching changes a single document, so there is always an index.
 */
import type { Collection, Db } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { WORD_RULES } from "#shared/text/words";
import type { SearchDoc } from "./model.ts";
import { ensureVocabularyIndexes, type WordDoc } from "./vocabulary.ts";

export const indexes = declareCollection<IndexDoc>("index");
const INDEX_ID = "index";

export interface Rebuild {
  generation: number;
  /** Version of the word rules. Absent: 1. */
  rules?: number;
  /** `log`: reading the event log. `merge`: copying documents older than the log. */
  phase: "log" | "merge";
  startedAt: Date;
  startedBy: string;
  /** Cursor of the next page. */
  cursor: string | null;
  events: number;
  documents: number;
}
export interface IndexDoc {
  _id: string;
  live: number;
  /** Version of the live generation's word rules. Absent: 1. */
  rules?: number;
  rebuild: Rebuild | null;
  /** Result of the last rebuild. */
  last: EndedRebuild | null;
}
interface EndedRebuild {
  /** Absent in older entries. */
  generation?: number;
  startedAt: Date;
  finishedAt: Date;
  events: number;
  documents: number;
  /** Why it has failed. Absent: it has not. */
  failure?: string;
}

export const documentsName = (generation: number): string => `documents_${generation}`;
export const vocabularyName = (generation: number): string => `vocabulary_${generation}`;

export const documentsOf = (db: Db, generation: number): Collection<SearchDoc> =>
  db.collection<SearchDoc>(documentsName(generation));
export const vocabularyOf = (db: Db, generation: number): Collection<WordDoc> =>
  db.collection<WordDoc>(vocabularyName(generation));

/** The index for the permission filters (access.ts): shelf, word, newest first. */
export const BY_SHELF = { shelf: 1, words: 1, at: -1 } as const;
export const BY_OWNER = { ownerId: 1, words: 1, at: -1 } as const;
export const BY_WORD = { words: 1, at: -1 } as const;

export async function ensureGeneration(db: Db, generation: number): Promise<void> {
  await Promise.all([
    documentsOf(db, generation).createIndexes([
      { key: BY_SHELF },
      { key: BY_OWNER, partialFilterExpression: { ownerId: { $type: "string" } } },
      { key: BY_WORD },
    ]),
    ensureVocabularyIndexes(vocabularyOf(db, generation)),
  ]);
}

export async function ensureIndex(db: Db): Promise<void> {
  await indexes(db).updateOne(
    { _id: INDEX_ID },
    { $setOnInsert: { live: 1, rules: WORD_RULES, rebuild: null, last: null } },
    { upsert: true },
  );
  const { live, rebuild } = await readIndex(db);
  await Promise.all(
    [live, ...(rebuild ? [rebuild.generation] : [])].map((one) =>
      ensureGeneration(db, one),
    ),
  );
}

/** A failed rebuild may still write to its generation, so its number is not used again. */
export const nextGeneration = ({ live, last }: IndexDoc): number =>
  Math.max(live, last?.generation ?? 0) + 1;

export const isOutdated = ({ rules = 1 }: Pick<IndexDoc, "rules">): boolean =>
  rules < WORD_RULES;

export async function readIndex(db: Db): Promise<IndexDoc> {
  return (await indexes(db).findOne({ _id: INDEX_ID })) as IndexDoc;
}

export const indexIn = async (tx: Tx<"search">): Promise<IndexDoc> =>
  (await indexes(tx).findOne({ _id: INDEX_ID })) as IndexDoc;

export const saveIndex = (tx: Tx<"search">, change: Partial<Omit<IndexDoc, "_id">>) =>
  indexes(tx).updateOne({ _id: INDEX_ID }, { $set: change });
