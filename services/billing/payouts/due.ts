/** Finds the earnings that wait for a payout run. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { providerTransfers } from "../connected-accounts/repository.ts";
import type { EarningDoc } from "./model.ts";
import { earnings } from "./repository.ts";
import { MAX_JOBS_PER_RUN } from "./schemas.ts";

const dueFilter = (buildingId: string, now: Date, jobIds?: string[]) => ({
  ...(jobIds && { _id: { $in: jobIds } }),
  buildingId,
  status: "payable" as const,
  dueAt: { $lte: now },
  dispute: { $ne: "opened" as const },
});

/**
 * Loads the earnings that are due for payout, oldest first. A run has one currency, so only earnings in the currency of
 * the oldest are returned. Normally that is all of them, because a building can't change its currency after its first
 * payment.
 */
export async function loadDueEarnings(
  tx: Tx<"billing">,
  buildingId: string,
  jobIds?: string[],
): Promise<EarningDoc[]> {
  const dueEarnings = await earnings(tx)
    .find(dueFilter(buildingId, tx.now, jobIds))
    .sort({ dueAt: 1 })
    .limit(MAX_JOBS_PER_RUN)
    .toArray();
  return dueEarnings.filter(({ currency }) => currency === dueEarnings[0]?.currency);
}

/**
 * Returns the payment provider's latest reason for rejecting a job's transfer, by job id.
 * If one of these jobs is due, it can safely be paid again. A job with a pending transfer is never due, because its
 * earning has the status `paid_out`.
 */
export async function loadRejections(
  source: Db | Tx<"billing">,
  buildingId: string,
): Promise<Map<string, string>> {
  const failedTransfers = await providerTransfers(source)
    .find({ buildingId, status: "failed" })
    .sort({ _id: 1 })
    .toArray();
  return new Map(failedTransfers.map(({ jobId, failure }) => [jobId, failure ?? ""]));
}

/** Counts the jobs that are still unpaid after the payment provider has rejected their transfer. */
export async function countFailedPayouts(
  db: Db,
  buildingId: string,
  now: Date,
): Promise<number> {
  const jobIds = [...(await loadRejections(db, buildingId)).keys()];
  return earnings(db).countDocuments(dueFilter(buildingId, now, jobIds));
}
