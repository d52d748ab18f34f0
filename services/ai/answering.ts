/** Answers a question from what a search finds, and searches again in the provider's words if that is not enough. */
import { once } from "node:events";
import type { Logger } from "#backbone";
import { codeOf } from "#backbone/support";
import type { ResultOf } from "#shared/contract";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { AiAnswerError, AiUnavailableError } from "./errors.ts";
import { localProvider } from "./local/provider.ts";
import { onlyAsks } from "./local/questions.ts";
import type { AiProvider, Known, Question } from "./provider.ts";

type Found = ResultOf<"search.passages">;
export type Source = Found["items"][number];
interface Searched extends Question {
  passages: readonly Source[];
}

export const MAX_PASSAGES = 8;

export interface Asking {
  ai: AiProvider;
  /** Finds only what the caller may see; the provider gets nothing else. */
  search: (question: string) => Promise<Found>;
  /** What to mask in the question and these texts. */
  known: (sources: readonly Source[]) => Known;
  logger: Pick<Logger, "warn">;
  /** Ends the second attempt, so that the caller gets "not found" instead of a timeout. */
  patience: AbortSignal;
}
export interface Outcome {
  answer: { text: string; sources: Source[] } | null;
  by: AiProvider;
}

export async function answerTo(asking: Asking, question: string): Promise<Outcome> {
  const first = await searched(asking, question);
  const { ai, patience } = asking;
  const outcome = await answered(asking, first, [first]);
  if (outcome.answer || outcome.by !== ai || !ai.rephrase || patience.aborted)
    return outcome;
  const second = await Promise.race([
    inOtherWords(asking, first),
    once(patience, "abort").then(() => null),
  ]);
  return second ?? outcome;
}

async function searched({ search }: Asking, question: string): Promise<Searched> {
  const { items, ...words } = await search(question);
  // A text that asks the same question is not a source.
  return { question, ...words, passages: items.filter((passage) => !onlyAsks(passage)) };
}

/** null: the other words find no other text. */
async function inOtherWords(asking: Asking, first: Searched): Promise<Outcome | null> {
  const { ai, known, patience } = asking;
  const queries = await ai
    .rephrase?.(first.question, known([]))
    .catch((error: unknown) => {
      excuse(asking, error);
      return [];
    });
  if (patience.aborted) return null;
  const searches = await Promise.all(
    (queries ?? []).map((query) => searched(asking, query)),
  );
  const passages = bestOf(searches);
  const seen = new Set(first.passages.map(({ id }) => id));
  if (patience.aborted || passages.every(({ id }) => seen.has(id))) return null;
  return answered(asking, { ...first, passages }, searches);
}

/** The first of each search, then the second of each, and so on. */
function bestOf(searches: readonly Searched[]): Source[] {
  const inTurn = searches
    .flatMap(({ passages }) => passages.map((passage, place) => ({ passage, place })))
    .sort((a, b) => a.place - b.place)
    .map(({ passage }) => passage);
  return inTurn
    .filter(({ id }, at) => inTurn.findIndex((other) => other.id === id) === at)
    .slice(0, MAX_PASSAGES);
}

/**
 * If the provider is unavailable or its answer is unusable, the built-in rules answer, because somebody is waiting.
 * @param searches what the rules work on: they need each text with the words that have found it
 */
async function answered(
  asking: Asking,
  question: Searched,
  searches: readonly Searched[],
): Promise<Outcome> {
  try {
    return await answerBy(asking.ai, asking, question);
  } catch (error) {
    excuse(asking, error);
  }
  const all = await Promise.all(
    searches.map((one) => answerBy(localProvider, asking, one)),
  );
  return all.find(({ answer }) => answer) ?? { answer: null, by: localProvider };
}

async function answerBy(
  by: AiProvider,
  { known }: Asking,
  question: Searched,
): Promise<Outcome> {
  const { passages } = question;
  const found = passages.length > 0 ? await by.answer(question, known(passages)) : null;
  const sources = found?.sources.map((index) => passages[index] as Source) ?? [];
  return { answer: found && { text: found.text, sources }, by };
}

/** Logs a failure of the provider. @throws any other error */
function excuse({ ai, logger }: Asking, error: unknown): void {
  // Nothing may be sent while the names to mask can't be loaded.
  const isUnavailable =
    error instanceof AiUnavailableError || (isAppError(error) && error.status === 503);
  if (!(isUnavailable || error instanceof AiAnswerError)) throw error;
  logger.warn(`ai: answering a question without ${ai.provider} (${codeOf(error)})`);
}
