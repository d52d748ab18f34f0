/** Begins the work on a book. */
import type { InvoiceDoc } from "../invoices/model.ts";
import { upToDate } from "./adopt.ts";
import { Book } from "./book.ts";
import { loadAccounts, loadAllocations } from "./load.ts";
import type { Writer } from "./repository.ts";

/** A book with these invoices, their accounts and their allocations. */
export async function openBook(tx: Writer, stored: readonly InvoiceDoc[]): Promise<Book> {
  const book = new Book(tx.now);
  const invoices = await upToDate(tx, stored);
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

export async function bookOf(
  tx: Writer,
  stored: InvoiceDoc,
): Promise<{ book: Book; invoice: InvoiceDoc }> {
  const book = await openBook(tx, [stored]);
  return { book, invoice: book.invoices.get(stored._id) };
}
