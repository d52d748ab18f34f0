import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import type { ReceiptDoc } from "./receipt.ts";

export const receipts = declareCollection<ReceiptDoc>("receipts");

export const ensureReceiptIndexes = async (db: Db): Promise<void> => {
  await receipts(db).createIndexes([
    { key: { invoiceId: 1, _id: -1 } },
    { key: { recordedBy: 1 }, sparse: true },
  ]);
};

/**
 * Marks receipts as reversed.
 * @param ids the ids of account items. An item that was not recorded for one invoice has no receipt, so its id matches
 * nothing.
 */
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

/** Marks reversed receipts as booked again. It is used when the bank's return of a payment was recorded by mistake. */
export const restoreReceipts = (tx: Tx<"billing">, ids: readonly string[]) =>
  receipts(tx).updateMany(
    { _id: { $in: [...ids] } },
    { $set: { status: "booked", updatedAt: tx.now }, $inc: { version: 1 } },
  );
