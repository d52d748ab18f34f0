/** The words that managers add to the thesaurus of their building. They are no part of the index, and outlast a rebuild. */
import type { Db } from "mongodb";
import { declareCollection } from "#shared/mongo/collection";
import { fold } from "#shared/text/fold";

export const ownWords = declareCollection<OwnWordsDoc>("own_words");

export interface OwnWordsDoc {
  /** The building. */
  _id: string;
  /** As they were written. */
  groups: string[][];
  /** The same groups as the index spells them. */
  keys: string[][];
  version: number;
}

/** Wi-Fi is indexed as wifi, and O'Brien as obrien. */
export const keysOf = (groups: readonly (readonly string[])[]): string[][] =>
  groups.map((group) =>
    group
      .map((word) => fold(word).replace(/[^\p{L}\p{M}\p{N}]/gu, ""))
      .filter((key) => key !== ""),
  );

/** Each building's words are prepared for every search, so a search across many uses only those of the first. */
const MAX_BUILDINGS = 5;

export async function ownWordsOf(
  db: Db,
  buildings: readonly string[],
): Promise<string[][]> {
  const docs = await ownWords(db)
    .find({ _id: { $in: [...buildings] } }, { projection: { keys: 1 } })
    .sort({ _id: 1 })
    .limit(MAX_BUILDINGS)
    .toArray();
  return docs.flatMap(({ keys }) => keys);
}
