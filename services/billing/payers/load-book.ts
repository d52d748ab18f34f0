/** Creates an `AccountBook`, the in-memory copy of some payer accounts, for changing the payments of invoices. */
import type { InvoiceDoc } from "../invoices/model.ts";
import { AccountBook } from "./book.ts";
import { loadAccounts, loadAllocations } from "./load.ts";
import { ensureMigrated } from "./migrate-invoices.ts";
import type { Writer } from "./repository.ts";

/** Returns a book that contains the invoices, their payer accounts and their allocations. */
export async function loadBook(
  tx: Writer,
  storedInvoices: readonly InvoiceDoc[],
): Promise<AccountBook> {
  const book = new AccountBook(tx.now);
  const invoices = await ensureMigrated(tx, storedInvoices);
  book.invoices.load(invoices);
  await loadAccounts(
    tx,
    book,
    invoices.flatMap(({ accountId }) => accountId ?? []),
  );
  await loadAllocations(
    tx,
    book,
    invoices.map(({ _id }) => _id),
  );
  return book;
}

export async function loadBookWithInvoice(
  tx: Writer,
  storedInvoice: InvoiceDoc,
): Promise<{ book: AccountBook; invoice: InvoiceDoc }> {
  const book = await loadBook(tx, [storedInvoice]);
  return { book, invoice: book.invoices.get(storedInvoice._id) };
}
