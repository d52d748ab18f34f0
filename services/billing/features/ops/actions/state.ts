import type { Db } from "mongodb";
import { DAY_MS, earlier, firstIdAt } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { findImbalances, loadTrialBalance } from "../../../books/ledger/trial-balance.ts";
import {
  PAYMENTS,
  payments,
  refunds,
} from "../../../documents/card-payments/repository.ts";
import {
  loadRefusalCounts,
  WEBHOOKS,
  webhooks,
} from "../../../documents/card-payments/webhooks.ts";
import { buildListFilter } from "../filters.ts";
import { buildStuckFilter } from "../stuck.ts";

const countByStatus = async <S extends string>(
  db: Db,
  collection: string,
  filter: object,
): Promise<{ status: S; count: number }[]> => {
  const groups = await db
    .collection(collection)
    .aggregate<{ _id: S; count: number }>([
      { $match: filter },
      { $group: { _id: "$status", count: { $sum: 1 } } },
      { $sort: { _id: 1 } },
    ])
    .toArray();
  return groups.map(({ _id, count }) => ({ status: _id, count }));
};

export const billingState = implement(
  "billing.billingState",
  async ({ store: { db }, now }) => {
    const since = earlier(now, DAY_MS);
    const [byStatus, stuckCount, failedRefunds, webhooks, refusals, lines] =
      await Promise.all([
        countByStatus<
          | "initiated"
          | "requires_action"
          | "processing"
          | "succeeded"
          | "failed"
          | "cancelled"
        >(db, PAYMENTS, { _id: { $gte: firstIdAt(since) } }),
        payments(db).countDocuments(buildStuckFilter(now)),
        refunds(db).countDocuments({ status: "failed" }),
        countByStatus<string>(db, WEBHOOKS, { receivedAt: { $gte: since } }),
        loadRefusalCounts(db, now),
        readSnapshot(db, loadTrialBalance),
      ]);
    return {
      payments: byStatus,
      stuck: stuckCount,
      failedRefunds,
      webhooks: [...webhooks, ...refusals],
      imbalance: findImbalances(lines),
    };
  },
);

export const listWebhooks = implement("billing.listWebhooks", ({ params, store }) =>
  findPage(
    webhooks(store.db),
    buildListFilter(params, "id"),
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
