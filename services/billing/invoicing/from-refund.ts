/** Issues a credit note for a refund, except for the part that returns an overpayment. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import type { PaymentDoc, RefundDoc } from "../payments/model.ts";
import { newCreditNote } from "./credit-note.ts";
import { InvoiceComingError } from "./errors.ts";
import { invoiceJob, sourceOfPayment } from "./from-payment.ts";
import { issueAll } from "./issue.ts";
import { credit, type InvoiceDoc, receive, restOf } from "./model.ts";
import { WORDS } from "./pdf/words.ts";
import { findSettings, INVOICES } from "./repository.ts";
import { saveSettled } from "./save-settled.ts";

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

/** The part of a refund to credit against the invoice. Returning an overpayment needs no credit note. Pure. */
function creditOfRefund(invoice: InvoiceDoc, amount: number): number {
  const tooMuch = Math.max(0, -restOf(invoice));
  return Math.min(Math.max(0, amount - tooMuch), invoice.total - invoice.credited);
}

export const creditRefund: JobKind<"billing", RefundJob> = {
  kind: KIND,
  run:
    async ({ data }): Promise<Settle<"billing">> =>
    (tx) =>
      creditOnce(tx, data),
  ...untilDone,
};

async function creditOnce(
  tx: Tx<"billing">,
  { refundId, paymentId, amount, invoiceId }: RefundJob,
): Promise<void> {
  const invoices = tx.collection<InvoiceDoc>(INVOICES);
  const source = `refund/${refundId}`;
  const invoice = await invoices.findOne(
    invoiceId ? { _id: invoiceId } : { source: sourceOfPayment(paymentId) },
  );
  if (!invoice) {
    const { kind, key } = invoiceJob(paymentId);
    if (await tx.collection<JobDoc>(JOBS).findOne({ _id: `${kind}/${key}` }))
      throw new InvoiceComingError();
    return;
  }
  if (invoice.refundIds?.includes(refundId)) return;
  if (await invoices.findOne({ source }, { projection: { _id: 1 } })) return;
  const back = creditOfRefund(invoice, amount);
  const after = receive(invoice, -amount, tx.now);
  if (back === 0) {
    await saveSettled(tx, after);
    return;
  }
  const settings = await findSettings(tx, invoice.buildingId);
  const text = WORDS[invoice.language].refund;
  const note = newCreditNote(
    invoice,
    { id: newId(), amount: back, text, source },
    tx.now,
  );
  await saveSettled(tx, credit(after, back, tx.now));
  await issueAll(tx, { settings, kind: "credit_note", drafts: [note] });
}
