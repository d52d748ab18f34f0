/** Completes and saves the changes in an `AccountBook`, the in-memory copy of some payer accounts. */

import type { Tx } from "#backbone";
import { scheduleReminders } from "../invoices/reminder-timer.ts";
import type { AccountBook } from "./book.ts";
import { loadCredits, loadDebts, saveBook } from "./load.ts";
import { updateOpeningOffsets } from "./opening-offsets.ts";
import { syncProviderInvoices } from "./provider-invoices.ts";
import { reallocate } from "./reallocate.ts";
import { scheduleRevisions } from "./revision-timer.ts";
import { saveSettled } from "./save-settled.ts";
import { reverseUnusedWriteOffs } from "./write-off.ts";

/**
 * Allocates new credit to open debts and existing credit to new debts, saves all changes, and schedules the follow-up
 * jobs.
 */
export async function commitBook(tx: Tx<"billing">, book: AccountBook): Promise<void> {
  await updateOpeningOffsets(tx, book);
  await reverseUnusedWriteOffs(tx, book);
  const { debtAccountIds, creditAccountIds } = book.listAccountsToLoad();
  await loadDebts(tx, book, debtAccountIds);
  await loadCredits(tx, book, creditAccountIds);
  book.settle();
  await reallocate(tx, book);
  await syncProviderInvoices(tx, book);
  await saveBook(tx, book);
  await saveSettled(tx, ...book.invoices.changed);
  const movedItems = [...book.movedItemIds].map((id) => book.items.get(id));
  await scheduleRevisions(
    tx,
    movedItems.filter(({ kind }) => kind !== "write_off"),
  );
  const openDebt = book.items.changed.find(
    ({ side, open }) => side === "debt" && open > 0,
  );
  if (openDebt) await scheduleReminders(tx, openDebt.buildingId);
}
