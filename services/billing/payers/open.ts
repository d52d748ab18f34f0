/** Begins the work on a book. */
import type { InvoiceDoc } from "../invoicing/model.ts";
import { upToDate } from "./adopt.ts";
import { Book } from "./book.ts";
import { loadAccounts, loadAllocations } from "./load.ts";
import type { Writer } from "./repository.ts";

/** A book with one invoice, its account and its allocations. */
export async function bookOf(
  tx: Writer,
  stored: InvoiceDoc,
): Promise<{ book: Book; invoice: InvoiceDoc }> {
  const book = new Book(tx.now);
  book.invoices.load(await upToDate(tx, [stored]));
  const invoice = book.invoices.get(stored._id);
  await loadAccounts(tx, book, invoice.accountId ? [invoice.accountId] : []);
  await loadAllocations(tx, book, [invoice._id]);
  return { book, invoice };
}
