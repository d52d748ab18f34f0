/**
 * Reads hits in two steps: of hundreds, only what ranks and counts them; of the few that are shown, everything. Decoding
 * all words of all hits would take most of a search's time.
 */
import type { Db, Document, Filter } from "mongodb";
import type { Allowed } from "./access.ts";
import { documentsOf } from "./generation.ts";
import type { SearchDoc } from "./model.ts";
import type { Rankable, Ranked, Widened } from "./ranking.ts";

/** Its `words` and `titleWords` need only be those that the query asks for. */
export interface Candidate
  extends Rankable,
    Pick<SearchDoc, "type" | "refId" | "buildingId" | "status"> {
  generation: number;
}
export type Found = Omit<SearchDoc, "readers"> & Candidate;

/** Hits that differ only in their id and time. */
interface Alike {
  _id: Pick<Candidate, "type" | "buildingId" | "status" | "words" | "titleWords">;
  ids: string[];
  refIds: string[];
  times: Date[];
}

interface Newest {
  filter: Filter<SearchDoc>;
  hint: Document;
  limit: number;
}

/** Up to this number of terms, looking for each of them is cheaper than making a set of a document's words. */
const FEW = 12;

export async function candidatesOf(
  db: Db,
  generation: number,
  query: readonly Widened[],
  { filter, hint, limit }: Newest,
): Promise<Candidate[]> {
  const terms = [...new Set(query.flatMap((one) => [...one.terms.keys()]))];
  const askedIn = (field: string): Document =>
    terms.length <= FEW
      ? { $filter: { input: { $literal: terms }, cond: { $in: ["$$this", field] } } }
      : { $setIntersection: [{ $literal: terms }, field] };
  const $group = {
    _id: {
      type: "$type",
      buildingId: "$buildingId",
      status: "$status",
      words: askedIn("$words"),
      titleWords: askedIn("$titleWords"),
    },
    ids: { $push: "$_id" },
    refIds: { $push: "$refId" },
    times: { $push: "$at" },
  };
  const groups = await documentsOf(db, generation)
    .aggregate<Alike>(
      [{ $match: filter }, { $sort: { at: -1 } }, { $limit: limit }, { $group }],
      { hint, batchSize: limit + 1 },
    )
    .toArray();
  return groups.flatMap(({ _id: alike, ids, refIds, times }) =>
    ids.map((_id, n) => ({
      _id,
      refId: refIds[n] as string,
      at: times[n] as Date,
      generation,
      ...alike,
    })),
  );
}

interface Reader {
  db: Db;
  allowed: Allowed;
}

/** Leaves out what the caller may no longer find. @param candidates of one search */
export async function wholeOf(
  { db, allowed }: Reader,
  candidates: readonly Candidate[],
): Promise<Found[]> {
  const generation = candidates[0]?.generation;
  if (generation === undefined) return [];
  const docs = await documentsOf(db, generation)
    .find<Omit<SearchDoc, "readers">>(
      { _id: { $in: candidates.map(({ _id }) => _id) }, $or: [...allowed.filters] },
      { projection: { readers: 0 }, hint: { _id: 1 } },
    )
    .toArray();
  return docs.map((doc) => ({ ...doc, generation }));
}

/** The same for hits, whose matches then have the order of the text. */
export async function withTexts(
  reader: Reader,
  hits: readonly Ranked<Candidate>[],
): Promise<Ranked<Found>[]> {
  const found = await wholeOf(
    reader,
    hits.map(({ doc }) => doc),
  );
  return hits.flatMap(({ doc: { _id }, score, matches }) => {
    const doc = found.find((one) => one._id === _id);
    if (!doc) return [];
    const ordered = matches.map(({ asked, words }) => ({
      asked,
      words: doc.words.filter((word) => words.includes(word)),
    }));
    return { doc, score, matches: ordered };
  });
}
