/** Opens an invoice again when its payment is taken back. */
import type { MoneyHooks } from "../money-hooks.ts";
import { sourceOfPayment } from "./from-payment.ts";
import { type InvoiceDoc, receive } from "./model.ts";
import { INVOICES } from "./repository.ts";
import { saveSettled } from "./save-settled.ts";

export const reopenHooks: MoneyHooks = {
  async returned(tx, { _id, subject }, amount) {
    const invoice = await tx
      .collection<InvoiceDoc>(INVOICES)
      .findOne(
        subject.type === "invoice"
          ? { _id: subject.id }
          : { source: sourceOfPayment(_id) },
      );
    if (invoice) await saveSettled(tx, receive(invoice, -amount, tx.now));
  },
};
