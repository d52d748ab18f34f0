/** Issues a credit note for a refund, except for the part that returns an overpayment. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { newCreditNote } from "../invoices/credit-note.ts";
import { InvoiceComingError } from "../invoices/errors.ts";
import { applyPayment, computeOutstanding, type InvoiceDoc } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { issueAll } from "../issuing/issue.ts";
import type { AccountBook } from "../payers/book.ts";
import { commitBook } from "../payers/close.ts";
import { loadBookWithInvoice } from "../payers/open.ts";
import { invoiceJob, sourceOfPayment } from "./invoice-payment.ts";
import { addReturn, loadCard } from "./payer-items.ts";

const KIND = "credit-refund";

export interface RefundJob {
  refundId: string;
  paymentId: string;
  amount: number;
  /** Set if the payment was for an existing invoice; null if the invoice is created from the payment. */
  invoiceId: string | null;
}

export const creditJob = (payment: PaymentDoc, { _id: refundId, amount }: RefundDoc) => {
  const invoiceId = payment.subject.type === "invoice" ? payment.subject.id : null;
  return {
    kind: KIND,
    key: refundId,
    data: { refundId, paymentId: payment._id, amount, invoiceId },
  };
};

/**
 * Takes a refund out of the payment's receipt: first what is credit or pays other invoices, which needs no credit note.
 * @returns the part to credit against the invoice
 */
async function takeRefund(
  tx: Tx<"billing">,
  book: AccountBook,
  invoice: InvoiceDoc,
  { refundId, paymentId, amount }: RefundJob,
): Promise<number> {
  const { _id, soldBy, total, credited, paid } = invoice;
  const { receipt } = await loadCard(tx, book, paymentId);
  // The first payment of a provider's sale is on no account.
  if (soldBy && !receipt) {
    book.invoices.put(applyPayment(invoice, -amount, tx.now));
    const tooMuch = Math.max(0, -computeOutstanding(invoice));
    return Math.min(Math.max(0, amount - tooMuch), total - credited);
  }
  const taken = receipt ? book.takeBack(receipt._id, amount, _id) : 0;
  const payment = await payments(tx).findOne({ _id: paymentId });
  if (payment) await addReturn(tx, book, payment, amount - taken);
  const refund = await refunds(tx).findOne({ _id: refundId });
  // A cancelled booking is not owed, whichever money has paid its invoice by now.
  if (refund?.subject.type === "booking" && refund.reason === "cancellation")
    return Math.min(amount, total - credited);
  // The invoice is still owed, and the other payment pays it, whenever that is entered.
  if (refund?.subject.type === "invoice" && refund.reason === "duplicate") return 0;
  return paid - book.invoices.get(_id).paid;
}

export const creditRefund: JobKind<"billing", RefundJob> = {
  kind: KIND,
  run:
    async ({ data }): Promise<Settle<"billing">> =>
    (tx) =>
      creditOnce(tx, data),
  ...untilDone,
};

async function creditOnce(tx: Tx<"billing">, job: RefundJob): Promise<void> {
  const { refundId, paymentId, invoiceId } = job;
  const source = `refund/${refundId}`;
  const stored = await invoices(tx).findOne(
    invoiceId ? { _id: invoiceId } : { source: sourceOfPayment(paymentId) },
  );
  if (!stored) {
    const { kind, key } = invoiceJob(paymentId);
    if (await tx.collection<JobDoc>(JOBS).findOne({ _id: `${kind}/${key}` }))
      throw new InvoiceComingError();
    return;
  }
  if (stored.refundIds?.includes(refundId)) return;
  if (await invoices(tx).findOne({ source }, { projection: { _id: 1 } })) return;
  const { book, invoice } = await loadBookWithInvoice(tx, stored);
  const back = await takeRefund(tx, book, invoice, job);
  if (back > 0) book.credit(invoice._id, back);
  await commitBook(tx, book);
  if (back === 0) return;
  const settings = await findSettings(tx, invoice.buildingId);
  const text = invoiceWords(invoice.language).refund;
  const note = newCreditNote(
    invoice,
    { id: newId(), amount: back, text, source },
    tx.now,
  );
  await issueAll(tx, { settings, kind: "credit_note", drafts: [note] });
}
