/**
 * Determines which debts were paid by a given day, as if every payment had been entered on the day on which it was
 * made. This file does not access the database.
 */
import type { AllocationDoc } from "../../books/payers/item.ts";

/** A debt or a receipt. `amount` excludes what was credited or reversed. */
export interface DatedAmount {
  id: string;
  day: string;
  amount: number;
}

/**
 * Returns the ids of the debts that were fully paid by `day`. A receipt first pays the debt that the payer or a manager
 * chose for it, if that debt existed on the receipt's day. All other money pays the oldest debts.
 * @param debts sorted oldest first
 */
export function listPaidDebtIds(
  day: string,
  debts: readonly DatedAmount[],
  receipts: readonly DatedAmount[],
  allocations: readonly Pick<
    AllocationDoc,
    "itemId" | "target" | "amount" | "isAutomatic"
  >[],
): string[] {
  const openDebts = new Map(debts.map((debt) => [debt.id, { ...debt }]));
  const receiptsById = new Map(
    receipts.flatMap((receipt) =>
      receipt.day <= day ? [[receipt.id, receipt] as const] : [],
    ),
  );
  let unallocatedAmount = [...receiptsById.values()].reduce(
    (sum, { amount }) => sum + amount,
    0,
  );
  for (const { itemId, target, amount, isAutomatic } of allocations) {
    const [receipt, debt] = [receiptsById.get(itemId), openDebts.get(target.id)];
    if (isAutomatic || !receipt || !debt || debt.day > receipt.day) continue;
    debt.amount -= amount;
    unallocatedAmount -= amount;
  }
  return [...openDebts.values()].flatMap(({ id, amount }) => {
    unallocatedAmount -= amount;
    return amount <= 0 || unallocatedAmount >= 0 ? id : [];
  });
}
