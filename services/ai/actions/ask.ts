import type { Call } from "#backbone";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { implement } from "#shared/domain/implement";
import { type Asking, answerTo, MAX_PASSAGES, type Source } from "../answering.ts";
import { houseFrom, namesFrom } from "../threads.ts";

export const ask = implement(
  "ai.ask",
  async ({ deps, params: { buildingId, question }, actor, call, logger }) => {
    const house = houseFrom(call, buildingId);
    const asking: Asking = {
      ai: deps.provider,
      search: (words) =>
        call("search.passages", { buildingId, question: words, limit: MAX_PASSAGES }),
      known: (sources) => ({
        // Names of the caller and the authors, which may occur in the texts.
        names: () =>
          namesFrom(call)([actor.userId, ...sources.map(({ ownerId }) => ownerId)]),
        house,
      }),
      logger,
      patience: AbortSignal.timeout(deps.patienceMs),
    };
    const { answer, by } = await answerTo(asking, question);
    return {
      found: answer !== null,
      answer: answer?.text ?? (await notFound(call, buildingId)),
      sources: answer?.sources.map(sourceOf) ?? [],
      provider: by.provider,
      model: by.model,
    };
  },
);

const sourceOf = ({ type, id, title, snippet }: Source) => ({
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
