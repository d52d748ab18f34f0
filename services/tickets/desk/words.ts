/**
 * Plans the search for words in tickets. If one of the words is rare, the word index finds its tickets. If all words
 * are common, the tickets are scanned in sort order until the page is full.
 */
import type { Db, Filter } from "mongodb";
import { escapeRegExp } from "#backbone/basics";
import { parseQueryWords } from "#shared/text/words";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";
import { WORDS_INDEX } from "./indexes.ts";
import { isStaffScope, type Scope } from "./scope.ts";

/** The patterns for one search word and its variants. A ticket matches if one of its words begins with any of them. */
type PrefixPatterns = readonly RegExp[];

const toPrefixPattern = (word: string): RegExp => new RegExp(`^${escapeRegExp(word)}`);
export const parseSearchWords = (text: string): PrefixPatterns[] =>
  parseQueryWords(text).map(({ word, variants }) =>
    [word, ...variants].map(toPrefixPattern),
  );

const matchWithIndex = (patterns: PrefixPatterns): Filter<TicketDoc> => ({
  "desk.words": { $in: [...patterns] },
});
/**
 * Matches the tickets that contain the word. The double negation prevents MongoDB from using the word index for this
 * condition.
 */
const matchWithoutIndex = (patterns: PrefixPatterns): Filter<TicketDoc> => ({
  $nor: [{ "desk.words": { $nin: [...patterns] } }],
});

/**
 * A search word counts as common if at least this many tickets contain it. A rarer word is looked up in the word index,
 * and its few tickets are sorted in memory. For a common word, it is faster to scan the tickets in sort order until the
 * page is full.
 */
const COMMON_WORD_THRESHOLD = 500;

export interface WordSearchPlan {
  filter: Filter<TicketDoc>[];
  /** True if the query should use the word index, and sort the result in memory. */
  usesWordIndex: boolean;
}

export async function planWordSearch(
  db: Db,
  scope: Scope,
  words: readonly PrefixPatterns[],
): Promise<WordSearchPlan> {
  if (!isStaffScope(scope) || words.length === 0)
    return { filter: words.map(matchWithoutIndex), usesWordIndex: false };
  const options = { hint: WORDS_INDEX, limit: COMMON_WORD_THRESHOLD };
  const counts = await Promise.all(
    words.map((word) =>
      tickets(db).countDocuments({ $and: [matchWithIndex(word), scope.filter] }, options),
    ),
  );
  const minCount = Math.min(...counts);
  const rarestIndex = minCount < COMMON_WORD_THRESHOLD ? counts.indexOf(minCount) : -1;
  return {
    filter: words.map((word, index) =>
      index === rarestIndex ? matchWithIndex(word) : matchWithoutIndex(word),
    ),
    usesWordIndex: rarestIndex >= 0,
  };
}
