/**
 * Answers a user's question from the texts that a search finds. If these texts contain no answer, the AI provider
 * rephrases the question, and the search is repeated.
 */
import { once } from "node:events";
import type { Logger } from "#backbone";
import { getErrorCode } from "#backbone/support";
import type { ResultOf } from "#shared/contract";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { AiAnswerError, AiUnavailableError } from "./errors.ts";
import { localProvider } from "./local/provider.ts";
import { hasOnlyQuestions } from "./local/questions.ts";
import type { AiProvider, MaskingSource, Question } from "./provider.ts";

type PassageSearchResult = ResultOf<"search.passages">;
export type Source = PassageSearchResult["items"][number];
interface SearchedQuestion extends Question {
  passages: readonly Source[];
}

export const MAX_PASSAGES = 8;

export interface AnswerContext {
  ai: AiProvider;
  /**
   * Searches for texts that may answer the question. It returns only texts that the caller may read, and the AI
   * provider is sent no other texts.
   */
  search: (question: string) => Promise<PassageSearchResult>;
  /**
   * Returns the personal data that must be masked in the question and in these sources before they are sent to an
   * external provider.
   */
  known: (sources: readonly Source[]) => MaskingSource;
  logger: Pick<Logger, "warn">;
  /**
   * Aborts the second attempt, which uses a rephrased question, shortly before the request would time out. The caller
   * then gets "not found" instead of an error.
   */
  patience: AbortSignal;
}
export interface AnswerOutcome {
  answer: { text: string; sources: Source[] } | null;
  provider: AiProvider;
}

export async function answerQuestion(
  context: AnswerContext,
  question: string,
): Promise<AnswerOutcome> {
  const firstSearch = await searchPassages(context, question);
  const { ai, patience: rephraseDeadline } = context;
  const outcome = await answerWithFallback(context, firstSearch, [firstSearch]);
  if (
    outcome.answer ||
    outcome.provider !== ai ||
    !ai.rephrase ||
    rephraseDeadline.aborted
  )
    return outcome;
  const secondOutcome = await Promise.race([
    retryRephrased(context, firstSearch),
    once(rephraseDeadline, "abort").then(() => null),
  ]);
  return secondOutcome ?? outcome;
}

async function searchPassages(
  { search }: AnswerContext,
  question: string,
): Promise<SearchedQuestion> {
  const { items, ...words } = await search(question);
  // A text that consists only of questions can't contain the answer, so it is dropped.
  return {
    question,
    ...words,
    passages: items.filter((passage) => !hasOnlyQuestions(passage)),
  };
}

/**
 * Makes a second attempt: the provider rephrases the question, and the answer is sought in the new search results.
 * Returns null if these searches find no new text, or if the deadline has passed.
 */
async function retryRephrased(
  context: AnswerContext,
  firstSearch: SearchedQuestion,
): Promise<AnswerOutcome | null> {
  const { ai, known: buildMasking, patience: rephraseDeadline } = context;
  const queries = await ai
    .rephrase?.(firstSearch.question, buildMasking([]))
    .catch((error: unknown) => {
      logProviderFailure(context, error);
      return [];
    });
  if (rephraseDeadline.aborted) return null;
  const searches = await Promise.all(
    (queries ?? []).map((query) => searchPassages(context, query)),
  );
  const passages = interleavePassages(searches);
  const seenIds = new Set(firstSearch.passages.map(({ id }) => id));
  if (rephraseDeadline.aborted || passages.every(({ id }) => seenIds.has(id)))
    return null;
  return answerWithFallback(context, { ...firstSearch, passages }, searches);
}

/**
 * Merges the results of several searches without duplicates. It takes the best passage of each search, then the second
 * best of each, and so on, up to `MAX_PASSAGES`.
 */
function interleavePassages(searches: readonly SearchedQuestion[]): Source[] {
  const interleaved = searches
    .flatMap(({ passages }) => passages.map((passage, rank) => ({ passage, rank })))
    .sort((a, b) => a.rank - b.rank)
    .map(({ passage }) => passage);
  return interleaved
    .filter(
      ({ id }, index) =>
        interleaved.findIndex((candidate) => candidate.id === id) === index,
    )
    .slice(0, MAX_PASSAGES);
}

/**
 * Asks the AI provider for an answer. If the provider is unavailable or its response is unusable, the built-in rules
 * answer instead, because the user is waiting.
 * @param searches the separate searches from which the passages came. The built-in rules need each passage together
 * with the query that found it.
 */
async function answerWithFallback(
  context: AnswerContext,
  question: SearchedQuestion,
  searches: readonly SearchedQuestion[],
): Promise<AnswerOutcome> {
  try {
    return await askProvider(context.ai, context, question);
  } catch (error) {
    logProviderFailure(context, error);
  }
  const localOutcomes = await Promise.all(
    searches.map((search) => askProvider(localProvider, context, search)),
  );
  return (
    localOutcomes.find(({ answer }) => answer) ?? {
      answer: null,
      provider: localProvider,
    }
  );
}

async function askProvider(
  provider: AiProvider,
  { known: buildMasking }: AnswerContext,
  question: SearchedQuestion,
): Promise<AnswerOutcome> {
  const { passages } = question;
  const answer =
    passages.length > 0 ? await provider.answer(question, buildMasking(passages)) : null;
  const sources = answer?.sources.map((index) => passages[index] as Source) ?? [];
  return { answer: answer && { text: answer.text, sources }, provider };
}

/** Logs that the AI provider is unavailable or has sent an unusable response. Any other error is rethrown. */
function logProviderFailure({ ai, logger }: AnswerContext, error: unknown): void {
  // A 503 from another service counts as unavailability too, because no text may be sent to the provider while the
  // names to mask can't be loaded.
  const isUnavailable =
    error instanceof AiUnavailableError || (isAppError(error) && error.status === 503);
  if (!(isUnavailable || error instanceof AiAnswerError)) throw error;
  logger.warn(`ai: answering a question without ${ai.provider} (${getErrorCode(error)})`);
}
