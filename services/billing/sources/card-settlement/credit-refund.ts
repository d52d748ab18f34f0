/** Issues a credit note for a refund, except for the part that returns an overpayment. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import { issueAll } from "../../books/issuing/issue.ts";
import type { AccountBook } from "../../books/payers/book.ts";
import { commitAccountBook } from "../../books/payers/commit-book.ts";
import { loadAccountBookWithInvoice } from "../../books/payers/load-book.ts";
import type { PaymentDoc, RefundDoc } from "../../documents/card-payments/model.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { newCreditNote } from "../../documents/invoices/credit-note.ts";
import { InvoiceComingError } from "../../documents/invoices/errors.ts";
import {
  applyPayment,
  computeOutstanding,
  type InvoiceDoc,
} from "../../documents/invoices/model.ts";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import {
  findSettings,
  invoices,
  loadCreditNotes,
} from "../../documents/invoices/repository.ts";
import { buildInvoiceJob, toInvoiceSource } from "./invoice-payment.ts";
import { addReturnDebt, loadCardItems } from "./payer-items.ts";

const JOB_KIND = "credit-refund";

export interface CreditJobData {
  refundId: string;
  paymentId: string;
  amount: number;
  /**
   * The id of the invoice that the payment paid. Null for a booking or job, whose invoice is created after the payment.
   */
  invoiceId: string | null;
}

export const buildCreditJob = (
  payment: PaymentDoc,
  { _id: refundId, amount }: RefundDoc,
) => {
  const invoiceId = payment.subject.type === "invoice" ? payment.subject.id : null;
  return {
    kind: JOB_KIND,
    key: refundId,
    data: { refundId, paymentId: payment._id, amount, invoiceId },
  };
};

/**
 * Deducts a refund from the money that the payment has added to the payer's account (its receipt). The parts of the
 * receipt that are unused or pay other invoices are deducted first, because refunding them needs no credit note for
 * this invoice.
 * @returns the amount of the credit note that the invoice needs, and the part of the refund that exceeds the receipt
 */
export async function deductRefund(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  invoice: InvoiceDoc,
  refund: Pick<RefundDoc, "paymentId" | "amount"> &
    Partial<Pick<RefundDoc, "subject" | "reason">>,
): Promise<{ creditAmount: number; excess: number }> {
  const { _id, soldBy, total, credited, paid } = invoice;
  const { paymentId, amount, subject, reason } = refund;
  const { receipt } = await loadCardItems(tx, accountBook, paymentId);
  // On a service provider's invoice (`soldBy`), the customer's original card payment is recorded only on the invoice
  // and not on a payer account. So the refund is deducted directly from the invoice's paid amount.
  if (soldBy && !receipt) {
    accountBook.invoices.put(applyPayment(invoice, -amount, tx.now));
    const overpaidAmount = Math.max(0, -computeOutstanding(invoice));
    const creditAmount = Math.min(Math.max(0, amount - overpaidAmount), total - credited);
    return { creditAmount, excess: 0 };
  }
  const excess = amount - (receipt ? accountBook.takeBack(receipt._id, amount, _id) : 0);
  // The payer owes nothing for the cancelled part of a booking. So the credit note covers the whole refund, even if
  // another payment has paid the invoice by now.
  if (subject?.type === "booking" && reason === "cancellation")
    return { creditAmount: Math.min(amount, total - credited), excess };
  // A refund of a duplicate payment gets no credit note. The invoice is still owed, and the other payment pays it, even
  // if that payment is recorded later.
  if (subject?.type === "invoice" && reason === "duplicate")
    return { creditAmount: 0, excess };
  return { creditAmount: paid - accountBook.invoices.get(_id).paid, excess };
}

export const creditRefundJob: JobKind<"billing", CreditJobData> = {
  kind: JOB_KIND,
  run:
    async ({ data }): Promise<Settle<"billing">> =>
    (tx) =>
      issueCreditNote(tx, data),
  ...untilDone,
};

async function issueCreditNote(tx: Tx<"billing">, job: CreditJobData): Promise<void> {
  const { refundId, paymentId, invoiceId } = job;
  const source = `refund/${refundId}`;
  const storedInvoice = await invoices(tx).findOne(
    invoiceId ? { _id: invoiceId } : { source: toInvoiceSource(paymentId) },
  );
  if (!storedInvoice) {
    const { kind, key } = buildInvoiceJob(paymentId);
    if (await tx.collection<JobDoc>(JOBS).findOne({ _id: `${kind}/${key}` }))
      throw new InvoiceComingError();
    return;
  }
  if (storedInvoice.refundIds?.includes(refundId)) return;
  if (await invoices(tx).findOne({ source }, { projection: { _id: 1 } })) return;
  const { book: accountBook, invoice } = await loadAccountBookWithInvoice(
    tx,
    storedInvoice,
  );
  const refund = { ...(await refunds(tx).findOne({ _id: refundId })), ...job };
  const { creditAmount, excess } = await deductRefund(tx, accountBook, invoice, refund);
  const payment = await payments(tx).findOne({ _id: paymentId });
  if (payment) await addReturnDebt(tx, accountBook, payment, excess);
  if (creditAmount > 0) accountBook.credit(invoice._id, creditAmount);
  await commitAccountBook(tx, accountBook);
  if (creditAmount === 0) return;
  const settings = await findSettings(tx, invoice.buildingId);
  const text = invoiceWords(invoice.language).refund;
  const earlierNotes = (await loadCreditNotes(tx, [invoice])).get(invoice._id);
  const creditNote = newCreditNote(
    invoice,
    { id: newId(), amount: creditAmount, text, source, earlierNotes },
    tx.now,
  );
  await issueAll(tx, { settings, kind: "credit_note", drafts: [creditNote] });
}
