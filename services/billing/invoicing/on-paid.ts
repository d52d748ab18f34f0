/** Invoicing's hooks for payments, refunds and personal data. */
import type { MoneyHooks } from "../money-hooks.ts";
import { forgetInInvoices } from "./forget.ts";
import { invoiceJob } from "./from-payment.ts";
import { creditJob } from "./from-refund.ts";

export const invoicingHooks: MoneyHooks = {
  async paid(tx, payment) {
    // A marketplace job is invoiced on completion instead.
    if (payment.subject.type === "booking") await tx.schedule(invoiceJob(payment._id));
  },
  refunded: (tx, payment, refund) => tx.schedule(creditJob(payment, refund)),
  forgotten: forgetInInvoices,
};
