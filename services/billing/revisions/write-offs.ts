/**
 * A write-off never exceeds what the payer has owed on any day since. So it shrinks when money turns up, and grows back
 * when that money is withdrawn. It also follows a corrected fee to its replacements.
 */
import type { Tx } from "#backbone";
import { publishCorrection } from "../basics/audit.ts";
import { findSettings } from "../invoices/repository.ts";
import { postEntry } from "../ledger/postings.ts";
import { Book } from "../payers/book.ts";
import { closeBook } from "../payers/close.ts";
import { entryOfManual, netOf } from "../payers/item.ts";
import { loadAccounts, loadAllocations, loadCredits, loadDebts } from "../payers/load.ts";
import { items } from "../payers/repository.ts";
import {
  coverDebts,
  findLowestDebt,
  loadDebtsOn,
  toFeeKey,
} from "../payers/write-off.ts";

export async function reviseWriteOffs(
  tx: Tx<"billing">,
  accountId: string,
): Promise<void> {
  const all = await items(tx)
    .find({ accountId, kind: "write_off" }, { sort: { day: -1, _id: -1 } })
    .toArray();
  // The newest gives way first, and the oldest grows back first.
  for (const { _id } of all) await revise(tx, _id, "shrink");
  for (const { _id, recovered, suspended = {} } of all.toReversed()) {
    for (const [fee, amount] of Object.entries(suspended))
      if (amount > 0) await revise(tx, _id, "grow", fee);
    if (recovered) await revise(tx, _id, "grow");
  }
}

/** @param fee it grows by what is suspended for this fee, and not by what was recovered */
async function revise(
  tx: Tx<"billing">,
  _id: string,
  way: "shrink" | "grow",
  fee?: string,
): Promise<void> {
  const item = await items(tx).findOne({ _id });
  if (!item) return;
  const { accountId, buildingId, currency, day, recovered = 0, suspended } = item;
  const waiting = fee ? (suspended?.[fee] ?? 0) : recovered;
  const book = new Book(tx.now);
  book.items.load([item]);
  await loadAccounts(tx, book, [accountId]);
  await loadDebts(tx, book, [accountId]);
  await loadCredits(tx, book, [accountId]);
  const lowest = await findLowestDebt(tx, book, item);
  let amount =
    way === "shrink" ? Math.min(-lowest, netOf(item)) : Math.min(lowest, waiting);
  if (amount <= 0) return;
  if (way === "shrink") {
    await loadAllocations(tx, book, [_id]);
    book.cancel(_id, amount);
  } else {
    const { house } = await findSettings(tx, buildingId);
    const debts = (await loadDebtsOn(tx, book, item, house.timeZone)).filter(
      ({ target }) => !fee || toFeeKey(book.invoices.find(target.id)) === fee,
    );
    amount = Math.min(
      amount,
      debts.reduce((sum, { open }) => sum + open, 0),
    );
    if (amount === 0) return;
    book.restore(_id, amount);
    coverDebts(book, _id, debts);
  }
  const after = book.items.put({
    ...book.items.get(_id),
    ...(fee
      ? { suspended: { ...suspended, [fee]: waiting - amount } }
      : { recovered: recovered + (way === "shrink" ? amount : -amount) }),
  });
  await closeBook(tx, book);
  const step = way === "shrink" ? "reversed" : "booked";
  const entry = entryOfManual({ ...after, amount }, book.accounts.get(accountId), step);
  await postEntry(tx, { ...entry, cause: `${entry.cause}/${after.version}` });
  publishCorrection(
    tx,
    way === "shrink" ? "write_off_reduced" : "write_off_restored",
    item,
    { amount, currency, day },
  );
}
