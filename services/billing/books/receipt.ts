/** A manually recorded payment: cash, a cheque, or a transfer that is in no imported bank statement. Pure. */
import type { Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { bank, cash, receivable } from "../accounts.ts";
import { type InvoiceDoc, payableOf, receive } from "../invoicing/model.ts";
import { credit, debit, type Entry } from "../ledger.ts";
import { ReceiptAboveRestError, ReceiptReversedError } from "./errors.ts";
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
  amount?: number;
  recordedBy: string;
};

/** @throws NotIssuedError, NothingToPayError, ReceiptAboveRestError */
export function newReceipt(
  id: string,
  invoice: InvoiceDoc,
  { amount, ...received }: Received,
  now: Date,
): { receipt: ReceiptDoc; invoice: InvoiceDoc } {
  const { _id: invoiceId, buildingId, account, currency } = invoice;
  const rest = payableOf(invoice);
  if (amount !== undefined && amount > rest)
    throw new ReceiptAboveRestError({ amount: rest, currency });
  const receipt: ReceiptDoc = {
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
  return { receipt, invoice: receive(invoice, receipt.amount, now) };
}

/** @throws ReceiptReversedError */
export function reverse(
  receipt: ReceiptDoc,
  invoice: InvoiceDoc,
  note: string,
  now: Date,
): { receipt: ReceiptDoc; invoice: InvoiceDoc } {
  if (receipt.status === "reversed") throw new ReceiptReversedError();
  const { version } = receipt;
  return {
    receipt: {
      ...receipt,
      status: "reversed",
      note,
      version: version + 1,
      updatedAt: now,
    },
    invoice: receive(invoice, -receipt.amount, now),
  };
}

/** The ledger entry for the receipt's status: the payment, or its reversal. */
export function entryOfReceipt(receipt: ReceiptDoc, invoice: InvoiceDoc): Entry {
  const { _id, status, way, buildingId, account, amount, currency } = receipt;
  const place = way === "cash" ? cash(buildingId) : bank(buildingId);
  const [to, from] = status === "booked" ? [debit, credit] : [credit, debit];
  return {
    cause: `receipt.${status}/${_id}`,
    lines: [to(place, amount), from(receivable(account), amount)],
    subject: invoice.subject,
    currency,
    buildingId,
    ...(status === "booked" && { movedOn: receipt.day }),
  };
}

export const viewReceipt = viewOf(ReceiptSchema);
