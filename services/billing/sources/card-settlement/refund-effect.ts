/** Works out in memory what a refund would do to the payer's invoices. Nothing is saved. */
import type { Tx } from "#backbone";
import type { ResultOf } from "#shared/contract";
import { loadCredits } from "../../books/payers/load.ts";
import { loadAccountBookWithInvoice } from "../../books/payers/load-book.ts";
import type { PaymentDoc, RefundReason } from "../../documents/card-payments/model.ts";
import { deductRefund } from "./credit-refund.ts";
import { findPaymentInvoice, loadCardItems } from "./payer-items.ts";

type Preview = ResultOf<"billing.previewRefund">;

/** Returns the payer's credit, and the effect of the refund if one is given. */
export async function previewEffect(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  refund: { amount: number; reason: RefundReason } | undefined,
): Promise<Pick<Preview, "credit" | "effect">> {
  const { _id: paymentId, subject, currency } = payment;
  const storedInvoice = await findPaymentInvoice(tx, payment);
  if (!storedInvoice) return refund ? { effect: { creditNote: 0, reopened: [] } } : {};
  const { book, invoice } = await loadAccountBookWithInvoice(tx, storedInvoice);
  const { receipt } = await loadCardItems(tx, book, paymentId);
  await loadCredits(tx, book, receipt ? [receipt.accountId] : []);
  const credit = book
    .listCredits()
    .filter((item) => item.accountId === receipt?.accountId && item.currency === currency)
    .reduce((sum, { open }) => sum + open, 0);
  const creditField = credit > 0 && { credit };
  if (!refund) return { ...creditField };
  const debtsBefore = new Map(book.listOpenDebts().map((debt) => [debt.target.id, debt]));
  const { creditAmount } = await deductRefund(tx, book, invoice, {
    ...refund,
    paymentId,
    subject,
  });
  if (creditAmount > 0) book.credit(invoice._id, creditAmount);
  book.settle();
  const reopened = book
    .listOpenDebts()
    .filter(({ target, open }) => open > (debtsBefore.get(target.id)?.open ?? 0))
    .map(({ target, open: rest }) => ({
      id: target.id,
      number: book.invoices.find(target.id)?.number ?? null,
      rest,
    }));
  return { ...creditField, effect: { creditNote: creditAmount, reopened } };
}
