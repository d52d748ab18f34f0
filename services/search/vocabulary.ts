/**
 * The distinct words of each building's documents. Queries are expanded here, among thousands of words instead of a
 * hundred thousand documents: word forms by MongoDB's text index, prefixes by the key, typing errors by trigrams. Words
 * that no longer occur are removed by prune.ts.
 */
import type { Collection } from "mongodb";
import type { Tx } from "#backbone";
import { gramsOfWord, isSpelt, sharedAtLeast } from "#shared/text/typos";
import { EVERYWHERE } from "./access.ts";

export interface WordDoc {
  /** `{building}|{word}`, with `*` for the common vocabulary. */
  _id: string;
  building: string;
  word: string;
  /** Trigrams. Empty for numbers and pairs of characters. */
  grams: string[];
  /** The text index determines the stem for each language. */
  forms: { language: string; word: string }[];
}

export async function ensureVocabularyIndexes(words: Collection<WordDoc>): Promise<void> {
  await words.createIndexes([
    {
      key: { "forms.word": "text" },
      default_language: "none",
      language_override: "language",
    },
    { key: { building: 1, grams: 1 } },
  ]);
}

export const keyOf = (building: string, word: string): string => `${building}|${word}`;

/** Adds missing words. Existing ones are only read, so that transactions do not conflict over common words. */
export async function addWords(
  tx: Tx<"search">,
  name: string,
  docs: readonly { buildingId: string; words: readonly string[] }[],
  languages: readonly string[],
): Promise<void> {
  const collection = tx.collection<WordDoc>(name);
  const wanted = new Map(
    docs.flatMap(({ buildingId, words }) =>
      [buildingId, EVERYWHERE].flatMap((where) =>
        words
          .filter(isWidened)
          .map((word) => [keyOf(where, word), { where, word }] as const),
      ),
    ),
  );
  for (const known of await collection.idsAmong([...wanted.keys()])) wanted.delete(known);
  collection.later.insertMany(
    [...wanted.values()].map(({ where, word }) => wordDoc(where, word, languages)),
  );
}

/** Emoji and ticket numbers are not expanded. */
const isWidened = (word: string): boolean => /^[\p{L}\p{N}]/u.test(word);

export const wordDoc = (
  building: string,
  word: string,
  languages: readonly string[],
): WordDoc => ({
  _id: keyOf(building, word),
  building,
  word,
  grams: isSpelt(word) ? gramsOfWord(word) : [],
  forms: isSpelt(word) ? languages.map((language) => ({ language, word })) : [],
});

const MAX_STEMS = 200;
const MAX_BEGINNINGS = 100;
const MAX_TYPOS = 200;
const OPTIONS = { projection: { _id: 0, word: 1 } };
const asWords = (found: readonly Pick<WordDoc, "word">[]): string[] =>
  found.map(({ word }) => word);

/** One query per language, because a text query supports only one. */
export async function sameStem(
  words: Collection<WordDoc>,
  buildings: readonly string[],
  word: string,
  languages: readonly string[],
): Promise<string[]> {
  const found = await Promise.all(
    languages.map(($language) =>
      words
        .find(
          { $text: { $search: word, $language }, building: { $in: [...buildings] } },
          OPTIONS,
        )
        .limit(MAX_STEMS)
        .toArray(),
    ),
  );
  return asWords(found.flat());
}

/** The first of each building, shortest first. */
export async function beginningsOf(
  words: Collection<WordDoc>,
  buildings: readonly string[],
  start: string,
): Promise<string[]> {
  const ranges = buildings.map((building) => ({
    _id: { $gte: keyOf(building, start), $lt: `${keyOf(building, start)}\u{10ffff}` },
  }));
  if (ranges.length > 1) {
    const limit = ranges.length * MAX_BEGINNINGS;
    const all = await words
      .find(
        { $or: ranges },
        { projection: { building: 1, word: 1 }, sort: { _id: 1 }, limit },
      )
      .toArray();
    // At the limit, one building's words may have crowded out another's, so each is asked by itself.
    if (all.length < limit) {
      const byBuilding = Map.groupBy(all, ({ building }) => building);
      return asWords(
        buildings.flatMap((id) => byBuilding.get(id)?.slice(0, MAX_BEGINNINGS) ?? []),
      );
    }
  }
  const found = await Promise.all(
    ranges.map((range) => words.find(range, OPTIONS).limit(MAX_BEGINNINGS).toArray()),
  );
  return asWords(found.flat());
}

/** Words with enough common trigrams: misspelt words or compounds. The edit distance is checked later. */
export async function alike(
  words: Collection<WordDoc>,
  buildings: readonly string[],
  word: string,
): Promise<string[]> {
  const grams = gramsOfWord(word);
  const shared = { $size: { $setIntersection: ["$grams", grams] } };
  const found = await words
    .aggregate<Pick<WordDoc, "word">>([
      { $match: { building: { $in: [...buildings] }, grams: { $in: grams } } },
      { $set: { shared } },
      { $match: { shared: { $gte: sharedAtLeast(word) } } },
      { $sort: { shared: -1, _id: 1 } },
      { $limit: MAX_TYPOS },
      { $project: { _id: 0, word: 1 } },
    ])
    .toArray();
  return asWords(found);
}

const MAX_RELATED = 1_000;

/**
 * Words that begin with one of `starts`, or end with one of `ends` and an inflection. Shortest first, so that the limit
 * cuts off compounds. The stems consist of letters.
 */
export async function withStems(
  words: Collection<WordDoc>,
  buildings: readonly string[],
  { starts, ends }: { starts: readonly string[]; ends: readonly string[] },
): Promise<string[]> {
  if (starts.length === 0) return [];
  const grams = [...starts, ...ends].flatMap((stem) => gramsOfWord(stem).slice(-1));
  const patterns = [
    `^(?:${starts.join("|")})`,
    ...(ends.length > 0 ? [`(?:${ends.join("|")}).{0,3}$`] : []),
  ];
  const found = await words
    .aggregate<{ _id: string }>([
      {
        $match: {
          building: { $in: [...buildings] },
          grams: { $in: [...new Set(grams)] },
          word: { $regex: patterns.join("|") },
        },
      },
      { $group: { _id: "$word" } },
      { $set: { length: { $strLenCP: "$_id" } } },
      { $sort: { length: 1, _id: 1 } },
      { $limit: MAX_RELATED },
    ])
    .toArray();
  return found.map(({ _id }) => _id);
}
