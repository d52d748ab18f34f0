/** Samples billing's metrics, at most once a minute because summing the ledger is expensive. */
import type { Backbone } from "../../../mixins/backbone.ts";
import { unallocated } from "../accounts.ts";
import { createDeps } from "../deps.ts";
import { payments, refunds } from "../payments/repository.ts";
import { balancesOf, imbalanceOf } from "./balance.ts";
import { stuckAt } from "./stuck.ts";
import { sampleUnreconciled } from "./unreconciled.ts";

const EVERY_MS = 60_000;

export async function sampleBilling(backbone: Backbone): Promise<void> {
  const { metrics, clock, database } = backbone;
  const db = database("billing");
  sampleUnreconciled(db, createDeps({ backbone }));
  let next = 0;
  metrics.sample(async () => {
    if (performance.now() < next) return;
    next = performance.now() + EVERY_MS;
    const lines = await balancesOf(db);
    const imbalance = imbalanceOf(lines).reduce(
      (sum, { amount }) => sum + Math.abs(amount),
      0,
    );
    metrics.set("residents.ledger.imbalance", imbalance, {});
    const unknown = lines.filter(({ account }) => account.startsWith(unallocated("")));
    const waiting = unknown.reduce((sum, { balance }) => sum - balance, 0);
    metrics.set("residents.ledger.unallocated", waiting, {});
    metrics.set(
      "residents.payments.stuck",
      await payments(db).countDocuments(stuckAt(clock())),
      {},
    );
    metrics.set(
      "residents.refunds.failed",
      await refunds(db).countDocuments({ status: "failed" }),
      {},
    );
  });
}
