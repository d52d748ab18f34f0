/**
 * Handles returned payments for invoices in a service provider's name, which belong to no payer account. If the bank
 * returns such a payment, the debt becomes an item on the payer's account. The invoice then shows that item's open
 * amount as unpaid, so that the payer can pay it again.
 */
import type { DbOrTx } from "#shared/mongo/collection";
import {
  applyPayment,
  getSourcePaymentId,
  type InvoiceDoc,
} from "../../documents/invoices/model.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { AccountBook } from "./book.ts";
import type { ItemDoc } from "./item.ts";
import { loadAccounts, loadInto, loadItems } from "./load.ts";
import { type AccountsTx, items } from "./repository.ts";

const buildReturnsFilter = (paymentId: string) => ({
  paymentId,
  kind: "return" as const,
});
const sumOpen = (items: readonly ItemDoc[]): number =>
  items.reduce((sum, { open }) => sum + open, 0);

/**
 * Returns what the payer still owes on the debts of the kind `return`, which are created when the bank takes back a
 * payment. Invoices that became unpaid again because of the returned payment are not included.
 */
export const loadUnpaidReturnAmount = async (
  source: DbOrTx,
  paymentId: string,
): Promise<number> =>
  sumOpen(await items(source).find(buildReturnsFilter(paymentId)).toArray());

/**
 * Returns the payer account that receives a payment for the invoice, and the debts that the payment settles. Normally
 * the only debt is the invoice itself. An invoice in a service provider's name is prepaid, and is owed only if the bank
 * has returned that payment. Its debts are then the items for the return, which are loaded into `accountBook`.
 */
export async function loadInvoiceDebts(
  tx: AccountsTx,
  accountBook: AccountBook,
  invoice: InvoiceDoc,
): Promise<{ accountId: string | undefined; debtIds: string[] }> {
  const paymentId = invoice.soldBy && getSourcePaymentId(invoice);
  if (!paymentId) return { accountId: invoice.accountId, debtIds: [invoice._id] };
  const returns = await loadItems(tx, accountBook, buildReturnsFilter(paymentId));
  const accountIds = returns.map(({ accountId }) => accountId);
  await loadAccounts(tx, accountBook, accountIds);
  return { accountId: accountIds[0], debtIds: returns.map(({ _id }) => _id) };
}

/**
 * Updates the paid amount of invoices in a service provider's name after the items for their returned payments have
 * changed.
 */
export async function syncProviderInvoices(
  tx: AccountsTx,
  accountBook: AccountBook,
): Promise<void> {
  const paymentIds = accountBook.items.changed.flatMap(({ kind, paymentId }) =>
    kind === "return" && paymentId ? paymentId : [],
  );
  for (const paymentId of new Set(paymentIds)) {
    const [sale] = await loadInto(tx, invoices, accountBook.invoices, {
      source: `payment/${paymentId}`,
    });
    if (!sale?.soldBy) continue;
    await loadItems(tx, accountBook, buildReturnsFilter(paymentId));
    const open = sumOpen(
      accountBook.items.all.filter((item) => item.paymentId === paymentId),
    );
    const paid = Math.max(0, sale.total - sale.credited - open);
    if (paid !== sale.paid)
      accountBook.invoices.put(applyPayment(sale, paid - sale.paid, accountBook.now));
  }
}
