/**
 * Finds what service providers must pay back. A debt is the field `overpaid` of an earning that was refunded after its
 * payout, or of a paid bill that a decision has reduced.
 */
import type { DbOrTx } from "#shared/mongo/collection";
import type { BillDoc } from "../job-bills/model.ts";
import { jobBills } from "../job-bills/repository.ts";
import type { EarningDoc } from "../payouts/model.ts";
import { earnings } from "../payouts/repository.ts";
import { MAX_JOBS_PER_RUN } from "../payouts/schemas.ts";

const toEarning = (bill: BillDoc): EarningDoc => ({
  ...bill,
  status: bill.amount > 0 ? "paid_out" : "returned",
  paymentId: "",
  commission: 0,
  dispute: null,
  dueAt: null,
  runId: null,
});

/** Loads the newest debts of each of the two kinds. A bill is returned in the form of an earning without commission. */
export async function loadProviderDebts(
  source: DbOrTx,
  scope: { buildingId: string } | { _id: string },
): Promise<EarningDoc[]> {
  const filter = { ...scope, overpaid: { $gt: 0 } };
  const options = { sort: { _id: -1 }, limit: MAX_JOBS_PER_RUN } as const;
  return [
    ...(await earnings(source).find(filter, options).toArray()),
    ...(await jobBills(source).find(filter, options).toArray()).map(toEarning),
  ];
}
