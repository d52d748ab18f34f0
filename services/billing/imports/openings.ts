/** Compares the opening balances of a spreadsheet with those in the books, and books the differences. */
import type { Tx } from "#backbone";
import { inPieces, newId } from "#backbone/basics";
import { type Entry, postEntries } from "../ledger/postings.ts";
import type { Book } from "../payers/book.ts";
import { closeBook } from "../payers/close.ts";
import { accountOf, loadPayers } from "../payers/find.ts";
import { entryOfManual, type ItemDoc, newItem, signed } from "../payers/item.ts";
import { loadAllocations, loadItems } from "../payers/load.ts";
import type { PayerRow } from "./opening-payers.ts";

type About = Pick<ItemDoc, "buildingId" | "day" | "currency">;

/** An account has one opening balance, so the rows of a payer with several units are added up. */
export interface Opening {
  accountId: string;
  rows: PayerRow[];
  /** Above 0 for a debt. */
  amount: number;
  /** Several after a merge. */
  stored: ItemDoc[];
  isChanged: boolean;
}

/** Accounts that are missing are opened in the book, and saved only with it. */
export async function loadOpenings(
  tx: Tx<"billing">,
  book: Book,
  { buildingId, day }: About,
  all: readonly PayerRow[],
): Promise<Opening[]> {
  await loadPayers(
    tx,
    book,
    buildingId,
    all.map(({ payer }) => payer),
  );
  const byAccount = Map.groupBy(
    all,
    ({ payer }) => accountOf(book, buildingId, payer)._id,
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
    const stored = storedByAccount.get(accountId) ?? [];
    const isSum =
      sumBalances(stored) === amount && stored.every((one) => one.day === day);
    return {
      accountId,
      rows,
      amount,
      stored,
      isChanged: !isSum && !hasEach(stored, rows, day),
    };
  });
}

/** Above 0 for a debt. */
export const sumBalances = (items: readonly ItemDoc[]): number =>
  items.reduce((sum, item) => sum - signed(item), 0);

/** The balances of two accounts that are merged by now may have come in two files. */
function hasEach(
  stored: readonly ItemDoc[],
  rows: readonly PayerRow[],
  day: string,
): boolean {
  const left = stored.flatMap((item) => (item.day === day ? -signed(item) : []));
  return rows.every(
    ({ amount }) => left.includes(amount) && left.splice(left.indexOf(amount), 1),
  );
}

export async function bookOpenings(
  tx: Tx<"billing">,
  book: Book,
  about: About,
  openings: readonly Opening[],
): Promise<void> {
  await loadAllocations(
    tx,
    book,
    openings.flatMap(({ stored }) => stored.map(({ _id }) => _id)),
  );
  const entries: Entry[] = [];
  for (const { accountId, amount, stored } of openings) {
    const account = book.accounts.get(accountId);
    for (const old of stored) {
      book.cancel(old._id);
      entries.push(entryOfManual(old, account, "reversed"));
    }
    if (amount === 0) continue;
    const side = amount > 0 ? "debt" : "credit";
    const item = newItem(
      {
        ...about,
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
    entries.push(entryOfManual(item, account, "booked"));
  }
  await closeBook(tx, book);
  for await (const some of inPieces(entries)) await postEntries(tx, some);
}
