import type { DeadLetterParams } from "#backbone/operations";
import { checkSelection, gatherFrom, groupIdsIntoShares } from "#backbone/operations";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { implement } from "#shared/domain/implement";
import type { DeadLetterResult } from "#shared/operations/dead-letters";
import { type Asking, ask, gather, ownersIn } from "../owners.ts";

interface Chosen {
  ids: string[];
  remaining: number;
}
type Refused = Pick<DeadLetterResult<"show">, "id" | "code" | "message">;

/** For scripts that need the outcome in the answer. Larger selections belong in a bulk operation. */
export const replaySelection = implement(
  "ops.replaySelection",
  async ({ params, now, ...asking }) => {
    const { filter, ids, limit = 100, ...options } = params;
    checkSelection({ ...(filter && { filter }), ...(ids && { ids }) }, now);
    const named = new Map(
      groupIdsIntoShares(ids ?? [], ownersIn(asking)).map((share) => [
        share.service,
        share.ids,
      ]),
    );
    const replayAt = async (service: string) => {
      const chosen: Chosen = filter
        ? await oldest(asking, service, filter, limit)
        : { ids: named.get(service) ?? [], remaining: 0 };
      return {
        ...chosen,
        refused: await replayEach(asking, service, chosen.ids, options),
      };
    };
    const { answers, unavailable } = filter
      ? await gather(asking, filter.consumer, replayAt)
      : await gatherFrom([...named.keys()], replayAt);
    const selected = answers.flatMap((answer) => answer.ids).length;
    const refused = answers.flatMap((answer) => answer.refused);
    const remaining = answers.reduce((sum, answer) => sum + answer.remaining, 0);
    return {
      selected,
      replayed: selected - refused.length,
      refused,
      remaining,
      unavailable,
    };
  },
);

async function oldest(
  asking: Asking,
  service: string,
  asked: DeadLetterParams<"select">["filter"],
  limit: number,
): Promise<Chosen> {
  const filter = { ...asked, status: asked.status ?? "open" };
  const { letters } = await ask(asking, service, "select", { filter, limit });
  const { count } = await ask(asking, service, "count", { filter });
  return {
    ids: letters.map(({ id }) => id),
    remaining: Math.max(0, count - letters.length),
  };
}

/** One after the other, so that they arrive in the order of their deaths. A refusal does not stop the others. */
async function replayEach(
  asking: Asking,
  service: string,
  ids: readonly string[],
  options: Omit<DeadLetterParams<"replay">, "id">,
): Promise<Refused[]> {
  const refused: Refused[] = [];
  for (const id of ids) {
    try {
      await ask(asking, service, "replay", { id, ...options });
    } catch (error) {
      if (!isAppError(error) || error.status >= 500) throw error;
      refused.push({ id, code: error.code, message: error.message });
    }
  }
  return refused;
}
