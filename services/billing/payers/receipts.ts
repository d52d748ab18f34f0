import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import type { ReceiptDoc } from "./receipt.ts";

export const receipts = declareCollection<ReceiptDoc>("receipts");

export const ensureBookIndexes = async (db: Db): Promise<void> => {
  await receipts(db).createIndexes([
    { key: { invoiceId: 1, _id: -1 } },
    { key: { recordedBy: 1 }, sparse: true },
  ]);
};

/** @param ids of items; those that were not recorded for an invoice have no receipt */
export const reverseReceipts = (
  tx: Tx<"billing">,
  ids: readonly string[],
  changes: Partial<Pick<ReceiptDoc, "note">> = {},
) =>
  receipts(tx).updateMany(
    { _id: { $in: [...ids] } },
    {
      $set: { status: "reversed", updatedAt: tx.now, ...changes },
      $inc: { version: 1 },
    },
  );

/** For receipts whose return by the bank was a mistake. */
export const restoreReceipts = (tx: Tx<"billing">, ids: readonly string[]) =>
  receipts(tx).updateMany(
    { _id: { $in: [...ids] } },
    { $set: { status: "booked", updatedAt: tx.now }, $inc: { version: 1 } },
  );
