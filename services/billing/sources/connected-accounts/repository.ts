import type { Db } from "mongodb";
import { declareCollection } from "#shared/mongo/collection";
import type {
  BalanceHistoryDoc,
  ConnectedAccountDoc,
  ProviderPayoutDoc,
  ProviderTransferDoc,
} from "./model.ts";

export const connectedAccounts =
  declareCollection<ConnectedAccountDoc>("connected_accounts");
export const balanceHistories =
  declareCollection<BalanceHistoryDoc>("provider_histories");
export const providerPayouts = declareCollection<ProviderPayoutDoc>("provider_payouts");
export const providerTransfers =
  declareCollection<ProviderTransferDoc>("provider_transfers");

export async function ensureConnectIndexes(db: Db): Promise<void> {
  await Promise.all([
    connectedAccounts(db).createIndex({ ref: 1 }),
    providerPayouts(db).createIndexes([
      { key: { ref: 1 }, unique: true },
      { key: { status: 1, amount: 1 } },
      { key: { "shares.buildingId": 1, _id: -1 } },
    ]),
    providerTransfers(db).createIndexes([
      { key: { buildingId: 1, _id: -1 } },
      { key: { buildingId: 1, status: 1, _id: 1 } },
    ]),
  ]);
}
