/**
 * The groups of synonyms that managers add for their building, such as "dungeon" and "cellar". They are stored outside
 * the search index, so a rebuild of the index keeps them.
 */
import type { Db } from "mongodb";
import { declareCollection } from "#shared/mongo/collection";
import { fold } from "#shared/text/fold";

export const buildingSynonyms = declareCollection<SynonymsDoc>("own_words");

export interface SynonymsDoc {
  /** The id of the building. */
  _id: string;
  /** The groups of synonyms, spelt as the manager has entered them. */
  groups: string[][];
  /** The groups of synonyms with each word normalised as in the search index, such as "wifi" for "Wi-Fi". */
  keys: string[][];
  version: number;
}

/**
 * Reduces each word of the groups to lower-case letters and digits, so that it matches an ordinary word in the search
 * index. For example, "Wi-Fi" becomes "wifi", and "O'Brien" becomes "obrien".
 */
export const normaliseGroups = (groups: readonly (readonly string[])[]): string[][] =>
  groups.map((group) =>
    group
      .map((word) => fold(word).replace(/[^\p{L}\p{M}\p{N}]/gu, ""))
      .filter((key) => key !== ""),
  );

/**
 * A search across many buildings uses the synonyms of at most this many buildings, because each building's synonyms
 * must be loaded and prepared for every search.
 */
const MAX_BUILDINGS = 5;

export async function loadSynonymGroups(
  db: Db,
  buildings: readonly string[],
): Promise<string[][]> {
  const docs = await buildingSynonyms(db)
    .find({ _id: { $in: [...buildings] } }, { projection: { keys: 1 } })
    .sort({ _id: 1 })
    .limit(MAX_BUILDINGS)
    .toArray();
  return docs.flatMap(({ keys }) => keys);
}
