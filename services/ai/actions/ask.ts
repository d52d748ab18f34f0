import type { Call } from "#backbone";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { implement } from "#shared/domain/implement";
import {
  type AnswerContext,
  answerQuestion,
  MAX_PASSAGES,
  type Source,
} from "../answering.ts";
import { createBuildingLoader, createNameLoader } from "../threads.ts";

export const ask = implement(
  "ai.ask",
  async ({ deps, params: { buildingId, question }, actor, call, logger }) => {
    const loadBuilding = createBuildingLoader(call, buildingId);
    const context: AnswerContext = {
      ai: deps.provider,
      search: (words) =>
        call("search.passages", { buildingId, question: words, limit: MAX_PASSAGES }),
      known: (sources) => ({
        // The names of the caller and of the sources' authors may occur in the texts, so they are masked before the
        // texts go to an external AI provider.
        names: () =>
          createNameLoader(call)([
            actor.userId,
            ...sources.map(({ ownerId }) => ownerId),
          ]),
        loadBuilding,
      }),
      logger,
      patience: AbortSignal.timeout(deps.rephraseDeadlineMs),
    };
    const { answer, provider } = await answerQuestion(context, question);
    return {
      found: answer !== null,
      answer: answer?.text ?? (await buildNotFoundText(call, buildingId)),
      sources: answer?.sources.map(viewSource) ?? [],
      provider: provider.provider,
      model: provider.model,
    };
  },
);

const viewSource = ({ type, id, title, snippet }: Source) => ({
  type,
  id,
  title,
  snippet,
});

async function buildNotFoundText(call: Call, buildingId: string): Promise<string> {
  return `I found no answer in what you may see of ${await loadBuildingName(call, buildingId)}. Ask the management, or create a ticket.`;
}

async function loadBuildingName(call: Call, buildingId: string): Promise<string> {
  try {
    return (await call("residency.getBuilding", { id: buildingId })).name;
  } catch (error) {
    // A user who is not yet verified as a resident may not read the building, so the text uses a general phrase instead
    // of its name.
    if (isAppError(error)) return "this building";
    throw error;
  }
}
