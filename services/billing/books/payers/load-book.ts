/** Creates an `AccountBook`, the in-memory copy of some payer accounts, for changing the payments of invoices. */
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { AccountBook } from "./book.ts";
import { loadAccounts, loadAllocations } from "./load.ts";
import type { AccountsTx } from "./repository.ts";

/** Returns an in-memory working copy of the invoices, their payer accounts, and the allocations of payments to them. */
export async function loadAccountBook(
  tx: AccountsTx,
  invoices: readonly InvoiceDoc[],
): Promise<AccountBook> {
  const accountBook = new AccountBook(tx.now);
  accountBook.invoices.load(invoices);
  await loadAccounts(
    tx,
    accountBook,
    invoices.flatMap(({ accountId }) => accountId ?? []),
  );
  await loadAllocations(
    tx,
    accountBook,
    invoices.map(({ _id }) => _id),
  );
  return accountBook;
}

export async function loadAccountBookWithInvoice(
  tx: AccountsTx,
  storedInvoice: InvoiceDoc,
): Promise<{ book: AccountBook; invoice: InvoiceDoc }> {
  const accountBook = await loadAccountBook(tx, [storedInvoice]);
  return { book: accountBook, invoice: accountBook.invoices.get(storedInvoice._id) };
}
