import { PAUSES, type PauseDoc } from "#backbone/operations";
import type { Databases } from "./transaction.ts";

/**
 * Returns the active pauses, with which operators have suspended a service's events or a type of job. They are read
 * directly from MongoDB, so no node needs to run.
 * @param endedAfter if it is given, the pauses that have ended after this time are returned too
 */
export const findPauses = (
  { client, prefix }: Databases,
  endedAfter?: Date,
): Promise<PauseDoc[]> =>
  client
    .db(`${prefix}_relay`)
    .collection<PauseDoc>(PAUSES)
    .find({ resumedAt: endedAfter ? { $not: { $lte: endedAfter } } : { $exists: false } })
    .toArray();
