/** Finds the earnings that wait for a payout run. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { providerTransfers } from "../connected-accounts/repository.ts";
import type { EarningDoc } from "./model.ts";
import { earnings } from "./repository.ts";
import { MAX_JOBS } from "./schemas.ts";

const dueFilter = (buildingId: string, now: Date, jobIds?: string[]) => ({
  ...(jobIds && { _id: { $in: jobIds } }),
  buildingId,
  status: "payable" as const,
  dueAt: { $lte: now },
  dispute: { $ne: "opened" as const },
});

/** Returns due earnings in one currency, which a building can only change before anything is paid. */
export async function loadDue(
  tx: Tx<"billing">,
  buildingId: string,
  jobIds?: string[],
): Promise<EarningDoc[]> {
  const due = await earnings(tx)
    .find(dueFilter(buildingId, tx.now, jobIds))
    .sort({ dueAt: 1 })
    .limit(MAX_JOBS)
    .toArray();
  return due.filter(({ currency }) => currency === due[0]?.currency);
}

/**
 * Returns the payment provider's latest reason for rejecting a job's transfer, by job id. If such a job is due, no
 * other transfer can be under way for it, because an earning is `paid_out` while its transfer is pending.
 */
export async function loadRejections(
  source: Db | Tx<"billing">,
  buildingId: string,
): Promise<Map<string, string>> {
  const failed = await providerTransfers(source)
    .find({ buildingId, status: "failed" })
    .sort({ _id: 1 })
    .toArray();
  return new Map(failed.map(({ jobId, failure }) => [jobId, failure ?? ""]));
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
