/** Compares the opening balances in a spreadsheet with the stored opening balances, and books the differences. */
import type { Tx } from "#backbone";
import { inChunks, newId } from "#backbone/basics";
import { type Entry, postEntries } from "../ledger/postings.ts";
import type { AccountBook } from "../payers/book.ts";
import { commitAccountBook } from "../payers/commit-book.ts";
import { findOrOpenAccount, loadPayers } from "../payers/find.ts";
import {
  buildManualEntry,
  type ItemDoc,
  newItem,
  toSignedAmount,
} from "../payers/item.ts";
import { loadAllocations, loadItems } from "../payers/load.ts";
import type { PayerRow } from "./opening-payers.ts";

type OpeningFields = Pick<ItemDoc, "buildingId" | "day" | "currency">;

/**
 * The opening balance that a spreadsheet gives for one payer account. An account has only one opening balance, so the
 * rows of a payer with several units are added up.
 */
export interface OpeningBalance {
  accountId: string;
  rows: PayerRow[];
  /** The sum of the rows in minor units. It is positive for a debt, and negative for credit. */
  amount: number;
  /** The opening balances that the account already has. There can be several after accounts were merged. */
  storedItems: ItemDoc[];
  isChanged: boolean;
}

/**
 * Groups the rows by payer account, and compares each account's total with its stored opening balances. A missing
 * account is created only in the in-memory `book`, so nothing is stored unless the book is saved.
 */
export async function loadOpenings(
  tx: Tx<"billing">,
  book: AccountBook,
  { buildingId, day }: OpeningFields,
  payerRows: readonly PayerRow[],
): Promise<OpeningBalance[]> {
  await loadPayers(
    tx,
    book,
    buildingId,
    payerRows.map(({ payer }) => payer),
  );
  const byAccount = Map.groupBy(
    payerRows,
    ({ payer }) => findOrOpenAccount(book, buildingId, payer)._id,
  );
  const items = await loadItems(tx, book, {
    accountId: { $in: [...byAccount.keys()] },
    kind: "opening",
    isManual: true,
    takenBack: 0,
  });
  const storedByAccount = Map.groupBy(items, ({ accountId }) => accountId);
  return [...byAccount].map(([accountId, rows]) => {
    const amount = rows.reduce((sum, row) => sum + row.amount, 0);
    const storedItems = storedByAccount.get(accountId) ?? [];
    const hasSameSum =
      sumBalances(storedItems) === amount &&
      storedItems.every((item) => item.day === day);
    return {
      accountId,
      rows,
      amount,
      storedItems,
      isChanged: !hasSameSum && !hasItemForEachRow(storedItems, rows, day),
    };
  });
}

/** Returns the sum of opening balances, which is positive for a debt. */
export const sumBalances = (items: readonly ItemDoc[]): number =>
  items.reduce((sum, item) => sum - toSignedAmount(item), 0);

/**
 * Returns true if each row has its own stored opening balance with the same amount and day. Such rows are unchanged
 * even if the totals differ, because the account may have been merged with one whose balance came from another file.
 */
function hasItemForEachRow(
  storedItems: readonly ItemDoc[],
  rows: readonly PayerRow[],
  day: string,
): boolean {
  const unmatchedAmounts = storedItems.flatMap((item) =>
    item.day === day ? -toSignedAmount(item) : [],
  );
  return rows.every(
    ({ amount }) =>
      unmatchedAmounts.includes(amount) &&
      unmatchedAmounts.splice(unmatchedAmounts.indexOf(amount), 1),
  );
}

export async function bookOpenings(
  tx: Tx<"billing">,
  book: AccountBook,
  commonFields: OpeningFields,
  openings: readonly OpeningBalance[],
): Promise<void> {
  await loadAllocations(
    tx,
    book,
    openings.flatMap(({ storedItems }) => storedItems.map(({ _id }) => _id)),
  );
  const entries: Entry[] = [];
  for (const { accountId, amount, storedItems } of openings) {
    const account = book.accounts.get(accountId);
    for (const oldItem of storedItems) {
      book.cancel(oldItem._id);
      entries.push(buildManualEntry(oldItem, account, "reversed"));
    }
    if (amount === 0) continue;
    const side = amount > 0 ? "debt" : "credit";
    const item = newItem(
      {
        ...commonFields,
        _id: newId(),
        accountId,
        kind: "opening",
        side,
        amount: Math.abs(amount),
        isManual: true,
      },
      tx.now,
    );
    book.add(item);
    entries.push(buildManualEntry(item, account, "booked"));
  }
  await commitAccountBook(tx, book);
  for await (const chunk of inChunks(entries)) await postEntries(tx, chunk);
}
