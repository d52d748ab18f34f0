/**
 * Fetches counts from the services that store dead letters: how many match a filter, and what has become of those that
 * a bulk operation has changed.
 */

import type {
  DeadLetterParams,
  DeadLetterResult,
} from "../../dead-letters/action-schemas.ts";
import type { ClusterLetters } from "../dead-letters.ts";
import type { ServiceShare } from "./repository.ts";

type Tally = DeadLetterResult<"tally">;

export const sumTallies = (tallies: readonly Tally[]): Tally =>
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
export const fetchTally = async (
  owners: ClusterLetters,
  params: DeadLetterParams<"tally">,
  shares: readonly ServiceShare[],
): Promise<Tally> =>
  sumTallies(
    await Promise.all(shares.map(({ service }) => owners.ask(service, "tally", params))),
  );

/**
 * Returns the services that have dead letters which match the filter, each with its count, and the services that did
 * not respond.
 */
export async function countMatching(
  owners: ClusterLetters,
  params: DeadLetterParams<"count">,
) {
  const { answers, unavailable } = await owners.gather(
    params.filter.consumer,
    async (service) => ({
      service,
      count: (await owners.ask(service, "count", params)).count,
    }),
  );
  return { services: answers.filter(({ count }) => count > 0), unavailable };
}
