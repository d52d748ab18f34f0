/**
 * The search vocabulary lists the distinct words of each building's documents. A query's words are expanded in this
 * small list, instead of in all documents. Other word forms are found by MongoDB's text index, prefixes by a range of
 * `_id`, and typing errors by trigrams (sequences of three letters).
 */
import type { Collection, Document } from "mongodb";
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
const toWords = (wordDocs: readonly Pick<WordDoc, "word">[]): string[] =>
  wordDocs.map(({ word }) => word);

type FoundWord = Pick<WordDoc, "building" | "word">;

/** Runs several pipelines with one command, and returns the words that each has found. */
async function findTogether(
  vocabulary: Collection<WordDoc>,
  pipelines: readonly Document[][],
): Promise<FoundWord[][]> {
  const found = { $push: { building: "$building", word: "$word" } };
  const [first, ...others] = pipelines.map((stages, _id) => [
    ...stages,
    { $group: { _id: { $literal: _id }, found } },
  ]);
  if (!first) return [];
  const coll = vocabulary.collectionName;
  const results = await vocabulary
    .aggregate<{ _id: number; found: FoundWord[] }>([
      ...first,
      ...others.map((pipeline) => ({ $unionWith: { coll, pipeline } })),
    ])
    .toArray();
  return pipelines.map(
    (_, index) => results.find(({ _id }) => _id === index)?.found ?? [],
  );
}

function buildPrefixPipeline(buildings: readonly string[], prefix: string): Document[] {
  const $or = buildings.map((building) => ({
    _id: {
      $gte: buildWordId(building, prefix),
      $lt: `${buildWordId(building, prefix)}\u{10ffff}`,
    },
  }));
  return [
    { $match: { $or } },
    { $sort: { _id: 1 } },
    { $limit: buildings.length * MAX_PREFIX_MATCHES },
  ];
}

/**
 * Looks up one word of a query in the buildings' vocabularies, usually with one command.
 * @returns the words with the same stem as one of `words`, such as "leaks" for "leaking", and each building's first
 * `MAX_PREFIX_MATCHES` words that begin with one of `prefixes`
 */
export async function findCloseWords(
  vocabulary: Collection<WordDoc>,
  buildings: readonly string[],
  {
    words,
    languages,
    prefixes,
  }: Record<"words" | "languages" | "prefixes", readonly string[]>,
): Promise<{ sameStem: string[]; samePrefix: string[] }> {
  if (buildings.length === 0) return { sameStem: [], samePrefix: [] };
  // A text query supports only one language.
  const stemPipelines = words.flatMap(($search) =>
    languages.map(($language) => [
      { $match: { $text: { $search, $language }, building: { $in: buildings } } },
      { $limit: MAX_STEMS },
    ]),
  );
  const results = await findTogether(vocabulary, [
    ...prefixes.map((prefix) => buildPrefixPipeline(buildings, prefix)),
    ...stemPipelines,
  ]);
  const samePrefix = await Promise.all(
    prefixes.map(async (prefix, index) => {
      const found = results[index] ?? [];
      const byBuilding = Map.groupBy(found, ({ building }) => building);
      // If the combined query has reached its limit, one building's words may have displaced another's. Each building is
      // then queried separately.
      const isCutOff =
        buildings.length > 1 && found.length === buildings.length * MAX_PREFIX_MATCHES;
      const lists = await Promise.all(
        buildings.map(async (id) =>
          isCutOff
            ? (await findTogether(vocabulary, [buildPrefixPipeline([id], prefix)])).flat()
            : (byBuilding.get(id)?.slice(0, MAX_PREFIX_MATCHES) ?? []),
        ),
      );
      return lists.flat();
    }),
  );
  return {
    sameStem: toWords(results.slice(prefixes.length).flat()),
    samePrefix: toWords(samePrefix.flat()),
  };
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
