import type { Db } from "mongodb";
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
export const connected = (db: Db) => db.collection<ConnectedDoc>(CONNECTED);
export const histories = (db: Db) => db.collection<HistoryDoc>(HISTORIES);
export const providerPayouts = (db: Db) =>
  db.collection<ProviderPayoutDoc>(PROVIDER_PAYOUTS);
export const providerTransfers = (db: Db) =>
  db.collection<ProviderTransferDoc>(PROVIDER_TRANSFERS);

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
