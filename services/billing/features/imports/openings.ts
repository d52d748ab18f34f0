/** Compares the opening balances in a spreadsheet with the stored opening balances, and books the differences. */
import type { Tx } from "#backbone";
import { type FieldError, inChunks, newId } from "#backbone/basics";
import { createFinding } from "#shared/tables/findings";
import { type Entry, postEntries } from "../../books/ledger/postings.ts";
import type { AccountBook } from "../../books/payers/book.ts";
import { commitAccountBook } from "../../books/payers/commit-book.ts";
import { findOrOpenAccount, loadPayers } from "../../books/payers/find.ts";
import {
  buildManualEntry,
  type ItemDoc,
  newItem,
  toSignedAmount,
} from "../../books/payers/item.ts";
import { loadAllocations, loadItems } from "../../books/payers/load.ts";
import type { PayerRow } from "./opening-payers.ts";
import type { Unit } from "./unit-sheet.ts";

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
 * Groups the spreadsheet's rows by payer account, and compares each account's total with its stored opening balances. A
 * missing account is created only in `accountBook`, the in-memory copy of the accounts, so nothing is stored unless the
 * caller saves it.
 */
export async function compareOpeningBalances(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  { buildingId, day }: OpeningFields,
  payerRows: readonly PayerRow[],
): Promise<OpeningBalance[]> {
  await loadPayers(
    tx,
    accountBook,
    buildingId,
    payerRows.map(({ payer }) => payer),
  );
  const rowsByAccount = Map.groupBy(
    payerRows,
    ({ payer }) => findOrOpenAccount(accountBook, buildingId, payer)._id,
  );
  const items = await loadItems(tx, accountBook, {
    accountId: { $in: [...rowsByAccount.keys()] },
    kind: "opening",
    isManual: true,
    takenBack: 0,
  });
  const storedByAccount = Map.groupBy(items, ({ accountId }) => accountId);
  return [...rowsByAccount].map(([accountId, rows]) => {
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

/**
 * Returns an error for each stored balance that the file must not change. A stored balance is the sum for all of its
 * payer's units, so replacing it with the rows of only some units would erase the others' part.
 * @param omittedUnits the building's units for which the file has no amount
 */
export function findConflicts(
  accountBook: AccountBook,
  changedBalances: readonly OpeningBalance[],
  omittedUnits: readonly Unit[],
  replace = false,
): FieldError[] {
  const namesById = new Map(omittedUnits.map(({ unitId, name }) => [unitId, name]));
  return changedBalances.flatMap(({ accountId, rows, storedItems }): FieldError[] => {
    const { unitIds } = accountBook.accounts.get(accountId);
    const units = unitIds.flatMap((id) => namesById.get(id) ?? []).join(", ");
    if (storedItems.length === 0 || (replace && !units)) return [];
    const finding = replace
      ? createFinding(
          "BALANCE_INCOMPLETE",
          `would replace a balance that is also for ${units}; add a row for each of these units, with 0 if nothing is owed`,
          { units },
        )
      : createFinding(
          "BALANCE_DIFFERS",
          "differs from the payer's opening balance in amount or day; send replace=true to correct that",
        );
    return [{ path: `line ${rows[0]?.line}, column amount`, ...finding }];
  });
}

/** Returns the sum of opening balances, which is positive for a debt. */
export const sumBalances = (items: readonly ItemDoc[]): number =>
  items.reduce((sum, item) => sum - toSignedAmount(item), 0);

/**
 * Returns true if each row has its own stored opening balance with the same amount and day. The rows then count as
 * unchanged even if the account's total differs. The total can differ because the account was merged with another
 * account that had its own opening balance.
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

export async function postOpeningBalances(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  commonFields: OpeningFields,
  openingBalances: readonly OpeningBalance[],
): Promise<void> {
  await loadAllocations(
    tx,
    accountBook,
    openingBalances.flatMap(({ storedItems }) => storedItems.map(({ _id }) => _id)),
  );
  const entries: Entry[] = [];
  for (const { accountId, amount, storedItems } of openingBalances) {
    const account = accountBook.accounts.get(accountId);
    for (const oldItem of storedItems) {
      accountBook.cancel(oldItem._id);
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
    accountBook.add(item);
    entries.push(buildManualEntry(item, account, "booked"));
  }
  await commitAccountBook(tx, accountBook);
  for await (const chunk of inChunks(entries)) await postEntries(tx, chunk);
}
