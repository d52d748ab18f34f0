/** Records incoming bank transfers and their allocation to invoices. */
import type { Tx } from "#backbone";
import { bank, receivable, unallocated } from "../accounts.ts";
import { type InvoiceDoc, receive } from "../invoicing/model.ts";
import { credit, debit, type Entry } from "../ledger.ts";
import { OtherCurrencyError } from "./errors.ts";
import type { TransferDoc } from "./model.ts";
import { TRANSFERS } from "./repository.ts";

const entry = (
  transfer: TransferDoc,
  cause: string,
  lines: Entry["lines"],
  invoice?: InvoiceDoc,
): Entry => {
  const { _id, buildingId, currency } = transfer;
  const subject = invoice?.subject ?? { type: "transfer" as const, id: _id };
  return { cause: `transfer.${cause}/${_id}`, lines, subject, currency, buildingId };
};

/** Posts an incoming transfer as unallocated. */
export const entryOfArrival = (transfer: TransferDoc): Entry => ({
  ...entry(transfer, "arrived", [
    debit(bank(transfer.buildingId), transfer.amount),
    credit(unallocated(transfer.buildingId), transfer.amount),
  ]),
  movedOn: transfer.day,
});

/** Posts a match to an invoice, or its reversal. The transfer's version distinguishes repeated decisions. */
export function entryOfDecision(transfer: TransferDoc, invoice: InvoiceDoc): Entry {
  const { status, version, buildingId, amount } = transfer;
  const [from, to] = status === "matched" ? [debit, credit] : [credit, debit];
  const lines = [
    from(unallocated(buildingId), amount),
    to(receivable(invoice.account), amount),
  ];
  const what = status === "matched" ? "matched" : "released";
  const about = entry(transfer, what, lines, invoice);
  return { ...about, cause: `${about.cause}/${version}` };
}

/** Pure. @throws OtherCurrencyError */
export function settled(
  transfer: TransferDoc,
  invoice: InvoiceDoc,
  now: Date,
): { transfer: TransferDoc; invoice: InvoiceDoc } {
  if (transfer.currency !== invoice.currency)
    throw new OtherCurrencyError(transfer.currency, invoice.currency);
  const { account, _id: invoiceId } = invoice;
  const version = transfer.version + 1;
  return {
    transfer: {
      ...transfer,
      status: "matched",
      invoiceId,
      account,
      version,
      updatedAt: now,
    },
    invoice: receive(invoice, transfer.amount, now),
  };
}

/** Reopens a transfer for matching. Pure. @param invoice the one it was matched to */
export function released(
  transfer: TransferDoc,
  invoice: InvoiceDoc | null,
  now: Date,
): { transfer: TransferDoc; invoice: InvoiceDoc | null } {
  const version = transfer.version + 1;
  return {
    transfer: { ...transfer, status: "open", invoiceId: null, version, updatedAt: now },
    invoice: invoice && receive(invoice, -transfer.amount, now),
  };
}

/** Updates existing transfers in one bulk write. */
export async function saveTransfers(
  tx: Tx<"billing">,
  ...transfers: readonly TransferDoc[]
): Promise<void> {
  await tx.collection<TransferDoc>(TRANSFERS).bulkWrite(
    transfers.map(({ _id, ...fields }) => ({
      updateOne: { filter: { _id }, update: { $set: fields } },
    })),
  );
}
