/** Asks the owners for numbers: of the letters that match, and of the results of those last changed by an operation. */

import type { Answer, DeadLetterParams } from "../../dead-letters/action-schemas.ts";
import type { ClusterLetters } from "../letters.ts";
import type { Share } from "./repository.ts";

type Tally = Answer<"tally">;

export const sumOf = (answers: readonly Tally[]): Tally =>
  answers.reduce(
    (sum, one) => ({
      open: sum.open + one.open,
      replaying: sum.replaying + one.replaying,
      resolved: sum.resolved + one.resolved,
      discarded: sum.discarded + one.discarded,
    }),
    { open: 0, replaying: 0, resolved: 0, discarded: 0 },
  );

/** @throws UnavailableError if one of them is unavailable */
export const tallyOf = async (
  owners: ClusterLetters,
  params: DeadLetterParams<"tally">,
  shares: readonly Share[],
): Promise<Tally> =>
  sumOf(
    await Promise.all(shares.map(({ service }) => owners.ask(service, "tally", params))),
  );

/** The services that have matching letters, with their number. */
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
