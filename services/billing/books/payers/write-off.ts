/**
 * Write-offs of debts that will not be paid. A write-off is allocated to debts like a receipt, but it is not money, so
 * an unused part never becomes credit.
 */

import type { Tx } from "#backbone";
import { sumByDay } from "../../documents/bank-files/chain.ts";
import { sumAmounts } from "../../documents/bank-files/parsed-statement.ts";
import { toLocalDay } from "../../documents/basics/days.ts";
import { findOwedSince, type InvoiceDoc } from "../../documents/invoices/model.ts";
import { postEntries, postings } from "../ledger/postings.ts";
import { buildPostingsFilter } from "./balances.ts";
import type { AccountBook, Debt } from "./book.ts";
import { WriteOffAboveDebtError } from "./errors.ts";
import {
  type AllocationDoc,
  buildManualEntry,
  type ItemDoc,
  type NewItem,
  newItem,
} from "./item.ts";
import { loadAccounts, loadAllocations, loadItems } from "./load.ts";
import { allocations, items } from "./repository.ts";

/**
 * Returns the lowest amount that the payer has owed at the end of any day since `day`. It is negative if the payer had
 * credit. The account, its debts and its credit must be loaded into `accountBook`.
 */
export async function findLowestDebt(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  { accountId, currency, day }: Pick<ItemDoc, "accountId" | "currency" | "day">,
): Promise<number> {
  const laterPostings = await postings(tx)
    .find({
      ...buildPostingsFilter(accountBook.accounts.get(accountId)),
      currency,
      day: { $gt: day },
      // Leaves out advance payments for marketplace jobs (subject type `quote`), because that money can't be used for
      // the payer's debts.
      "subject.type": { $ne: "quote" },
    })
    .toArray();
  const dailySums = sumByDay(
    laterPostings.map((posting) => ({
      ...posting,
      day: posting.movedOn ?? posting.day,
    })),
  );
  const sumOpen = (entries: readonly Pick<Debt, "currency" | "open">[]): number =>
    entries.reduce(
      (sum, entry) => sum + (entry.currency === currency ? entry.open : 0),
      0,
    );
  let balance = sumOpen(accountBook.listOpenDebts()) - sumOpen(accountBook.listCredits());
  let lowestBalance = balance;
  for (const { amount } of dailySums.filter((dailySum) => dailySum.day > day).reverse()) {
    balance -= amount;
    lowestBalance = Math.min(lowestBalance, balance);
  }
  return lowestBalance;
}

/**
 * A debt as it stood on the day of a write-off. `laterAllocations` are the payments for the debt that came after that
 * day. `open`, the unpaid amount, is calculated as if those payments had not been made.
 */
interface WriteOffDebt extends Debt {
  laterAllocations: AllocationDoc[];
}

/**
 * Returns the debts that existed on the day of a backdated write-off, oldest first. Later payments are ignored, because
 * they would have paid newer debts if the write-off had been entered on that day. The account's open debts must be
 * loaded into `accountBook`.
 */
export async function loadDebtsAsOfDay(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  { accountId, currency, day }: Pick<ItemDoc, "accountId" | "currency" | "day">,
  timeZone: string,
): Promise<WriteOffDebt[]> {
  const laterCredits = await loadItems(tx, accountBook, {
    accountId,
    side: "credit",
    kind: { $ne: "write_off" },
    day: { $gt: day },
  });
  const ids = laterCredits.map(({ _id }) => _id);
  await loadAllocations(tx, accountBook, ids);
  const laterAllocationsByDebt = Map.groupBy(
    ids.flatMap((id) => accountBook.listAllocations(id)),
    ({ target }) => target.id,
  );
  return [
    ...new Set([
      ...accountBook.listOpenDebts().map(({ target }) => target.id),
      ...laterAllocationsByDebt.keys(),
    ]),
  ]
    .filter((id) => {
      const invoice = accountBook.invoices.find(id);
      const owedSince = invoice && findOwedSince(invoice);
      return (
        (owedSince ? toLocalDay(owedSince, timeZone) : accountBook.items.get(id).day) <=
        day
      );
    })
    .map((id) => {
      const [debt, laterAllocations] = [
        accountBook.getDebt(id),
        laterAllocationsByDebt.get(id) ?? [],
      ];
      return {
        ...debt,
        open: debt.open + sumAmounts(laterAllocations),
        laterAllocations,
      };
    })
    .filter((debt) => debt.currency === currency)
    .sort((a, b) => (a.ageKey < b.ageKey ? -1 : 1));
}

/**
 * Allocates a write-off to the unpaid parts of the debts. What is left of the write-off then replaces later payments
 * for these debts, which frees that money for other debts.
 */
export function allocateWriteOff(
  accountBook: AccountBook,
  itemId: string,
  debts: readonly WriteOffDebt[],
): void {
  for (const { target } of debts) accountBook.allocate(itemId, target.id);
  for (const allocation of debts.flatMap(({ laterAllocations }) => laterAllocations)) {
    if (accountBook.undo(allocation._id, accountBook.items.get(itemId).open) === 0)
      return;
    accountBook.markForSettlement(allocation.itemId);
    accountBook.allocate(itemId, allocation.target.id);
  }
}

/**
 * Writes off the given amount, starting with the oldest debt. Without an amount, it writes off all the debts, up to
 * `maxAmount`.
 * @throws WriteOffAboveDebtError
 */
export function addWriteOff(
  accountBook: AccountBook,
  debts: readonly WriteOffDebt[],
  input: Omit<NewItem, "amount"> & { amount: number | undefined },
  maxAmount: number,
): ItemDoc {
  const { day, currency } = input;
  const totalDebt = debts.reduce((sum, debt) => sum + debt.open, 0);
  const limit = Math.max(0, Math.min(maxAmount, totalDebt));
  const { amount = limit } = input;
  if (limit === 0 || amount > limit)
    throw new WriteOffAboveDebtError({ amount: limit, currency }, day);
  const item = newItem({ ...input, kind: "write_off", amount }, accountBook.now);
  accountBook.add(item);
  allocateWriteOff(accountBook, item._id, debts);
  return accountBook.items.get(item._id);
}

/**
 * Reverses the parts of write-offs that cover no debt any more, for example because a credit note has reduced the
 * invoice.
 */
export async function reverseUnusedWriteOffs(
  tx: Tx<"billing">,
  accountBook: AccountBook,
): Promise<void> {
  const freedWriteOffs = accountBook.items.changed.filter(
    ({ kind, open }) => kind === "write_off" && open > 0,
  );
  if (freedWriteOffs.length === 0) return;
  await loadAccounts(
    tx,
    accountBook,
    freedWriteOffs.map(({ accountId }) => accountId),
  );
  const entries = freedWriteOffs.map((item) => {
    const amount = accountBook.takeBack(item._id, item.open);
    const entry = buildManualEntry(
      { ...item, amount },
      accountBook.accounts.get(item.accountId),
      "reversed",
    );
    return { ...entry, cause: `${entry.cause}/${item.version}` };
  });
  await postEntries(tx, entries);
}

/**
 * Returns a key that is the same for all invoices of one unit for one fee plan and period. A wrong fee invoice and its
 * replacements therefore share the key.
 */
export const toFeeKey = ({ runId, unitId }: Partial<InvoiceDoc> = {}): string =>
  `${runId}/${unitId}`;

/**
 * Records on each write-off how much of it covers this fee, so that the amount can later be applied to the fee's
 * replacements. Call it before a correction cancels the fee.
 */
export async function suspendWriteOffs(
  tx: Tx<"billing">,
  fee: InvoiceDoc,
): Promise<void> {
  if (!fee.writtenOff) return;
  for (const { itemId, amount } of await allocations(tx)
    .find({ "target.id": fee._id })
    .toArray())
    await items(tx).updateOne(
      { _id: itemId, kind: "write_off" },
      { $inc: { [`suspended.${toFeeKey(fee)}`]: amount } },
    );
}
