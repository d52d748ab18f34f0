/**
 * The search vocabulary lists the distinct words of each building's documents. A query's words are expanded in this
 * small list, instead of in all documents. Other word forms are found by MongoDB's text index, prefixes by a range of
 * `_id`, and typing errors by trigrams (sequences of three letters).
 */
import type { Collection } from "mongodb";
import type { Tx } from "#backbone";
import { getMinSharedTrigrams, isAlphabetic, toTrigrams } from "#shared/text/typos";
import { ALL_BUILDINGS } from "./access.ts";

export interface WordDoc {
  /**
   * The id has the form `{building id}|{word}`. In the combined vocabulary of all buildings, `*` replaces the
   * building's id.
   */
  _id: string;
  building: string;
  word: string;
  /**
   * The word's trigrams (sequences of three letters), which are used to find similar spellings. The list is empty for
   * numbers, and for words in scripts without spaces.
   */
  grams: string[];
  /**
   * The word once for each configured language, so that MongoDB's text index stores its stem in each of these
   * languages.
   */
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

export const buildWordId = (building: string, word: string): string =>
  `${building}|${word}`;

/**
 * Adds the documents' new words to their building's vocabulary, and to the combined vocabulary of all buildings. Words
 * that already exist are not written, so that concurrent transactions don't conflict over common words.
 */
export async function addWords(
  tx: Tx<"search">,
  name: string,
  docs: readonly { buildingId: string; words: readonly string[] }[],
  languages: readonly string[],
): Promise<void> {
  const collection = tx.collection<WordDoc>(name);
  const missingWords = new Map(
    docs.flatMap(({ buildingId, words }) =>
      [buildingId, ALL_BUILDINGS].flatMap((building) =>
        words
          .filter(isExpandable)
          .map((word) => [buildWordId(building, word), { building, word }] as const),
      ),
    ),
  );
  for (const existingId of await collection.idsAmong([...missingWords.keys()]))
    missingWords.delete(existingId);
  collection.later.insertMany(
    [...missingWords.values()].map(({ building, word }) =>
      wordDoc(building, word, languages),
    ),
  );
}

/**
 * Returns whether a word belongs in the vocabulary. Emojis and ticket numbers don't, because they are only ever matched
 * exactly.
 */
const isExpandable = (word: string): boolean => /^[\p{L}\p{N}]/u.test(word);

export const wordDoc = (
  building: string,
  word: string,
  languages: readonly string[],
): WordDoc => ({
  _id: buildWordId(building, word),
  building,
  word,
  grams: isAlphabetic(word) ? toTrigrams(word) : [],
  forms: isAlphabetic(word) ? languages.map((language) => ({ language, word })) : [],
});

const MAX_STEMS = 200;
const MAX_PREFIX_MATCHES = 100;
const MAX_SIMILAR_WORDS = 200;
const OPTIONS = { projection: { _id: 0, word: 1 } };
const toWords = (wordDocs: readonly Pick<WordDoc, "word">[]): string[] =>
  wordDocs.map(({ word }) => word);

/**
 * Finds the words in the buildings' vocabularies that have the same stem as the given word, such as "leaks" for
 * "leaking". It runs one query for each language, because a text query supports only one language.
 */
export async function findSameStem(
  words: Collection<WordDoc>,
  buildings: readonly string[],
  word: string,
  languages: readonly string[],
): Promise<string[]> {
  const wordDocs = await Promise.all(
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
  return toWords(wordDocs.flat());
}

/**
 * Finds the words that begin with the prefix. For each building, it returns the first `MAX_PREFIX_MATCHES` words in
 * alphabetical order.
 */
export async function findByPrefix(
  words: Collection<WordDoc>,
  buildings: readonly string[],
  prefix: string,
): Promise<string[]> {
  const ranges = buildings.map((building) => ({
    _id: {
      $gte: buildWordId(building, prefix),
      $lt: `${buildWordId(building, prefix)}\u{10ffff}`,
    },
  }));
  if (ranges.length > 1) {
    const limit = ranges.length * MAX_PREFIX_MATCHES;
    const prefixDocs = await words
      .find(
        { $or: ranges },
        { projection: { building: 1, word: 1 }, sort: { _id: 1 }, limit },
      )
      .toArray();
    // If the combined query has reached its limit, one building's words may have displaced another's. Each building is
    // then queried separately.
    if (prefixDocs.length < limit) {
      const byBuilding = Map.groupBy(prefixDocs, ({ building }) => building);
      return toWords(
        buildings.flatMap((id) => byBuilding.get(id)?.slice(0, MAX_PREFIX_MATCHES) ?? []),
      );
    }
  }
  const wordDocs = await Promise.all(
    ranges.map((range) => words.find(range, OPTIONS).limit(MAX_PREFIX_MATCHES).toArray()),
  );
  return toWords(wordDocs.flat());
}

/**
 * Finds words that share enough trigrams (sequences of three letters) with the given word. They may be its correct
 * spelling, or compounds that contain it. The caller checks the edit distance.
 */
export async function findSimilar(
  words: Collection<WordDoc>,
  buildings: readonly string[],
  word: string,
): Promise<string[]> {
  const grams = toTrigrams(word);
  const sharedGramCount = { $size: { $setIntersection: ["$grams", grams] } };
  const wordDocs = await words
    .aggregate<Pick<WordDoc, "word">>([
      { $match: { building: { $in: [...buildings] }, grams: { $in: grams } } },
      { $set: { shared: sharedGramCount } },
      { $match: { shared: { $gte: getMinSharedTrigrams(word) } } },
      { $sort: { shared: -1, _id: 1 } },
      { $limit: MAX_SIMILAR_WORDS },
      { $project: { _id: 0, word: 1 } },
    ])
    .toArray();
  return toWords(wordDocs);
}

const MAX_STEM_MATCHES = 1_000;

/**
 * Finds words that begin with one of the stems in `starts`, or end with one of the stems in `ends` plus up to three
 * letters. The shortest words come first, so that the limit cuts off the longest, which are usually compounds. The
 * stems consist of letters, so they need no escaping in the regular expression.
 */
export async function findByStems(
  words: Collection<WordDoc>,
  buildings: readonly string[],
  { starts, ends }: { starts: readonly string[]; ends: readonly string[] },
): Promise<string[]> {
  if (starts.length === 0) return [];
  const grams = [...starts, ...ends].flatMap((stem) => toTrigrams(stem).slice(-1));
  const patterns = [
    `^(?:${starts.join("|")})`,
    ...(ends.length > 0 ? [`(?:${ends.join("|")}).{0,3}$`] : []),
  ];
  const wordDocs = await words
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
      { $limit: MAX_STEM_MATCHES },
    ])
    .toArray();
  return wordDocs.map(({ _id }) => _id);
}
