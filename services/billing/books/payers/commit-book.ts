/** Completes and saves the changes in an `AccountBook`, the in-memory copy of some payer accounts. */

import type { Tx } from "#backbone";
import { scheduleReminders } from "../../documents/invoices/reminder-timer.ts";
import type { AccountBook } from "./book.ts";
import { loadCredits, loadDebts, saveAccountBook } from "./load.ts";
import { updateOpeningOffsets } from "./opening-offsets.ts";
import { syncProviderInvoices } from "./provider-invoices.ts";
import { reallocate } from "./reallocate.ts";
import { scheduleAccountRechecks } from "./revision-timer.ts";
import { saveSettledInvoices } from "./save-settled.ts";
import { reverseUnusedWriteOffs } from "./write-off.ts";

/**
 * Allocates new credit to open debts and existing credit to new debts, saves all changes, and schedules the follow-up
 * jobs.
 */
export async function commitAccountBook(
  tx: Tx<"billing">,
  accountBook: AccountBook,
): Promise<void> {
  await updateOpeningOffsets(tx, accountBook);
  await reverseUnusedWriteOffs(tx, accountBook);
  const { debtAccountIds, creditAccountIds } = accountBook.listAccountsToLoad();
  await loadDebts(tx, accountBook, debtAccountIds);
  await loadCredits(tx, accountBook, creditAccountIds);
  accountBook.settle();
  await reallocate(tx, accountBook);
  await syncProviderInvoices(tx, accountBook);
  await saveAccountBook(tx, accountBook);
  await saveSettledInvoices(tx, ...accountBook.invoices.changed);
  const movedItems = [...accountBook.movedItemIds].map((id) => accountBook.items.get(id));
  await scheduleAccountRechecks(
    tx,
    movedItems.filter(({ kind }) => kind !== "write_off"),
  );
  const openDebt = accountBook.items.changed.find(
    ({ side, open }) => side === "debt" && open > 0,
  );
  if (openDebt) await scheduleReminders(tx, openDebt.buildingId);
}
