/** Samples billing's metrics, at most once a minute because summing the ledger is expensive. */
import type { Db } from "mongodb";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { unallocated } from "../../books/ledger/accounts.ts";
import { findImbalances, loadTrialBalance } from "../../books/ledger/trial-balance.ts";
import type { BillingDeps } from "../../documents/card-payments/deps.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { buildStuckFilter } from "./stuck.ts";
import { sampleUnreconciled } from "./unreconciled.ts";

const SAMPLE_INTERVAL_MS = 60_000;

export function sampleBilling(db: Db, deps: BillingDeps): void {
  const { metrics, clock } = deps;
  sampleUnreconciled(db, deps);
  metrics.sampleEvery(SAMPLE_INTERVAL_MS, async () => {
    const lines = await readSnapshot(db, loadTrialBalance);
    const imbalance = findImbalances(lines).reduce(
      (sum, { amount }) => sum + Math.abs(amount),
      0,
    );
    metrics.set("ledger.imbalance", imbalance, {});
    const unallocatedLines = lines.filter(({ account }) =>
      account.startsWith(unallocated("")),
    );
    const unallocatedAmount = unallocatedLines.reduce(
      (sum, { balance }) => sum - balance,
      0,
    );
    metrics.set("ledger.unallocated", unallocatedAmount, {});
    metrics.set(
      "payments.stuck",
      await payments(db).countDocuments(buildStuckFilter(clock())),
      {},
    );
    metrics.set(
      "refunds.failed",
      await refunds(db).countDocuments({ status: "failed" }),
      {},
    );
  });
}
