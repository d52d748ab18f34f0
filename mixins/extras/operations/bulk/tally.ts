/**
 * Fetches counts from the services that store dead letters: how many match a filter, and what has become of those that
 * a bulk operation has changed.
 */

import type {
  DeadLetterParams,
  DeadLetterResult,
} from "../../../dead-letters/action-schemas.ts";
import type { ClusterLetters } from "../dead-letters.ts";
import type { ServiceProgress } from "./repository.ts";

type StatusCounts = DeadLetterResult<"tally">;

export const sumStatusCounts = (tallies: readonly StatusCounts[]): StatusCounts =>
  tallies.reduce(
    (sum, tally) => ({
      open: sum.open + tally.open,
      replaying: sum.replaying + tally.replaying,
      resolved: sum.resolved + tally.resolved,
      discarded: sum.discarded + tally.discarded,
    }),
    { open: 0, replaying: 0, resolved: 0, discarded: 0 },
  );

/**
 * Counts the dead letters that a bulk operation has changed by their current status, summed over all its services.
 * @throws if one of the services is unavailable
 */
export const fetchStatusCounts = async (
  deadLetterClient: ClusterLetters,
  params: DeadLetterParams<"tally">,
  shares: readonly ServiceProgress[],
): Promise<StatusCounts> =>
  sumStatusCounts(
    await Promise.all(
      shares.map(({ service }) => deadLetterClient.ask(service, "tally", params)),
    ),
  );

/**
 * Returns the services that have dead letters which match the filter, each with its count, and the services that did
 * not respond.
 */
export async function countMatching(
  deadLetterClient: ClusterLetters,
  params: DeadLetterParams<"count">,
) {
  const { answers: responses, unavailable } = await deadLetterClient.gather(
    params.filter.consumer,
    async (service) => ({
      service,
      count: (await deadLetterClient.ask(service, "count", params)).count,
    }),
  );
  return { services: responses.filter(({ count }) => count > 0), unavailable };
}
