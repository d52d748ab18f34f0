/**
 * Runs a search. Each word of the query is expanded to other forms, synonyms and similar spellings that occur in the
 * indexed texts. The documents with these words are then looked up, together with the caller's permission filters.
 */
import type { Db, Filter } from "mongodb";
import { getMaxTypos, isAlphabetic, listLetterSwaps } from "#shared/text/typos";
import { isCharacterPair, type QueryWord } from "#shared/text/words";
import type { SearchAccess } from "./access.ts";
import { type Candidate, loadCandidates, loadFullDocs } from "./candidates.ts";
import {
  BY_OWNER,
  BY_SHELF,
  BY_WORD,
  documentCollection,
  readIndex,
  vocabularyCollection,
} from "./generation.ts";
import type { SearchDoc } from "./model.ts";
import {
  addTypoTerms,
  comparePositions,
  dropPrefixTerms,
  type ExpandedWord,
  expandToCloseMatches,
  hasMeaningfulMatch,
  type Ranked,
  rank,
  toSortPosition,
} from "./ranking.ts";
import { expandSynonyms } from "./related.ts";
import type { Languages } from "./repository.ts";
import { parseSignificantWords } from "./thesaurus/meaning.ts";
import { findCloseWords, findSimilar } from "./vocabulary.ts";

/**
 * The maximum number of documents that one lookup loads for ranking, which is more than anybody pages through. If more
 * documents match, only the newest are ranked.
 */
const MAX_CANDIDATES = 500;
/**
 * If the query's own words and their forms find this many documents, the search stops there. With fewer hits, it also
 * tries synonyms and corrects typing errors.
 */
const ENOUGH_HITS = 20;
/** When a search accepts documents with any of several words, this is the limit for each lookup of one word. */
const MAX_CANDIDATES_PER_WORD = 100;

export interface Search {
  db: Db;
  allowed: SearchAccess;
  languages: Languages;
  /** An additional filter for the documents, such as a status. */
  where?: Filter<SearchDoc>;
}

/**
 * Returns the documents that contain all words of the query, best first. If there are none, returns the documents that
 * contain some of the words.
 */
export async function find(search: Search, query: string): Promise<Ranked<Candidate>[]> {
  const generation = (await readIndex(search.db)).live;
  const narrowQuery = await expandWords(search, generation, parseSignificantWords(query));
  const candidates = new Map<string, Candidate>();
  const add = (docs: readonly Candidate[]): void => {
    for (const doc of docs) candidates.set(doc._id, doc);
  };
  add(await findWithAllWords(search, generation, narrowQuery));
  if (candidates.size >= ENOUGH_HITS)
    return rankCandidates([...candidates.values()], narrowQuery);
  const broadQuery = await expandSynonyms(
    buildScope(search, generation),
    query,
    await expandTypos(search, generation, narrowQuery),
  );
  const broadCandidates = await findWithAllWords(search, generation, broadQuery);
  // If the lookup with synonyms and typing errors has reached its limit, it may have missed older hits of the first
  // lookup. Those hits are reloaded with all their words, so that the synonyms count in their ranking too.
  if (broadCandidates.length >= MAX_CANDIDATES)
    add(await loadFullDocs(search, [...candidates.values()]));
  add(broadCandidates);
  if (candidates.size > 0) return rankCandidates([...candidates.values()], broadQuery);
  // No document has all the words, so any word is enough now. A general word, such as "open" or "new", is looked up
  // without its synonyms, which would match too many documents.
  const narrowGeneralWord = (queryWord: ExpandedWord): ExpandedWord =>
    queryWord.kind === "general"
      ? (narrowQuery.find(({ word }) => word === queryWord.word) ?? queryWord)
      : queryWord;
  return rankCandidates(
    await findWithAnyWord(
      search,
      generation,
      broadQuery.map(narrowGeneralWord),
      broadQuery,
    ),
    broadQuery,
  ).filter(({ matches }) => hasMeaningfulMatch(broadQuery, matches));
}

/**
 * Returns the documents that contain some words of a question, best first, and the question's expanded words. It does
 * not require all words, because a text rarely contains every word of a question.
 */
export async function findForQuestion(
  search: Search,
  question: string,
): Promise<{ questionWords: ExpandedWord[]; hits: Ranked<Candidate>[] }> {
  const generation = (await readIndex(search.db)).live;
  const narrowQuery = await expandWords(
    search,
    generation,
    parseSignificantWords(question),
  );
  const synonymQuery = await expandSynonyms(
    buildScope(search, generation),
    question,
    narrowQuery,
    dropPrefixTerms,
  );
  // Only words that the thesaurus does not know (those without a `kind`) are treated as possible typing errors.
  const expandedQuery = await expandTypos(
    search,
    generation,
    synonymQuery,
    ({ kind }) => !kind,
  );
  return {
    questionWords: expandedQuery,
    hits: rankCandidates(
      await findWithAnyWord(search, generation, expandedQuery),
      expandedQuery,
    ),
  };
}

const buildScope = ({ db, allowed: access }: Search, generation: number) => ({
  db,
  generation,
  buildings: access.vocabularies,
});

/**
 * Ranks the candidates, best first. An item with several search documents, such as a listing that is offered in several
 * buildings, is returned only once.
 */
function rankCandidates(
  candidates: readonly Candidate[],
  query: readonly ExpandedWord[],
): Ranked<Candidate>[] {
  const hits = candidates
    .map((doc) => rank(doc, query))
    .sort((a, b) => comparePositions(toSortPosition(a), toSortPosition(b)));
  const bestHits = new Map<string, Ranked<Candidate>>();
  for (const hit of hits) {
    const key = `${hit.doc.type}/${hit.doc.refId}`;
    bestHits.getOrInsert(key, hit);
  }
  return [...bestHits.values()];
}

/**
 * Expands each word of the query to the indexed words that are other forms of it or begin with it. For example, "heat"
 * also matches "heating" and "heatwave".
 */
function expandWords(
  { db, allowed: access, languages }: Search,
  generation: number,
  words: readonly QueryWord[],
): Promise<ExpandedWord[]> {
  const vocabulary = vocabularyCollection(db, generation);
  return Promise.all(
    words.map(async (queryWord) => {
      const spellings = [queryWord.word, ...queryWord.variants];
      const prefixes = spellings.filter((word) =>
        word === queryWord.word
          ? isUsableAsPrefix(word)
          : isAlphabetic(word) && word.length > 3,
      );
      const { sameStem, samePrefix } = await findCloseWords(
        vocabulary,
        access.vocabularies,
        { words: spellings.filter(isAlphabetic), languages, prefixes },
      );
      return expandToCloseMatches(queryWord, sameStem, samePrefix);
    }),
  );
}

/**
 * Returns whether the search should also find words that begin with this word. A single letter is not used, because it
 * would match too many words. Scripts without spaces, such as Chinese, are indexed as pairs of characters, so there
 * only a single character is used as a prefix.
 */
const isUsableAsPrefix = (word: string): boolean =>
  isCharacterPair(word) ? [...word].length === 1 : word.length > 1;

/**
 * Expands each word of the query to the indexed words that the user may have mistyped, and to compound words that
 * contain it. For example, "lfit" also matches "lift".
 */
function expandTypos(
  { db, allowed: access }: Search,
  generation: number,
  query: readonly ExpandedWord[],
  mayBeMistyped: (queryWord: ExpandedWord) => boolean = () => true,
): Promise<ExpandedWord[]> {
  const vocabulary = vocabularyCollection(db, generation);
  return Promise.all(
    query.map(async (queryWord) => {
      if (getMaxTypos(queryWord.word) === 0 || !mayBeMistyped(queryWord))
        return queryWord;
      const candidates = await findSimilar(
        vocabulary,
        access.vocabularies,
        queryWord.word,
      );
      return addTypoTerms(queryWord, [...candidates, ...listLetterSwaps(queryWord.word)]);
    }),
  );
}

/**
 * The maximum number of index ranges in one query. MongoDB merges up to 200 ranges in sort order
 * (`internalQueryMaxScansToExplode`). With more, it reads all matching documents and sorts them.
 */
const MAX_RANGES = 200;

/** Returns the terms to which a query word was expanded, highest weight first, and at most `MAX_RANGES` of them. */
const listBestTerms = ({ terms }: ExpandedWord): string[] =>
  [...terms]
    .sort(([, a], [, b]) => b - a)
    .slice(0, MAX_RANGES)
    .map(([term]) => term);

/**
 * Returns the values in a permission filter's condition `shelf: { $in: […] }`, or undefined if it has no such
 * condition. A shelf is a group of readers, such as one building's staff.
 */
const getShelves = ({ shelf }: Filter<SearchDoc>) =>
  (shelf as { $in?: string[] } | undefined)?.$in;

/**
 * Splits the permission filters so that no query scans more than `MAX_RANGES` index ranges. A query scans one range for
 * each combination of a search term and a shelf (a group of readers, such as one building's staff).
 */
const splitFilters = (
  { filters }: SearchAccess,
  termCount: number,
): Filter<SearchDoc>[] =>
  filters.flatMap((filter): Filter<SearchDoc>[] => {
    const shelves = getShelves(filter);
    if (!shelves) return [filter];
    const size = Math.max(1, Math.floor(MAX_RANGES / termCount));
    return Array.from({ length: Math.ceil(shelves.length / size) }, (_, index) => ({
      ...filter,
      shelf: { $in: shelves.slice(index * size, (index + 1) * size) },
    }));
  });

/**
 * Finds the documents that contain all words of the query. The rarest word is looked up in the index, and the documents
 * that it finds are filtered by the other words.
 */
async function findWithAllWords(
  search: Search,
  generation: number,
  query: readonly ExpandedWord[],
): Promise<Candidate[]> {
  const [rarestWord, ...otherWords] = await sortByRarity(search, generation, query);
  if (!rarestWord) return [];
  // The other words are required through a double negation (`$nor` of `$nin`), which can't use an index. This makes
  // MongoDB scan the index for the rarest word only.
  const missingWordFilters = otherWords.map((queryWord) => ({
    words: { $nin: listBestTerms(queryWord) },
  }));
  return findByWord(
    search,
    generation,
    rarestWord,
    missingWordFilters.length > 0 ? { $nor: missingWordFilters } : {},
    MAX_CANDIDATES,
    query,
  );
}

async function findWithAnyWord(
  search: Search,
  generation: number,
  query: readonly ExpandedWord[],
  rankingQuery = query,
): Promise<Candidate[]> {
  const limit = query.length === 1 ? MAX_CANDIDATES : MAX_CANDIDATES_PER_WORD;
  const results = await Promise.all(
    query.map((queryWord) =>
      findByWord(search, generation, queryWord, {}, limit, rankingQuery),
    ),
  );
  return [...new Map(results.flat().map((doc) => [doc._id, doc])).values()];
}

async function findByWord(
  { db, allowed: access, where = {} }: Search,
  generation: number,
  word: ExpandedWord,
  extraFilter: Filter<SearchDoc>,
  limit: number,
  rankingQuery: readonly ExpandedWord[],
): Promise<Candidate[]> {
  const terms = listBestTerms(word);
  const results = await Promise.all(
    splitFilters(access, terms.length).map((filter) =>
      loadCandidates(db, generation, rankingQuery, {
        filter: { $and: [filter, { words: { $in: terms } }, where, extraFilter] },
        hint: chooseIndex(filter),
        limit,
      }),
    ),
  );
  // Duplicates are removed because the permission filters overlap. For example, a user's own post matches both the
  // filter for their building and the filter for their own texts.
  return [...new Map(results.flat().map((doc) => [doc._id, doc])).values()];
}

const chooseIndex = (filter: Filter<SearchDoc>) =>
  filter.ownerId !== undefined
    ? BY_OWNER
    : hasShelfCondition(filter)
      ? BY_SHELF
      : BY_WORD;
const hasShelfCondition = (filter: Filter<SearchDoc>): boolean =>
  typeof filter.shelf === "string" || getShelves(filter) !== undefined;

/**
 * To estimate how rare a word is, the search skips this many of the newest documents with the word, and reads the
 * timestamp of the next document. The older that timestamp is, the rarer the word.
 */
const SAMPLE_POSITION = 200;

/**
 * Sorts the query's words so that the rarest comes first. It samples the index instead of counting documents, so a
 * common word takes no longer than a rare one.
 */
async function sortByRarity(
  { db, allowed: access }: Search,
  generation: number,
  query: readonly ExpandedWord[],
): Promise<ExpandedWord[]> {
  if (query.length < 2) return [...query];
  const documents = documentCollection(db, generation);
  const loadSample = (terms: readonly string[], filter: Filter<SearchDoc>) =>
    documents
      .find(
        { $and: [filter, { words: { $in: terms } }] },
        { projection: { _id: 0, at: 1 }, hint: chooseIndex(filter) },
      )
      .sort({ at: -1 })
      .skip(SAMPLE_POSITION)
      .limit(1)
      .next();
  const samples = await Promise.all(
    query.map(async (queryWord) => {
      const terms = listBestTerms(queryWord);
      const filters = splitFilters(access, terms.length);
      const sampleDocs = await Promise.all(
        filters.map((filter) => loadSample(terms, filter)),
      );
      return {
        queryWord,
        sampleTime: Math.max(...sampleDocs.map((doc) => doc?.at.getTime() ?? 0)),
      };
    }),
  );
  return samples
    .sort((a, b) => a.sampleTime - b.sampleTime)
    .map(({ queryWord }) => queryWord);
}
