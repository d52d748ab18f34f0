/**
 * Measures the amount on which billing and the payment provider disagree. Providers limit requests, so it compares only
 * the newest 100 payments of the last day, once an hour.
 */
import type { Db } from "mongodb";
import { DAY_MS, earlier, firstIdAt, HOUR_MS } from "#backbone/basics";
import type { BillingDeps } from "../../documents/card-payments/deps.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { loadProviderStates, STARTED_PAYMENTS_FILTER } from "./reconcile.ts";

const MAX_SAMPLED_PAYMENTS = 100;

const computeNetAmount = (
  { status, amount }: { status: string; amount: number },
  refunded: number,
): number => (status === "succeeded" ? amount - refunded : 0);

/**
 * Updates the metric `payments.unreconciled` every hour. If the payment provider is unavailable, the metric keeps its
 * last value.
 */
export function sampleUnreconciled(db: Db, deps: BillingDeps): void {
  deps.metrics.sampleEvery(HOUR_MS, async () => {
    const recentPayments = await payments(db)
      .find({
        ...STARTED_PAYMENTS_FILTER,
        _id: { $gte: firstIdAt(earlier(deps.clock(), DAY_MS)) },
      })
      .sort({ _id: -1 })
      .limit(MAX_SAMPLED_PAYMENTS)
      .toArray();
    const amount = (await loadProviderStates(db, deps, recentPayments)).reduce(
      (sum, { payment, refunded, remote }) =>
        sum +
        Math.abs(
          computeNetAmount(payment, refunded) -
            (remote ? computeNetAmount(remote, remote.refundedAmount) : 0),
        ),
      0,
    );
    deps.metrics.set("payments.unreconciled", amount, {});
  });
}
