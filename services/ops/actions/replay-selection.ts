import type { DeadLetterParams } from "#backbone/operations";
import { checkSelection, gatherFrom, groupIdsIntoShares } from "#backbone/operations";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { implement } from "#shared/domain/implement";
import type { DeadLetterResult } from "#shared/operations/dead-letters";
import {
  type ClusterContext,
  callOwner,
  gatherFromOwners,
  listDeadLetterOwners,
} from "../owners.ts";

interface Selection {
  ids: string[];
  remaining: number;
}
type ReplayRefusal = Pick<DeadLetterResult<"show">, "id" | "code" | "message">;

/**
 * Replays the selected dead letters, and returns the outcome in the response, which is convenient for scripts. Use a
 * bulk operation for larger selections.
 */
export const replaySelection = implement(
  "ops.replaySelection",
  async ({ params, now, ...context }) => {
    const { filter, ids, limit = 100, ...options } = params;
    checkSelection({ ...(filter && { filter }), ...(ids && { ids }) }, now);
    const idsByService = new Map(
      groupIdsIntoShares(ids ?? [], listDeadLetterOwners(context)).map((share) => [
        share.service,
        share.ids,
      ]),
    );
    const replayInService = async (service: string) => {
      const selection: Selection = filter
        ? await selectOldest(context, service, filter, limit)
        : { ids: idsByService.get(service) ?? [], remaining: 0 };
      return {
        ...selection,
        refused: await replayEach(context, service, selection.ids, options),
      };
    };
    const { answers: results, unavailable } = filter
      ? await gatherFromOwners(context, filter.consumer, replayInService)
      : await gatherFrom([...idsByService.keys()], replayInService);
    const selectedCount = results.flatMap((result) => result.ids).length;
    const refusals = results.flatMap((result) => result.refused);
    const remaining = results.reduce((sum, result) => sum + result.remaining, 0);
    return {
      selected: selectedCount,
      replayed: selectedCount - refusals.length,
      refused: refusals,
      remaining,
      unavailable,
    };
  },
);

async function selectOldest(
  context: ClusterContext,
  service: string,
  requestedFilter: DeadLetterParams<"select">["filter"],
  limit: number,
): Promise<Selection> {
  const filter = { ...requestedFilter, status: requestedFilter.status ?? "open" };
  const { letters: deadLetters } = await callOwner(context, service, "select", {
    filter,
    limit,
  });
  const { count } = await callOwner(context, service, "count", { filter });
  return {
    ids: deadLetters.map(({ id }) => id),
    remaining: Math.max(0, count - deadLetters.length),
  };
}

/**
 * Replays the dead letters one at a time, so that they arrive in the order of `ids`. If one replay is rejected, the
 * rest are still replayed.
 */
async function replayEach(
  context: ClusterContext,
  service: string,
  ids: readonly string[],
  options: Omit<DeadLetterParams<"replay">, "id">,
): Promise<ReplayRefusal[]> {
  const refusals: ReplayRefusal[] = [];
  for (const id of ids) {
    try {
      await callOwner(context, service, "replay", { id, ...options });
    } catch (error) {
      if (!isAppError(error) || error.status >= 500) throw error;
      refusals.push({ id, code: error.code, message: error.message });
    }
  }
  return refusals;
}
