import type { Db } from "mongodb";
import { declareCollection } from "#shared/mongo/collection";
import type { EarningDoc } from "./model.ts";
import type { PayoutAccountDoc, PayoutRunDoc } from "./run.ts";

export const earnings = declareCollection<EarningDoc>("earnings");
export const payoutAccounts = declareCollection<PayoutAccountDoc>("payout_accounts");
export const payoutRuns = declareCollection<PayoutRunDoc>("payout_runs");

export async function ensurePayoutIndexes(db: Db): Promise<void> {
  await Promise.all([
    earnings(db).createIndexes([
      { key: { buildingId: 1, status: 1, dueAt: 1 } },
      { key: { providerUserId: 1, _id: -1 } },
      { key: { paymentId: 1 } },
      {
        key: { buildingId: 1, _id: -1 },
        partialFilterExpression: { overpaid: { $gt: 0 } },
      },
    ]),
    payoutRuns(db).createIndexes([
      { key: { buildingId: 1, _id: -1 } },
      { key: { "payouts.providerUserId": 1 } },
    ]),
  ]);
}
