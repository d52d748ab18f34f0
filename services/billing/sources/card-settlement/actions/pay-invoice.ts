import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { viewPayment } from "../../../documents/card-payments/model.ts";
import { startPayment } from "../../../documents/card-payments/start.ts";
import { getPayableAmount } from "../../../documents/invoices/model.ts";
import { invoices } from "../../../documents/invoices/repository.ts";

/**
 * Creates an online payment for the unpaid amount of an invoice. Only the invoice's payer may do this, although
 * managers can see the invoice too.
 */
export const payInvoice = implement(
  "billing.payInvoice",
  async ({ params: { id }, actor, store, ifMatch }) => {
    return store.inTransaction(async (tx) => {
      const invoice = await invoices(tx).findOne({ _id: id });
      if (!invoice || invoice.payerId !== actor.userId || invoice.number === null)
        throw new NotFoundError("The invoice");
      checkVersion(invoice, ifMatch);
      const { buildingId, currency } = invoice;
      const charge = {
        subject: { type: "invoice" as const, id },
        payerId: actor.userId,
        buildingId,
        currency,
      };
      const amount = getPayableAmount(invoice);
      await invoices(tx).updateOne({ _id: id }, { $set: { cardAt: tx.now } });
      return viewPayment(await startPayment(tx, { ...charge, amount, expiresAt: null }));
    });
  },
);
