/** Invoicing's hooks for payments, refunds and personal data. */
import { FEE_UNITS, type FeeUnitDoc } from "../fees/repository.ts";
import type { MoneyHooks } from "../money-hooks.ts";
import { invoiceJob } from "./from-payment.ts";
import { creditJob } from "./from-refund.ts";
import { type InvoiceDoc, receive } from "./model.ts";
import { INVOICES, invoices, ownInvoices } from "./repository.ts";
import { saveSettled } from "./save-settled.ts";
import { viewInvoice } from "./view.ts";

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
  /** Invoices must by law be retained with name and address; only their link to the account is removed. */
  async forgotten(tx, userId) {
    await tx
      .collection<FeeUnitDoc>(FEE_UNITS)
      .updateMany(
        { "holders.payerId": userId },
        { $set: { "holders.$[gone].payerId": null } },
        { arrayFilters: [{ "gone.payerId": userId }] },
      );
    await tx
      .collection<InvoiceDoc>(INVOICES)
      .updateMany({ payerId: userId }, { $set: { payerId: null }, $inc: { version: 1 } });
    await tx
      .collection<InvoiceDoc>(INVOICES)
      .updateMany(
        { "soldBy.userId": userId },
        { $set: { "soldBy.userId": null }, $inc: { version: 1 } },
      );
  },
  async exported(db, userId) {
    const found = await invoices(db)
      .find(ownInvoices(userId), { sort: { _id: 1 } })
      .toArray();
    return found.map(viewInvoice);
  },
};
