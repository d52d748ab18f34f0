/** Ranks what the search has found by its meaning. A similar passage need not be an answer, so it is only suggested. */
import { once } from "node:events";
import { wordsOf } from "#shared/text/words";
import { statementsOf } from "../local/questions.ts";
import type { Passage } from "../provider.ts";
import { groupSentences } from "./chunks.ts";
import { type Embed, type Embedding, similarity } from "./embedding.ts";

/** Chosen on the known questions of the tests. */
const MIN_SIMILARITY = 0.3;
/** The order of the search counts too, because the model favours texts in the language of the question. */
const PER_PLACE = 0.05;
const CHUNKS_PER_PASSAGE = 3;

export interface Suggestion<P extends Passage> {
  text: string;
  source: P;
}

/** Those with most words of the question. */
function chooseChunks({ text, matches }: Passage): string[] {
  return groupSentences(statementsOf(text))
    .map((chunk) => {
      const own = new Set(wordsOf(chunk));
      const found = matches.filter(({ words }) => words.some((word) => own.has(word)));
      return { chunk, hits: found.length };
    })
    .sort((a, b) => b.hits - a.hits)
    .slice(0, CHUNKS_PER_PASSAGE)
    .map(({ chunk }) => chunk);
}

/** At the deadline, it returns the best so far. */
export async function suggest<P extends Passage>(
  embed: Embed,
  question: string,
  passages: readonly P[],
  deadline: AbortSignal,
): Promise<Suggestion<P> | null> {
  const late = once(deadline, "abort").then(() => null);
  const embedInTime = async (text: string): Promise<Embedding | null> =>
    deadline.aborted ? null : Promise.race([embed(text), late]);
  const asked = passages.length > 0 ? await embedInTime(question) : null;
  if (!asked) return null;
  let best: Suggestion<P> | null = null;
  let least = MIN_SIMILARITY;
  for (const [place, source] of passages.entries())
    for (const text of chooseChunks(source)) {
      const found = await embedInTime(`${source.title}. ${text}`);
      if (!found) return best;
      const score = similarity(asked, found) - place * PER_PLACE;
      if (score > least) [best, least] = [{ text, source }, score];
    }
  return best;
}
