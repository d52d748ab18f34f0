import type { Call, Logger } from "#backbone";
import { codeOf } from "#backbone/support";
import type { ResultOf } from "#shared/contract";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { implement } from "#shared/domain/implement";
import { AiAnswerError, AiAwayError } from "../errors.ts";
import { localProvider } from "../local/provider.ts";
import { onlyAsks } from "../local/questions.ts";
import type { AiProvider, Answer, Known, Question } from "../provider.ts";
import { houseFrom, namesFrom } from "../threads.ts";

type Passage = ResultOf<"search.passages">["items"][number];

const MAX_PASSAGES = 8;

/** Answers only from what the caller may see; the provider gets nothing else. */
export const ask = implement(
  "ai.ask",
  async ({
    deps: { provider: ai },
    params: { buildingId, question },
    actor,
    call,
    logger,
  }) => {
    const { asked, items: about } = await call("search.passages", {
      buildingId,
      question,
      limit: MAX_PASSAGES,
    });
    // A text that asks the same question is not a source.
    const items = about.filter((passage) => !onlyAsks(passage));
    // Names of the caller and the authors, which may occur in the texts.
    const names = () =>
      namesFrom(call)([actor.userId, ...items.map(({ ownerId }) => ownerId)]);
    const known = { names, house: houseFrom(call, buildingId) };
    const found =
      items.length > 0
        ? await answered(ai, { question, asked, passages: items }, known, logger)
        : null;
    const { provider, model } = found?.by ?? ai;
    if (!found?.answer)
      return {
        found: false,
        answer: await notFound(call, buildingId),
        sources: [],
        provider,
        model,
      };
    const sources = found.answer.sources.map((index) =>
      sourceOf(items[index] as Passage),
    );
    return { found: true, answer: found.answer.text, sources, provider, model };
  },
);

/** If the provider is unavailable or its answer is unusable, the built-in rules answer, because somebody is waiting. */
async function answered(
  ai: AiProvider,
  question: Question,
  known: Known,
  logger: Logger,
): Promise<{ answer: Answer | null; by: AiProvider }> {
  try {
    return { answer: await ai.answer(question, known), by: ai };
  } catch (error) {
    // Nothing may be sent while the names to mask can't be loaded.
    const isAway =
      error instanceof AiAwayError || (isAppError(error) && error.status === 503);
    if (!(isAway || error instanceof AiAnswerError)) throw error;
    logger.warn(`ai: answering a question without ${ai.provider} (${codeOf(error)})`);
    return { answer: await localProvider.answer(question, known), by: localProvider };
  }
}

const sourceOf = ({ type, id, title, snippet }: Passage) => ({
  type,
  id,
  title,
  snippet,
});

async function notFound(call: Call, buildingId: string): Promise<string> {
  return `I found no answer in what you may see of ${await nameOf(call, buildingId)}. Ask the management, or create a ticket.`;
}

async function nameOf(call: Call, buildingId: string): Promise<string> {
  try {
    return (await call("residency.getBuilding", { id: buildingId })).name;
  } catch (error) {
    // People whose claim is not verified yet can't read the building's name.
    if (isAppError(error)) return "this building";
    throw error;
  }
}
