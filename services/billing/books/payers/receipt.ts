/**
 * A receipt is a payment that a manager has recorded for one invoice. The payer account holds the money as an item with
 * the same id. This file does not access the database.
 */
import type { Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { getPayableAmount, type InvoiceDoc } from "../../documents/invoices/model.ts";
import { ReceiptAboveRestError } from "./errors.ts";
import { ReceiptSchema, type WaySchema } from "./schemas.ts";
import type { receiptStates } from "./states.ts";

export interface ReceiptDoc extends ResourceDoc {
  invoiceId: string;
  buildingId: string;
  /** The id under which the ledger records the payer's debts. */
  account: string;
  status: StateOf<typeof receiptStates>;
  amount: number;
  currency: string;
  way: Static<typeof WaySchema>;
  /** The day of the payment, in the building's time zone. */
  day: string;
  note: string | null;
  recordedBy: string | null;
}

export type ReceiptInput = Pick<ReceiptDoc, "way" | "day" | "note"> & {
  /** Defaults to the outstanding amount. */
  amount: number | undefined;
  recordedBy: string;
};

/**
 * Builds a receipt for an invoice, after checking that it doesn't exceed the outstanding amount.
 * @throws NotIssuedError, NothingToPayError, ReceiptAboveRestError
 */
export function newReceipt(
  id: string,
  invoice: InvoiceDoc,
  { amount, ...input }: ReceiptInput,
  now: Date,
): ReceiptDoc {
  const { _id: invoiceId, buildingId, account, currency } = invoice;
  const outstanding = getPayableAmount(invoice);
  if (amount !== undefined && amount > outstanding)
    throw new ReceiptAboveRestError({ amount: outstanding, currency });
  return {
    _id: id,
    invoiceId,
    buildingId,
    account,
    currency,
    status: "booked",
    amount: amount ?? outstanding,
    ...input,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

export const viewReceipt = viewOf(ReceiptSchema);
