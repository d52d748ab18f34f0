import { PAUSES, type PauseDoc } from "#backbone/operations";
import type { Databases } from "./transaction.ts";

/** Reads the pauses that are in force, without a running node. */
export const findPauses = ({ client, prefix }: Databases): Promise<PauseDoc[]> =>
  client
    .db(`${prefix}_relay`)
    .collection<PauseDoc>(PAUSES)
    .find({ resumedAt: { $exists: false } })
    .toArray();
