/**
 * Adjusts write-offs so that none exceeds what the payer has owed on any day since the write-off. A write-off shrinks
 * when the payer pays after all, and grows back when that payment is reversed. It also carries over from a corrected
 * fee to the fee's replacements.
 */
import type { Tx } from "#backbone";
import { postEntry } from "../../books/ledger/postings.ts";
import { AccountBook } from "../../books/payers/book.ts";
import { commitAccountBook } from "../../books/payers/commit-book.ts";
import { buildManualEntry, getNetAmount } from "../../books/payers/item.ts";
import {
  loadAccounts,
  loadAllocations,
  loadCredits,
  loadDebts,
} from "../../books/payers/load.ts";
import { items } from "../../books/payers/repository.ts";
import {
  allocateWriteOff,
  findLowestDebt,
  loadDebtsAsOfDay,
  toFeeKey,
} from "../../books/payers/write-off.ts";
import { publishCorrection } from "../../documents/basics/audit.ts";
import { findSettings } from "../../documents/invoices/repository.ts";

export async function reviseWriteOffs(
  tx: Tx<"billing">,
  accountId: string,
): Promise<void> {
  const writeOffs = await items(tx)
    .find({ accountId, kind: "write_off" }, { sort: { day: -1, _id: -1 } })
    .toArray();
  // The newest write-off is reduced first, and the oldest is restored first.
  for (const { _id } of writeOffs) await reviseWriteOff(tx, _id, "shrink");
  for (const { _id, recovered, suspended = {} } of writeOffs.toReversed()) {
    for (const [feeKey, amount] of Object.entries(suspended))
      if (amount > 0) await reviseWriteOff(tx, _id, "grow", feeKey);
    if (recovered) await reviseWriteOff(tx, _id, "grow");
  }
}

/**
 * Reduces or restores one write-off, and posts the change to the ledger.
 * @param feeKey identifies a corrected fee invoice whose write-off must be applied again to its replacements. Without
 * it, "grow" restores the amount by which payments had reduced the write-off.
 */
async function reviseWriteOff(
  tx: Tx<"billing">,
  _id: string,
  direction: "shrink" | "grow",
  feeKey?: string,
): Promise<void> {
  const item = await items(tx).findOne({ _id });
  if (!item) return;
  const { accountId, buildingId, currency, day, recovered = 0, suspended } = item;
  const restorableAmount = feeKey ? (suspended?.[feeKey] ?? 0) : recovered;
  const accountBook = new AccountBook(tx.now);
  accountBook.items.load([item]);
  await loadAccounts(tx, accountBook, [accountId]);
  await loadDebts(tx, accountBook, [accountId]);
  await loadCredits(tx, accountBook, [accountId]);
  const lowestDebt = await findLowestDebt(tx, accountBook, item);
  let amount =
    direction === "shrink"
      ? Math.min(-lowestDebt, getNetAmount(item))
      : Math.min(lowestDebt, restorableAmount);
  if (amount <= 0) return;
  if (direction === "shrink") {
    await loadAllocations(tx, accountBook, [_id]);
    accountBook.cancel(_id, amount);
  } else {
    const { house } = await findSettings(tx, buildingId);
    const debts = (await loadDebtsAsOfDay(tx, accountBook, item, house.timeZone)).filter(
      ({ target }) =>
        !feeKey || toFeeKey(accountBook.invoices.find(target.id)) === feeKey,
    );
    amount = Math.min(
      amount,
      debts.reduce((sum, { open }) => sum + open, 0),
    );
    if (amount === 0) return;
    accountBook.restore(_id, amount);
    allocateWriteOff(accountBook, _id, debts);
  }
  const updatedItem = accountBook.items.put({
    ...accountBook.items.get(_id),
    ...(feeKey
      ? { suspended: { ...suspended, [feeKey]: restorableAmount - amount } }
      : { recovered: recovered + (direction === "shrink" ? amount : -amount) }),
  });
  await commitAccountBook(tx, accountBook);
  const step = direction === "shrink" ? "reversed" : "booked";
  const entry = buildManualEntry(
    { ...updatedItem, amount },
    accountBook.accounts.get(accountId),
    step,
  );
  await postEntry(tx, { ...entry, cause: `${entry.cause}/${updatedItem.version}` });
  publishCorrection(
    tx,
    direction === "shrink" ? "write_off_reduced" : "write_off_restored",
    item,
    { amount, currency, day },
  );
}
