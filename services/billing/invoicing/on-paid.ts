/** Invoicing's hooks for payments, refunds and personal data. */
import type { MoneyHooks } from "../money-hooks.ts";
import { forgetInInvoices } from "./forget.ts";
import { invoiceJob } from "./from-payment.ts";
import { creditJob } from "./from-refund.ts";
import { type InvoiceDoc, receive } from "./model.ts";
import { INVOICES } from "./repository.ts";
import { saveSettled } from "./save-settled.ts";

export const invoicingHooks: MoneyHooks = {
  async paid(tx, payment) {
    const { subject, amount } = payment;
    // A marketplace job is invoiced on completion instead.
    if (subject.type === "booking") return tx.schedule(invoiceJob(payment._id));
    if (subject.type !== "invoice") return;
    const invoice = await tx
      .collection<InvoiceDoc>(INVOICES)
      .findOne({ _id: subject.id });
    if (invoice) await saveSettled(tx, receive(invoice, amount, tx.now));
  },
  refunded: (tx, payment, refund) => tx.schedule(creditJob(payment, refund)),
  forgotten: forgetInInvoices,
};
