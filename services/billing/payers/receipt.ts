/** A payment that a manager has recorded for one invoice. Its money is the account's item with the same id. Pure. */
import type { Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { type InvoiceDoc, payableOf } from "../invoices/model.ts";
import { ReceiptAboveRestError } from "./errors.ts";
import { ReceiptSchema, type WaySchema } from "./schemas.ts";
import type { receiptStates } from "./states.ts";

export interface ReceiptDoc extends ResourceDoc {
  invoiceId: string;
  buildingId: string;
  /** The payer's account in the ledger. */
  account: string;
  status: StateOf<typeof receiptStates>;
  amount: number;
  currency: string;
  way: Static<typeof WaySchema>;
  /** A date in the building's time zone. */
  day: string;
  note: string | null;
  recordedBy: string | null;
}

export type Received = Pick<ReceiptDoc, "way" | "day" | "note"> & {
  /** Defaults to the outstanding amount. */
  amount: number | undefined;
  recordedBy: string;
};

/** @throws NotIssuedError, NothingToPayError, ReceiptAboveRestError */
export function newReceipt(
  id: string,
  invoice: InvoiceDoc,
  { amount, ...received }: Received,
  now: Date,
): ReceiptDoc {
  const { _id: invoiceId, buildingId, account, currency } = invoice;
  const rest = payableOf(invoice);
  if (amount !== undefined && amount > rest)
    throw new ReceiptAboveRestError({ amount: rest, currency });
  return {
    _id: id,
    invoiceId,
    buildingId,
    account,
    currency,
    status: "booked",
    amount: amount ?? rest,
    ...received,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

export const viewReceipt = viewOf(ReceiptSchema);
