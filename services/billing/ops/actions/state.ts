import type { Db } from "mongodb";
import { DAY_MS, earlier, firstIdAt } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { PAYMENTS, payments, refunds } from "../../card-payments/repository.ts";
import { refusalsOf, WEBHOOKS, webhooks } from "../../card-payments/webhooks.ts";
import { findImbalances, loadTrialBalance } from "../../ledger/trial-balance.ts";
import { filterOf } from "../filters.ts";
import { stuckAt } from "../stuck.ts";

const countBy = async <S extends string>(
  db: Db,
  collection: string,
  filter: object,
): Promise<{ status: S; count: number }[]> => {
  const found = await db
    .collection(collection)
    .aggregate<{ _id: S; count: number }>([
      { $match: filter },
      { $group: { _id: "$status", count: { $sum: 1 } } },
      { $sort: { _id: 1 } },
    ])
    .toArray();
  return found.map(({ _id, count }) => ({ status: _id, count }));
};

export const billingState = implement(
  "billing.billingState",
  async ({ store: { db }, now }) => {
    const since = earlier(now, DAY_MS);
    const [byStatus, stuck, failedRefunds, webhooks, refusals, lines] = await Promise.all(
      [
        countBy<
          | "initiated"
          | "requires_action"
          | "processing"
          | "succeeded"
          | "failed"
          | "cancelled"
        >(db, PAYMENTS, { _id: { $gte: firstIdAt(since) } }),
        payments(db).countDocuments(stuckAt(now)),
        refunds(db).countDocuments({ status: "failed" }),
        countBy<string>(db, WEBHOOKS, { receivedAt: { $gte: since } }),
        refusalsOf(db, now),
        readSnapshot(db, loadTrialBalance),
      ],
    );
    return {
      payments: byStatus,
      stuck,
      failedRefunds,
      webhooks: [...webhooks, ...refusals],
      imbalance: findImbalances(lines),
    };
  },
);

export const listWebhooks = implement("billing.listWebhooks", ({ params, store }) =>
  findPage(
    webhooks(store.db),
    filterOf(params, "id"),
    params,
    ({ id, provider, type, status, paymentId, createdAt, receivedAt }) => ({
      id,
      provider,
      type,
      status,
      paymentId,
      createdAt: createdAt.toISOString(),
      receivedAt: receivedAt.toISOString(),
    }),
    { key: "id" },
  ),
);
