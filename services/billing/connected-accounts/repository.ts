import type { Db } from "mongodb";
import { declareCollection } from "#shared/mongo/collection";
import type {
  ConnectedDoc,
  HistoryDoc,
  ProviderPayoutDoc,
  ProviderTransferDoc,
} from "./model.ts";

export const CONNECTED = "connected_accounts";
export const HISTORIES = "provider_histories";
export const PROVIDER_PAYOUTS = "provider_payouts";
export const PROVIDER_TRANSFERS = "provider_transfers";
export const connected = declareCollection<ConnectedDoc>(CONNECTED);
export const histories = declareCollection<HistoryDoc>(HISTORIES);
export const providerPayouts = declareCollection<ProviderPayoutDoc>(PROVIDER_PAYOUTS);
export const providerTransfers =
  declareCollection<ProviderTransferDoc>(PROVIDER_TRANSFERS);

export async function ensureConnectIndexes(db: Db): Promise<void> {
  await Promise.all([
    connected(db).createIndex({ ref: 1 }),
    providerPayouts(db).createIndexes([
      { key: { ref: 1 }, unique: true },
      { key: { status: 1, amount: 1 } },
      { key: { "shares.buildingId": 1, _id: -1 } },
    ]),
    providerTransfers(db).createIndex({ buildingId: 1, _id: -1 }),
  ]);
}
