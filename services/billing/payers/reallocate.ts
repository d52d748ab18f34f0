/**
 * While a mistaken receipt pays a debt, other money goes to later invoices. When the mistake is undone, that money moves
 * to the older debt, unless a payer or a manager has chosen its invoice.
 */
import type { Book } from "./book.ts";
import { loadAllocations, loadInto } from "./load.ts";
import { allocations, type Writer } from "./repository.ts";

export async function reallocate(tx: Writer, book: Book): Promise<void> {
  if (book.reopened.size === 0) return;
  const debts = book.debts().filter(({ target }) => book.reopened.has(target.id));
  const automatic = await loadInto(tx, allocations, book.allocations, {
    accountId: { $in: debts.flatMap(({ accountId }) => accountId ?? []) },
    isAutomatic: true,
    "target.type": "invoice",
  });
  await loadAllocations(
    tx,
    book,
    automatic.map(({ itemId }) => itemId),
  );
  const newestFirst = automatic
    .map((one) => ({ ...one, age: book.debt(one.target.id).age }))
    .sort((a, b) => (a.age < b.age ? 1 : -1));
  for (const { accountId, currency, age, target } of debts)
    for (const one of newestFirst)
      if (one.accountId === accountId && one.currency === currency && one.age > age)
        book.redirect(one._id, target.id);
}
