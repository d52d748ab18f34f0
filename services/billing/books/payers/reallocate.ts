/**
 * Moves payments back to older debts after a wrong receipt is reversed. For example, a wrong receipt paid January's
 * invoice, so Ann's real payment went to February's. When the wrong receipt is reversed, her payment moves to January.
 * An allocation that a payer or a manager has chosen is never moved.
 */
import type { AccountBook } from "./book.ts";
import { loadAllocations, loadInto } from "./load.ts";
import { type AccountsTx, allocations } from "./repository.ts";

export async function reallocate(
  tx: AccountsTx,
  accountBook: AccountBook,
): Promise<void> {
  if (accountBook.reopenedDebtIds.size === 0) return;
  const debts = accountBook
    .listOpenDebts()
    .filter(({ target }) => accountBook.reopenedDebtIds.has(target.id));
  const automaticAllocations = await loadInto(tx, allocations, accountBook.allocations, {
    accountId: { $in: debts.flatMap(({ accountId }) => accountId ?? []) },
    isAutomatic: true,
    "target.type": "invoice",
  });
  await loadAllocations(
    tx,
    accountBook,
    automaticAllocations.map(({ itemId }) => itemId),
  );
  const newestFirst = automaticAllocations
    .map((allocation) => ({
      ...allocation,
      ageKey: accountBook.getDebt(allocation.target.id).ageKey,
    }))
    .sort((a, b) => (a.ageKey < b.ageKey ? 1 : -1));
  for (const { accountId, currency, ageKey, target } of debts)
    for (const allocation of newestFirst)
      if (
        allocation.accountId === accountId &&
        allocation.currency === currency &&
        allocation.ageKey > ageKey
      )
        accountBook.redirect(allocation._id, target.id);
}
