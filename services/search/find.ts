/**
 * Executes searches: expands the query's words with the vocabulary and the thesaurus, then looks them up together with the permission
 * filter.
 */
import type { Db, Filter } from "mongodb";
import { editsIn, isSpelt, swappedIn } from "#shared/text/typos";
import { isPair, type QueryWord } from "#shared/text/words";
import type { Allowed } from "./access.ts";
import { type Candidate, candidatesOf, wholeOf } from "./candidates.ts";
import {
  BY_OWNER,
  BY_SHELF,
  BY_WORD,
  documentsOf,
  readIndex,
  vocabularyOf,
} from "./generation.ts";
import type { SearchDoc } from "./model.ts";
import {
  before,
  hasOne,
  placeOf,
  type Ranked,
  rank,
  strongTerms,
  type Widened,
  weakTerms,
  wholeTerms,
} from "./ranking.ts";
import { withRelated } from "./related.ts";
import type { Languages } from "./repository.ts";
import { tellingWords } from "./thesaurus/meaning.ts";
import { alike, beginningsOf, sameStem } from "./vocabulary.ts";

/** More than anybody pages through. For more frequent words, only the newest documents are ranked. */
const MAX_CANDIDATES = 500;
/** With fewer exact hits, synonyms and typing errors are considered. */
const ENOUGH = 20;
/** Number of documents per word of a question. */
const PER_WORD = 100;

export interface Search {
  db: Db;
  allowed: Allowed;
  languages: Languages;
  /** Additional conditions. */
  where?: Filter<SearchDoc>;
}

/** Documents with all words, or if there are none, with some of them. Best first. */
export async function find(search: Search, query: string): Promise<Ranked<Candidate>[]> {
  const generation = (await readIndex(search.db)).live;
  const strong = await widened(search, generation, tellingWords(query));
  const found = new Map<string, Candidate>();
  const add = (docs: readonly Candidate[]): void => {
    for (const doc of docs) found.set(doc._id, doc);
  };
  add(await withAll(search, generation, strong));
  if (found.size >= ENOUGH) return ranked([...found.values()], strong);
  const wide = await withRelated(
    scopeOf(search, generation),
    query,
    await misspelt(search, generation, strong),
  );
  const widely = await withAll(search, generation, wide);
  // Exact hits that are older than all the others have not been compared with the new terms yet.
  if (widely.length >= MAX_CANDIDATES) add(await wholeOf(search, [...found.values()]));
  add(widely);
  if (found.size > 0) return ranked([...found.values()], wide);
  // The synonyms of "open" or "new" would find half of the house, so such a word is looked up as it was written.
  const written = (one: Widened): Widened =>
    one.kind === "general" ? (strong.find(({ word }) => word === one.word) ?? one) : one;
  return ranked(await withAny(search, generation, wide.map(written), wide), wide).filter(
    ({ matches }) => hasOne(wide, matches),
  );
}

/** Documents with some of the words, for questions, which no text matches completely. Best first. */
export async function findAbout(
  search: Search,
  question: string,
): Promise<{ asked: Widened[]; found: Ranked<Candidate>[] }> {
  const generation = (await readIndex(search.db)).live;
  const strong = await widened(search, generation, tellingWords(question));
  const related = await withRelated(
    scopeOf(search, generation),
    question,
    strong,
    wholeTerms,
  );
  // A word that the thesaurus knows is no typing error.
  const asked = await misspelt(search, generation, related, ({ kind }) => !kind);
  return { asked, found: ranked(await withAny(search, generation, asked), asked) };
}

const scopeOf = ({ db, allowed }: Search, generation: number) => ({
  db,
  generation,
  buildings: allowed.vocabularies,
});

/** Objects available in several of the caller's buildings are returned once. */
function ranked(
  found: readonly Candidate[],
  query: readonly Widened[],
): Ranked<Candidate>[] {
  const hits = found
    .map((doc) => rank(doc, query))
    .sort((a, b) => before(placeOf(a), placeOf(b)));
  const firsts = new Map<string, Ranked<Candidate>>();
  for (const hit of hits) {
    const key = `${hit.doc.type}/${hit.doc.refId}`;
    if (!firsts.has(key)) firsts.set(key, hit);
  }
  return [...firsts.values()];
}

/** Adds other word forms and words with this prefix. */
function widened(
  { db, allowed, languages }: Search,
  generation: number,
  words: readonly QueryWord[],
): Promise<Widened[]> {
  const vocabulary = vocabularyOf(db, generation);
  const { vocabularies } = allowed;
  return Promise.all(
    words.map(async (asked) => {
      const all = [asked.word, ...asked.also];
      const begun = all.filter((word) =>
        word === asked.word ? canBegin(word) : isSpelt(word) && word.length > 3,
      );
      const [beginnings, stems] = await Promise.all([
        Promise.all(begun.map((word) => beginningsOf(vocabulary, vocabularies, word))),
        Promise.all(
          all
            .filter(isSpelt)
            .map((word) => sameStem(vocabulary, vocabularies, word, languages)),
        ),
      ]);
      return strongTerms(asked, stems.flat(), beginnings.flat());
    }),
  );
}

/** A single letter is the prefix of too many words, except in scripts without spaces. */
const canBegin = (word: string): boolean =>
  isPair(word) ? [...word].length === 1 : word.length > 1;

/** Adds words that may have been meant, and compounds that contain the word. */
function misspelt(
  { db, allowed }: Search,
  generation: number,
  query: readonly Widened[],
  mayBe: (one: Widened) => boolean = () => true,
): Promise<Widened[]> {
  const vocabulary = vocabularyOf(db, generation);
  return Promise.all(
    query.map(async (one) => {
      if (editsIn(one.word) === 0 || !mayBe(one)) return one;
      const candidates = await alike(vocabulary, allowed.vocabularies, one.word);
      return weakTerms(one, [...candidates, ...swappedIn(one.word)]);
    }),
  );
}

/**
 * MongoDB merges up to this many index ranges in sort order. With more, it reads and sorts everything
 * (`internalQueryMaxScansToExplode`).
 */
const MAX_RANGES = 200;

/** The best terms. */
const anyOf = ({ terms }: Widened): string[] =>
  [...terms]
    .sort(([, a], [, b]) => b - a)
    .slice(0, MAX_RANGES)
    .map(([term]) => term);

/** The shelves of a filter. */
const shelvesOf = ({ shelf }: Filter<SearchDoc>) =>
  (shelf as { $in?: string[] } | undefined)?.$in;

/** Splits the filters so that none has too many shelves to read in order with this number of terms. */
const portionsOf = ({ filters }: Allowed, terms: number): Filter<SearchDoc>[] =>
  filters.flatMap((filter): Filter<SearchDoc>[] => {
    const shelves = shelvesOf(filter);
    if (!shelves) return [filter];
    const size = Math.max(1, Math.floor(MAX_RANGES / terms));
    return Array.from({ length: Math.ceil(shelves.length / size) }, (_, index) => ({
      ...filter,
      shelf: { $in: shelves.slice(index * size, (index + 1) * size) },
    }));
  });

/** Looks up the rarest word and checks the others. */
async function withAll(
  search: Search,
  generation: number,
  query: readonly Widened[],
): Promise<Candidate[]> {
  const [first, ...others] = await rarestFirst(search, generation, query);
  if (!first) return [];
  // The double negation makes MongoDB use the index for the rarest word only.
  const without = others.map((one) => ({ words: { $nin: anyOf(one) } }));
  return lookUp(
    search,
    generation,
    first,
    without.length > 0 ? { $nor: without } : {},
    MAX_CANDIDATES,
    query,
  );
}

async function withAny(
  search: Search,
  generation: number,
  query: readonly Widened[],
  rankedBy = query,
): Promise<Candidate[]> {
  const limit = query.length === 1 ? MAX_CANDIDATES : PER_WORD;
  const found = await Promise.all(
    query.map((one) => lookUp(search, generation, one, {}, limit, rankedBy)),
  );
  return [...new Map(found.flat().map((doc) => [doc._id, doc])).values()];
}

async function lookUp(
  { db, allowed, where = {} }: Search,
  generation: number,
  word: Widened,
  also: Filter<SearchDoc>,
  limit: number,
  rankedBy: readonly Widened[],
): Promise<Candidate[]> {
  const terms = anyOf(word);
  const found = await Promise.all(
    portionsOf(allowed, terms.length).map((filter) =>
      candidatesOf(db, generation, rankedBy, {
        filter: { $and: [filter, { words: { $in: terms } }, where, also] },
        hint: hintOf(filter),
        limit,
      }),
    ),
  );
  // The filters overlap: a document on one of the caller's shelves may also be their own.
  return [...new Map(found.flat().map((doc) => [doc._id, doc])).values()];
}

const hintOf = (filter: Filter<SearchDoc>) =>
  filter.ownerId !== undefined ? BY_OWNER : isOnShelves(filter) ? BY_SHELF : BY_WORD;
const isOnShelves = (filter: Filter<SearchDoc>): boolean =>
  typeof filter.shelf === "string" || shelvesOf(filter) !== undefined;

/** Rareness is estimated by the age of the document at this position: the rarer the word, the older the document. */
const SAMPLE = 200;

/** Needs one index lookup per word, equally fast for common and rare words. */
async function rarestFirst(
  { db, allowed }: Search,
  generation: number,
  query: readonly Widened[],
): Promise<Widened[]> {
  if (query.length < 2) return [...query];
  const documents = documentsOf(db, generation);
  const sampled = (terms: readonly string[], filter: Filter<SearchDoc>) =>
    documents
      .find(
        { $and: [filter, { words: { $in: terms } }] },
        { projection: { _id: 0, at: 1 }, hint: hintOf(filter) },
      )
      .sort({ at: -1 })
      .skip(SAMPLE)
      .limit(1)
      .next();
  const samples = await Promise.all(
    query.map(async (one) => {
      const terms = anyOf(one);
      const portions = portionsOf(allowed, terms.length);
      const found = await Promise.all(portions.map((filter) => sampled(terms, filter)));
      return { one, newest: Math.max(...found.map((doc) => doc?.at.getTime() ?? 0)) };
    }),
  );
  return samples.sort((a, b) => a.newest - b.newest).map(({ one }) => one);
}
