/** Tells which debts were paid by a day, as if all money had been entered on its own day. Pure. */
import type { AllocationDoc } from "../payers/item.ts";

/** A debt or a receipt, less what was credited or taken back. */
export interface DatedAmount {
  id: string;
  day: string;
  amount: number;
}

/**
 * Money pays what its payer or a manager has chosen, if that existed on its day, and else the oldest debts.
 * @param debts the oldest first @returns their ids
 */
export function listPaidBy(
  day: string,
  debts: readonly DatedAmount[],
  receipts: readonly DatedAmount[],
  allocations: readonly Pick<
    AllocationDoc,
    "itemId" | "target" | "amount" | "isAutomatic"
  >[],
): string[] {
  const open = new Map(debts.map((debt) => [debt.id, { ...debt }]));
  const received = new Map(
    receipts.flatMap((one) => (one.day <= day ? [[one.id, one] as const] : [])),
  );
  let free = [...received.values()].reduce((sum, { amount }) => sum + amount, 0);
  for (const { itemId, target, amount, isAutomatic } of allocations) {
    const [receipt, debt] = [received.get(itemId), open.get(target.id)];
    if (isAutomatic || !receipt || !debt || debt.day > receipt.day) continue;
    debt.amount -= amount;
    free -= amount;
  }
  return [...open.values()].flatMap(({ id, amount }) => {
    free -= amount;
    return amount <= 0 || free >= 0 ? id : [];
  });
}
