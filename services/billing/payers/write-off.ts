/** A write-off settles debts as a receipt does. It is no money, so it never becomes credit. */

import type { Tx } from "#backbone";
import { sumByDay } from "../bank-files/chain.ts";
import { dayIn } from "../basics/days.ts";
import { NothingToPayError } from "../invoices/errors.ts";
import { POSTINGS, type PostingDoc, postEntries } from "../ledger/postings.ts";
import type { Book, Debt } from "./book.ts";
import { WriteOffAboveDebtError } from "./errors.ts";
import { entryOfManual, type ItemDoc, type NewItem, newItem } from "./item.ts";
import { loadAccounts } from "./load.ts";
import { postingsOf } from "./standing.ts";

/** The least that the payer has owed at the end of any day since `day`. The book has the account and its debts. */
export async function findLowestDebt(
  tx: Tx<"billing">,
  book: Book,
  { accountId, currency, day }: Pick<ItemDoc, "accountId" | "currency" | "day">,
): Promise<number> {
  const later = await tx
    .collection<PostingDoc>(POSTINGS)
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
  let owed = book
    .debts()
    .reduce((sum, debt) => sum + (debt.currency === currency ? debt.open : 0), 0);
  let lowest = owed;
  for (const { amount } of moves.filter((one) => one.day > day).reverse()) {
    owed -= amount;
    lowest = Math.min(lowest, owed);
  }
  return Math.max(0, lowest);
}

/**
 * Writes off the oldest of the debts that existed on the item's day; without an amount, all of them, up to `most`.
 * @throws NothingToPayError, WriteOffAboveDebtError
 */
export function addWriteOff(
  book: Book,
  debts: readonly Debt[],
  asked: Omit<NewItem, "amount"> & { amount: number | undefined },
  most: number,
  timeZone: string,
): ItemDoc {
  const { day, currency } = asked;
  const owed = debts.filter((debt) => debt.currency === currency && debt.open > 0);
  if (owed.length === 0) throw new NothingToPayError();
  const existing = owed.filter(({ target: { id } }) => {
    const issuedAt = book.invoices.find(id)?.issuedAt;
    return (issuedAt ? dayIn(issuedAt, timeZone) : book.items.get(id).day) <= day;
  });
  const open = Math.min(
    most,
    existing.reduce((sum, debt) => sum + debt.open, 0),
  );
  const { amount = open } = asked;
  if (open === 0 || amount > open)
    throw new WriteOffAboveDebtError({ amount: open, currency }, day);
  const item = newItem({ ...asked, kind: "write_off", amount }, book.now);
  book.add(
    item,
    existing.map(({ target }) => target.id),
  );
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
