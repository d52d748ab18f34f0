/**
 * Loads search hits in two steps. For the hundreds of candidates, it loads only the fields that ranking and counting
 * need. Complete documents are loaded only for the hits that are shown. Decoding all words of all candidates would take
 * most of a search's time.
 */
import type { Db, Document, Filter } from "mongodb";
import type { SearchAccess } from "./access.ts";
import { documentCollection } from "./generation.ts";
import type { SearchDoc } from "./model.ts";
import type { ExpandedWord, Rankable, Ranked } from "./ranking.ts";

/**
 * A document that matches a search, with only the fields that ranking and counting need. Its `words` and `titleWords`
 * may be limited to those that match the query.
 */
export interface Candidate
  extends Rankable,
    Pick<SearchDoc, "type" | "refId" | "buildingId" | "status"> {
  generation: number;
}
export type FullCandidate = Omit<SearchDoc, "readers"> & Candidate;

/**
 * A group of candidates that differ only in their ids and times. MongoDB returns the shared fields once for the group,
 * so there is less to decode.
 */
interface CandidateGroup {
  _id: Pick<Candidate, "type" | "buildingId" | "status" | "words" | "titleWords">;
  ids: string[];
  refIds: string[];
  times: Date[];
}

interface CandidateQuery {
  filter: Filter<SearchDoc>;
  hint: Document;
  limit: number;
}

/**
 * With up to this many search terms, MongoDB finds the matching words faster with `$filter`. With more terms,
 * `$setIntersection` is faster.
 */
const MAX_TERMS_FOR_FILTER = 12;

export async function loadCandidates(
  db: Db,
  generation: number,
  query: readonly ExpandedWord[],
  { filter, hint, limit }: CandidateQuery,
): Promise<Candidate[]> {
  const terms = [...new Set(query.flatMap((queryWord) => [...queryWord.terms.keys()]))];
  const pickTerms = (field: string): Document =>
    terms.length <= MAX_TERMS_FOR_FILTER
      ? { $filter: { input: { $literal: terms }, cond: { $in: ["$$this", field] } } }
      : { $setIntersection: [{ $literal: terms }, field] };
  const $group = {
    _id: {
      type: "$type",
      buildingId: "$buildingId",
      status: "$status",
      words: pickTerms("$words"),
      titleWords: pickTerms("$titleWords"),
    },
    ids: { $push: "$_id" },
    refIds: { $push: "$refId" },
    times: { $push: "$at" },
  };
  const groups = await documentCollection(db, generation)
    .aggregate<CandidateGroup>(
      [{ $match: filter }, { $sort: { at: -1 } }, { $limit: limit }, { $group }],
      { hint, batchSize: limit + 1 },
    )
    .toArray();
  return groups.flatMap(({ _id: sharedFields, ids, refIds, times }) =>
    ids.map((_id, index) => ({
      _id,
      refId: refIds[index] as string,
      at: times[index] as Date,
      generation,
      ...sharedFields,
    })),
  );
}

interface ReadContext {
  db: Db;
  allowed: SearchAccess;
}

/**
 * Loads the complete documents of the candidates. The permissions are checked again, so a document that has been hidden
 * in the meantime is left out.
 * @param candidates the results of one search, which all come from the same generation (version) of the index
 */
export async function loadFullDocs(
  { db, allowed: access }: ReadContext,
  candidates: readonly Candidate[],
): Promise<FullCandidate[]> {
  const generation = candidates[0]?.generation;
  if (generation === undefined) return [];
  const docs = await documentCollection(db, generation)
    .find<Omit<SearchDoc, "readers">>(
      { _id: { $in: candidates.map(({ _id }) => _id) }, $or: [...access.filters] },
      { projection: { readers: 0 }, hint: { _id: 1 } },
    )
    .toArray();
  return docs.map((doc) => ({ ...doc, generation }));
}

/**
 * Returns the hits with their complete documents in place of the partial ones. Each hit's matching words are sorted
 * into the order in which they occur in the document. Hits that the caller is not allowed to see by now are dropped.
 */
export async function loadHitTexts(
  context: ReadContext,
  hits: readonly Ranked<Candidate>[],
): Promise<Ranked<FullCandidate>[]> {
  const fullDocs = await loadFullDocs(
    context,
    hits.map(({ doc }) => doc),
  );
  return hits.flatMap(({ doc: { _id }, score, matches }) => {
    const doc = fullDocs.find((fullDoc) => fullDoc._id === _id);
    if (!doc) return [];
    const orderedMatches = matches.map(({ asked: queryWord, words }) => ({
      asked: queryWord,
      words: doc.words.filter((word) => words.includes(word)),
    }));
    return { doc, score, matches: orderedMatches };
  });
}
