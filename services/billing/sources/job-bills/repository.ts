import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { type DbOrTx, declareCollection } from "#shared/mongo/collection";
import { payoutAccounts } from "../payouts/repository.ts";
import type { PayoutAccountDoc } from "../payouts/run.ts";
import type { BillDoc } from "./model.ts";

export const jobBills = declareCollection<BillDoc>("job_bills");

export async function ensureBillIndexes(db: Db): Promise<void> {
  await jobBills(db).createIndexes([
    { key: { buildingId: 1, _id: -1 } },
    { key: { buildingId: 1, status: 1, _id: -1 } },
    { key: { providerUserId: 1 } },
    { key: { paidBy: 1 }, unique: true, sparse: true },
    { key: { "debits.transferId": 1 }, sparse: true },
    {
      key: { buildingId: 1, paidOn: 1 },
      partialFilterExpression: { paidOn: { $gt: "" } },
    },
    {
      key: { buildingId: 1, overpaid: 1 },
      partialFilterExpression: { overpaid: { $gt: 0 } },
    },
  ]);
}

/** Returns a function that gives the bank account of the provider of one of these bills. */
export async function loadPayees(
  source: DbOrTx,
  bills: readonly BillDoc[],
): Promise<(bill: BillDoc) => PayoutAccountDoc | undefined> {
  const $in = bills.flatMap(({ providerUserId }) => providerUserId ?? []);
  const payees =
    $in.length > 0 ? await payoutAccounts(source).find({ _id: { $in } }).toArray() : [];
  return ({ providerUserId }) => payees.find(({ _id }) => _id === providerUserId);
}

export const saveBill = (tx: Tx<"billing">, { _id, ...fields }: BillDoc) =>
  jobBills(tx).updateOne({ _id }, { $set: fields }, { upsert: true });

export const removeUserFromBills = (tx: Tx<"billing">, userId: string) =>
  jobBills(tx).updateMany({ providerUserId: userId }, { $set: { providerUserId: null } });
