/**
 * Moves payments back to older debts after a wrong receipt is reversed. For example, a wrong receipt paid January's
 * invoice, so Ann's real payment went to February's. When the wrong receipt is reversed, her payment moves to January.
 * An allocation that a payer or a manager has chosen is never moved.
 */
import type { AccountBook } from "./book.ts";
import { loadAllocations, loadInto } from "./load.ts";
import { allocations, type Writer } from "./repository.ts";

export async function reallocate(tx: Writer, book: AccountBook): Promise<void> {
  if (book.reopenedDebtIds.size === 0) return;
  const debts = book
    .listOpenDebts()
    .filter(({ target }) => book.reopenedDebtIds.has(target.id));
  const automaticAllocations = await loadInto(tx, allocations, book.allocations, {
    accountId: { $in: debts.flatMap(({ accountId }) => accountId ?? []) },
    isAutomatic: true,
    "target.type": "invoice",
  });
  await loadAllocations(
    tx,
    book,
    automaticAllocations.map(({ itemId }) => itemId),
  );
  const newestFirst = automaticAllocations
    .map((allocation) => ({
      ...allocation,
      ageKey: book.getDebt(allocation.target.id).ageKey,
    }))
    .sort((a, b) => (a.ageKey < b.ageKey ? 1 : -1));
  for (const { accountId, currency, ageKey, target } of debts)
    for (const allocation of newestFirst)
      if (
        allocation.accountId === accountId &&
        allocation.currency === currency &&
        allocation.ageKey > ageKey
      )
        book.redirect(allocation._id, target.id);
}
