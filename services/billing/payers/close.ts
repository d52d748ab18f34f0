/** Ends the work on a book. */

import type { Tx } from "#backbone";
import { scheduleReminders } from "../invoices/reminder-timer.ts";
import type { Book } from "./book.ts";
import { offsetEarlierMoney } from "./earlier-money.ts";
import { loadCredits, loadDebts, saveBook } from "./load.ts";
import { reallocate } from "./reallocate.ts";
import { scheduleRevisions } from "./revision-timer.ts";
import { followSales } from "./sales.ts";
import { saveSettled } from "./save-settled.ts";
import { trimWriteOffs } from "./write-off.ts";

/** Lets new credit and new debts find each other, and saves everything. */
export async function closeBook(tx: Tx<"billing">, book: Book): Promise<void> {
  await offsetEarlierMoney(tx, book);
  await trimWriteOffs(tx, book);
  const { debts, credits } = book.needs();
  await loadDebts(tx, book, debts);
  await loadCredits(tx, book, credits);
  book.settle();
  await reallocate(tx, book);
  await followSales(tx, book);
  await saveBook(tx, book);
  await saveSettled(tx, ...book.invoices.changed);
  const moved = [...book.moved].map((id) => book.items.get(id));
  await scheduleRevisions(
    tx,
    moved.filter(({ kind }) => kind !== "write_off"),
  );
  const owed = book.items.changed.find(({ side, open }) => side === "debt" && open > 0);
  if (owed) await scheduleReminders(tx, owed.buildingId);
}
