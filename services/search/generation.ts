/**
 * Manages the generations (numbered versions) of the search index, each with its own collections. Searches use the live
 * generation. A rebuild fills a new generation, and meanwhile changes are written to both. The switch updates a single
 * document, so searches always have a complete index.
 */
import type { Collection, Db } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { WORD_RULES_VERSION } from "#shared/text/words";
import type { SearchDoc } from "./model.ts";
import { ensureVocabularyIndexes, type WordDoc } from "./vocabulary.ts";

export const indexes = declareCollection<IndexDoc>("index");
const INDEX_ID = "index";

export interface Rebuild {
  generation: number;
  /** The version of the rules for splitting texts into words that this rebuild uses. */
  rules: number;
  /**
   * In the phase `log`, the rebuild indexes the events in the event log. In the phase `merge`, it adds the live index's
   * documents, because the log lacks old events.
   */
  phase: "log" | "merge";
  startedAt: Date;
  startedBy: string;
  /** The position at which the current phase continues, or null at the start of a phase. */
  cursor: string | null;
  events: number;
  documents: number;
}
export interface IndexDoc {
  _id: string;
  live: number;
  /** The version of the rules for splitting texts into words with which the live generation was built. */
  rules: number;
  rebuild: Rebuild | null;
  /** The result of the last rebuild that has ended, or null if there was none. */
  last: RebuildResult | null;
}
interface RebuildResult {
  /** The generation (version of the index) that the rebuild has filled. */
  generation: number;
  startedAt: Date;
  finishedAt: Date;
  events: number;
  documents: number;
  /** The reason why the rebuild has failed. It is absent if the rebuild has succeeded. */
  failure?: string;
}

export const documentsName = (generation: number): string => `documents_${generation}`;
export const vocabularyName = (generation: number): string => `vocabulary_${generation}`;

export const documentCollection = (db: Db, generation: number): Collection<SearchDoc> =>
  db.collection<SearchDoc>(documentsName(generation));
export const vocabularyCollection = (db: Db, generation: number): Collection<WordDoc> =>
  db.collection<WordDoc>(vocabularyName(generation));

/**
 * The index for searching by `shelf`, the field that says who may find a document. For each shelf and word, it lists
 * the newest documents first.
 */
export const BY_SHELF = { shelf: 1, words: 1, at: -1 } as const;
export const BY_OWNER = { ownerId: 1, words: 1, at: -1 } as const;
export const BY_WORD = { words: 1, at: -1 } as const;

export async function ensureGeneration(db: Db, generation: number): Promise<void> {
  await Promise.all([
    documentCollection(db, generation).createIndexes([
      { key: BY_SHELF },
      { key: BY_OWNER, partialFilterExpression: { ownerId: { $type: "string" } } },
      { key: BY_WORD },
    ]),
    ensureVocabularyIndexes(vocabularyCollection(db, generation)),
  ]);
}

export async function ensureIndex(db: Db): Promise<void> {
  await indexes(db).updateOne(
    { _id: INDEX_ID },
    { $setOnInsert: { live: 1, rules: WORD_RULES_VERSION, rebuild: null, last: null } },
    { upsert: true },
  );
  const { live, rebuild } = await readIndex(db);
  await Promise.all(
    [live, ...(rebuild ? [rebuild.generation] : [])].map((generation) =>
      ensureGeneration(db, generation),
    ),
  );
}

/**
 * Returns the number for a new generation (version) of the search index. It is higher than the generation in use
 * (`live`) and than the generation of the last rebuild (`last`), because a failed rebuild may still be writing to its
 * collections.
 */
export const nextGeneration = ({ live, last }: IndexDoc): number =>
  Math.max(live, last?.generation ?? 0) + 1;

export const isOutdated = ({ rules }: Pick<IndexDoc, "rules">): boolean =>
  rules < WORD_RULES_VERSION;

export async function readIndex(db: Db): Promise<IndexDoc> {
  return (await indexes(db).findOne({ _id: INDEX_ID })) as IndexDoc;
}

export const readIndexInTx = async (tx: Tx<"search">): Promise<IndexDoc> =>
  (await indexes(tx).findOne({ _id: INDEX_ID })) as IndexDoc;

export const saveIndex = (tx: Tx<"search">, change: Partial<Omit<IndexDoc, "_id">>) =>
  indexes(tx).updateOne({ _id: INDEX_ID }, { $set: change });
