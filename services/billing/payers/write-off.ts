/** A write-off settles debts as a receipt does. It is no money, so it never becomes credit. */

import type { Tx } from "#backbone";
import { sumByDay } from "../bank-files/chain.ts";
import { sumAmounts } from "../bank-files/parsed-statement.ts";
import { dayIn } from "../basics/days.ts";
import { findOwedSince, type InvoiceDoc } from "../invoices/model.ts";
import { postEntries, postings } from "../ledger/postings.ts";
import type { Book, Debt } from "./book.ts";
import { WriteOffAboveDebtError } from "./errors.ts";
import {
  type AllocationDoc,
  entryOfManual,
  type ItemDoc,
  type NewItem,
  newItem,
} from "./item.ts";
import { loadAccounts, loadAllocations, loadItems } from "./load.ts";
import { allocations, items } from "./repository.ts";
import { postingsOf } from "./standing.ts";

/** The least that the payer has owed at the end of any day since `day`; below 0 for credit. The book has the account, its debts and its credit. */
export async function findLowestDebt(
  tx: Tx<"billing">,
  book: Book,
  { accountId, currency, day }: Pick<ItemDoc, "accountId" | "currency" | "day">,
): Promise<number> {
  const later = await postings(tx)
    .find({
      ...postingsOf(book.accounts.get(accountId)),
      currency,
      day: { $gt: day },
      // What is prepaid for a job pays no debt.
      "subject.type": { $ne: "quote" },
    })
    .toArray();
  const moves = sumByDay(
    later.map((one) => ({ ...one, day: one.movedOn ?? one.day ?? day })),
  );
  const sumOpen = (all: readonly Pick<Debt, "currency" | "open">[]): number =>
    all.reduce((sum, one) => sum + (one.currency === currency ? one.open : 0), 0);
  let owed = sumOpen(book.debts()) - sumOpen(book.credits());
  let lowest = owed;
  for (const { amount } of moves.filter((one) => one.day > day).reverse()) {
    owed -= amount;
    lowest = Math.min(lowest, owed);
  }
  return lowest;
}

/** An open debt, and the allocations of money from after a write-off's day, which `open` includes. */
interface Coverable extends Debt {
  later: AllocationDoc[];
}

/**
 * The debts that existed on a write-off's day, as they would be had it been entered on that day: the money that has come
 * since would have paid newer ones. The book has the account's open debts.
 */
export async function loadDebtsOn(
  tx: Tx<"billing">,
  book: Book,
  { accountId, currency, day }: Pick<ItemDoc, "accountId" | "currency" | "day">,
  timeZone: string,
): Promise<Coverable[]> {
  const since = await loadItems(tx, book, {
    accountId,
    side: "credit",
    kind: { $ne: "write_off" },
    day: { $gt: day },
  });
  const ids = since.map(({ _id }) => _id);
  await loadAllocations(tx, book, ids);
  const later = Map.groupBy(
    ids.flatMap((id) => book.allocationsOf(id)),
    ({ target }) => target.id,
  );
  return [...new Set([...book.debts().map(({ target }) => target.id), ...later.keys()])]
    .filter((id) => {
      const invoice = book.invoices.find(id);
      const since = invoice && findOwedSince(invoice);
      return (since ? dayIn(since, timeZone) : book.items.get(id).day) <= day;
    })
    .map((id) => {
      const [debt, paid] = [book.debt(id), later.get(id) ?? []];
      return { ...debt, open: debt.open + sumAmounts(paid), later: paid };
    })
    .filter((debt) => debt.currency === currency)
    .sort((a, b) => (a.age < b.age ? -1 : 1));
}

/** Allocates a write-off to what is open of the debts, and then in the place of later money. */
export function coverDebts(
  book: Book,
  itemId: string,
  debts: readonly Coverable[],
): void {
  for (const { target } of debts) book.allocate(itemId, target.id);
  for (const one of debts.flatMap(({ later }) => later)) {
    if (book.undo(one._id, book.items.get(itemId).open) === 0) return;
    book.offer(one.itemId);
    book.allocate(itemId, one.target.id);
  }
}

/**
 * Writes off the oldest of the debts; without an amount, all of them, up to `most`.
 * @throws WriteOffAboveDebtError
 */
export function addWriteOff(
  book: Book,
  debts: readonly Coverable[],
  asked: Omit<NewItem, "amount"> & { amount: number | undefined },
  most: number,
): ItemDoc {
  const { day, currency } = asked;
  const owed = debts.reduce((sum, debt) => sum + debt.open, 0);
  const open = Math.max(0, Math.min(most, owed));
  const { amount = open } = asked;
  if (open === 0 || amount > open)
    throw new WriteOffAboveDebtError({ amount: open, currency }, day);
  const item = newItem({ ...asked, kind: "write_off", amount }, book.now);
  book.add(item);
  coverDebts(book, item._id, debts);
  return book.items.get(item._id);
}

/** Reverses the parts of write-offs whose debts have gone, for example by a credit note. */
export async function trimWriteOffs(tx: Tx<"billing">, book: Book): Promise<void> {
  const freed = book.items.changed.filter(
    ({ kind, open }) => kind === "write_off" && open > 0,
  );
  if (freed.length === 0) return;
  await loadAccounts(
    tx,
    book,
    freed.map(({ accountId }) => accountId),
  );
  const entries = freed.map((item) => {
    const amount = book.takeBack(item._id, item.open);
    const entry = entryOfManual(
      { ...item, amount },
      book.accounts.get(item.accountId),
      "reversed",
    );
    return { ...entry, cause: `${entry.cause}/${item.version}` };
  });
  await postEntries(tx, entries);
}

/** The same for all invoices of one unit in one run. */
export const toFeeKey = ({ runId, unitId }: Partial<InvoiceDoc> = {}): string =>
  `${runId}/${unitId}`;

/** Call it before a correction credits a fee, so that what was written off covers the payer's replacements. */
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
