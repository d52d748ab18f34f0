/** Removes a deleted user from the receipts that they recorded. */
import type { MoneyHooks } from "../money-hooks.ts";
import type { ReceiptDoc } from "./receipt.ts";
import { RECEIPTS } from "./repository.ts";

export const bookHooks: MoneyHooks = {
  async forgotten(tx, userId) {
    await tx
      .collection<ReceiptDoc>(RECEIPTS)
      .updateMany({ recordedBy: userId }, { $set: { recordedBy: null } });
  },
};
