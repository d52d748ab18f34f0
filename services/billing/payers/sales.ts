/**
 * The invoice of a provider's sale is on no account. If its payment is returned, the debt is an item of the payer's
 * account, and the invoice is open by as much as that item, so that the payer can pay it again.
 */
import { type InvoiceDoc, paymentIdOf, receive } from "../invoices/model.ts";
import { invoices } from "../invoices/repository.ts";
import type { Book } from "./book.ts";
import type { ItemDoc } from "./item.ts";
import { loadAccounts, loadInto, loadItems } from "./load.ts";
import { items, type Writer } from "./repository.ts";

const returnsOf = (paymentId: string) => ({ paymentId, kind: "return" as const });
const openOf = (items: readonly ItemDoc[]): number =>
  items.reduce((sum, { open }) => sum + open, 0);

/** What the payer still owes of a payment's returns, apart from reopened invoices of the building. */
export const stillOwed = async (tx: Writer, paymentId: string): Promise<number> =>
  openOf(await items(tx).find(returnsOf(paymentId)).toArray());

/** @returns the account that takes money for the invoice, and the debts that it pays; the book has them */
export async function debtsOf(
  tx: Writer,
  book: Book,
  invoice: InvoiceDoc,
): Promise<{ accountId: string | undefined; debtIds: string[] }> {
  const paymentId = invoice.soldBy && paymentIdOf(invoice);
  if (!paymentId) return { accountId: invoice.accountId, debtIds: [invoice._id] };
  const returns = await loadItems(tx, book, returnsOf(paymentId));
  const accountIds = returns.map(({ accountId }) => accountId);
  await loadAccounts(tx, book, accountIds);
  return { accountId: accountIds[0], debtIds: returns.map(({ _id }) => _id) };
}

/** Brings the invoices of sales in line with the returns that have changed in the book. */
export async function followSales(tx: Writer, book: Book): Promise<void> {
  const paymentIds = book.items.changed.flatMap(({ kind, paymentId }) =>
    kind === "return" && paymentId ? paymentId : [],
  );
  for (const paymentId of new Set(paymentIds)) {
    const [sale] = await loadInto(tx, invoices, book.invoices, {
      source: `payment/${paymentId}`,
    });
    if (!sale?.soldBy) continue;
    await loadItems(tx, book, returnsOf(paymentId));
    const open = openOf(book.items.all.filter((one) => one.paymentId === paymentId));
    const paid = Math.max(0, sale.total - sale.credited - open);
    if (paid !== sale.paid) book.invoices.put(receive(sale, paid - sale.paid, book.now));
  }
}
