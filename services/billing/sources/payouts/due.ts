/** Finds the earnings that wait for a payout run. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { countByBuilding } from "#shared/mongo/count-by-building";
import { providerTransfers } from "../connected-accounts/repository.ts";
import type { EarningDoc } from "./model.ts";
import { earnings } from "./repository.ts";
import { MAX_JOBS_PER_RUN } from "./schemas.ts";

const buildDueFilter = (now: Date, jobIds?: string[]) => ({
  ...(jobIds && { _id: { $in: jobIds } }),
  status: "payable" as const,
  dueAt: { $lte: now },
  dispute: { $ne: "opened" as const },
});

/**
 * Loads the earnings that are due for payout, oldest first, up to the limit of one payout run. A run has a single
 * currency, so only earnings in the currency of the oldest earning are returned. Normally that is all of them, because
 * a building can't change its currency after its first payment.
 */
export async function loadDueEarnings(
  tx: Tx<"billing">,
  buildingId: string,
  jobIds?: string[],
): Promise<EarningDoc[]> {
  const dueEarnings = await earnings(tx)
    .find({ buildingId, ...buildDueFilter(tx.now, jobIds) })
    .sort({ dueAt: 1 })
    .limit(MAX_JOBS_PER_RUN)
    .toArray();
  return dueEarnings.filter(({ currency }) => currency === dueEarnings[0]?.currency);
}

/**
 * Returns, by marketplace job id, why the payment provider last rejected the transfer of the job's earning.
 * A job stays in this map while a new transfer is pending. It can't be paid twice, because its earning then has the
 * status `paid_out` and is not due.
 */
export async function loadTransferFailures(
  tx: Tx<"billing">,
  buildingId: string,
): Promise<Map<string, string>> {
  const failedTransfers = await providerTransfers(tx)
    .find({ buildingId, status: "failed" })
    .sort({ _id: 1 })
    .toArray();
  return new Map(failedTransfers.map(({ jobId, failure }) => [jobId, failure ?? ""]));
}

/** Counts each building's jobs that are still unpaid after the payment provider has rejected their transfer. */
export async function countFailedPayouts(
  db: Db,
  buildingIds: string[],
  now: Date,
): Promise<(buildingId: string) => number> {
  const jobIds = await providerTransfers(db).distinct("jobId", {
    buildingId: { $in: buildingIds },
    status: "failed",
  });
  return countByBuilding(earnings(db), buildingIds, buildDueFilter(now, jobIds));
}
