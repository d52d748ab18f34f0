/** Samples the money on which we and the provider disagree. It is rare and bounded, since providers limit requests. */
import type { Db } from "mongodb";
import { DAY_MS, earlier, firstIdAt, HOUR_MS } from "#backbone/basics";
import type { BillingDeps } from "../card-payments/deps.ts";
import { payments } from "../card-payments/repository.ts";
import { BEGUN, withProviderState } from "./reconcile.ts";

const MOST_PAYMENTS = 100;

const netOf = (
  { status, amount }: { status: string; amount: number },
  refunded: number,
): number => (status === "succeeded" ? amount - refunded : 0);

/** If the provider is unavailable, the last value stays until the next hour. */
export function sampleUnreconciled(db: Db, deps: BillingDeps): void {
  deps.metrics.sampleEvery(HOUR_MS, async () => {
    const recent = await payments(db)
      .find({ ...BEGUN, _id: { $gte: firstIdAt(earlier(deps.clock(), DAY_MS)) } })
      .sort({ _id: -1 })
      .limit(MOST_PAYMENTS)
      .toArray();
    const amount = (await withProviderState(db, deps, recent)).reduce(
      (sum, { payment, refunded, seen }) =>
        sum +
        Math.abs(
          netOf(payment, refunded) - (seen ? netOf(seen, seen.refundedAmount) : 0),
        ),
      0,
    );
    deps.metrics.set("payments.unreconciled", amount, {});
  });
}
