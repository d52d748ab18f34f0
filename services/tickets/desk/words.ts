/** Searches tickets by words efficiently: by the rarest word, or in sort order if all words are common. */
import type { Db, Filter } from "mongodb";
import { parseQueryWords } from "#shared/text/words";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";
import { WORDS_INDEX } from "./indexes.ts";
import type { Scope } from "./scope.ts";

/** Each must match the beginning of a word in the ticket. */
type Beginnings = readonly RegExp[];

const beginning = (word: string): RegExp =>
  new RegExp(`^${word.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")}`);
export const saying = (text: string): Beginnings[] =>
  parseQueryWords(text).map(({ word, also }) => [word, ...also].map(beginning));

const has = (beginnings: Beginnings): Filter<TicketDoc> => ({
  "desk.words": { $in: [...beginnings] },
});
/** The double negation prevents MongoDB from using an index for this condition. */
const isSaid = (beginnings: Beginnings): Filter<TicketDoc> => ({
  $nor: [{ "desk.words": { $nin: [...beginnings] } }],
});

/**
 * Up to this number of tickets can be sorted quickly. For more common words, a few tickets are enough to fill a page.
 */
const COMMON = 500;

export interface Way {
  filter: Filter<TicketDoc>[];
  /** Use the word index and sort the result. */
  byWords: boolean;
}

export async function wayTo(
  db: Db,
  scope: Scope,
  words: readonly Beginnings[],
): Promise<Way> {
  const isDesk = scope.by === "building" || scope.by === "all";
  if (!isDesk || words.length === 0) return { filter: words.map(isSaid), byWords: false };
  const options = { hint: WORDS_INDEX, limit: COMMON };
  const counts = await Promise.all(
    words.map((word) =>
      tickets(db).countDocuments({ $and: [has(word), scope.filter] }, options),
    ),
  );
  const fewest = Math.min(...counts);
  const rarest = fewest < COMMON ? counts.indexOf(fewest) : -1;
  return {
    filter: words.map((word, index) => (index === rarest ? has(word) : isSaid(word))),
    byWords: rarest >= 0,
  };
}
