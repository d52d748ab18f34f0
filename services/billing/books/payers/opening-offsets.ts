/**
 * Keeps a bank transfer from counting twice if a payer's opening balance already includes it. That is assumed if the
 * transfer is older than both the balance and the payer's first invoice. Such a transfer gets an offset: an item of the
 * kind `opening` with the same day and the opposite amount. So it doesn't matter whether the transfer or the balance is
 * entered first, and either can be undone.
 */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { toLocalDay } from "../../documents/basics/days.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";
import { type Entry, postEntries } from "../ledger/postings.ts";
import type { AccountBook } from "./book.ts";
import { buildManualEntry, getNetAmount, type ItemDoc, newItem } from "./item.ts";
import { loadAccounts, loadAllocations, loadItems } from "./load.ts";

const isOpening = ({ kind, isManual }: ItemDoc): boolean =>
  kind === "opening" && isManual;
const isFromBankStatement = ({ way: paymentMethod, isManual }: ItemDoc): boolean =>
  paymentMethod === "transfer" && !isManual;
const listAccountIds = (items: readonly ItemDoc[]): string[] =>
  items.map(({ accountId }) => accountId);

/**
 * Returns whether a payer's opening balance already includes a payment, which must be dated before the balance. A
 * payment that was reversed since still counts if the bank returned it on or after the day of the balance.
 */
const isIncludedInOpening = (item: ItemDoc, opening: ItemDoc): boolean =>
  item.day < opening.day &&
  (getNetAmount(item) > 0 || (item.returnedOn ?? "") >= opening.day);

/**
 * Returns the payments and other items that are dated before their payer's first invoice. Later payments can't be part
 * of an opening balance, because the previous bookkeeping system is assumed not to know them.
 */
async function filterBeforeFirstInvoice(
  tx: Tx<"billing">,
  items: readonly ItemDoc[],
): Promise<ItemDoc[]> {
  if (!items[0]) return [];
  const { house } = await findSettings(tx, items[0].buildingId);
  const issuedInvoices = await invoices(tx)
    .find(
      { accountId: { $in: listAccountIds(items) }, number: { $ne: null } },
      { projection: { accountId: 1, issuedAt: 1 }, sort: { issuedAt: -1 } },
    )
    .toArray();
  const firstIssuedAt = new Map(
    issuedInvoices.map(({ accountId, issuedAt }) => [accountId, issuedAt]),
  );
  return items.filter(({ accountId, day }) => {
    const issuedAt = firstIssuedAt.get(accountId);
    return !issuedAt || day < toLocalDay(issuedAt, house.timeZone);
  });
}

function addOffset(accountBook: AccountBook, item: ItemDoc): Entry {
  const { _id, buildingId, accountId, currency, amount, day } = item;
  const side = item.side === "credit" ? "debt" : "credit";
  const fields = { _id: newId(), buildingId, accountId, currency, amount, day };
  const offset = newItem(
    { ...fields, kind: "opening", side, offsets: _id },
    accountBook.now,
  );
  // Taking the item back and restoring it undoes its allocations, so the debts that it has paid are open again.
  accountBook.restore(_id, accountBook.takeBack(_id));
  accountBook.add(offset);
  if (side === "debt") accountBook.allocate(_id, offset._id);
  else accountBook.allocate(offset._id, _id);
  return buildManualEntry(offset, accountBook.accounts.get(accountId), "booked");
}

function removeOffset(accountBook: AccountBook, offset: ItemDoc): Entry {
  accountBook.takeBack(offset._id);
  return buildManualEntry(offset, accountBook.accounts.get(offset.accountId), "reversed");
}

/**
 * Adds and removes offsets, which are items that cancel out a bank transfer that an opening balance already includes.
 * Call it after opening balances or transfers have changed in `accountBook`.
 * @param regroupedAccountIds the accounts that were merged or split, all of whose transfers are checked again
 */
export async function updateOpeningOffsets(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  regroupedAccountIds: readonly string[] = [],
): Promise<void> {
  const movedItems = [...accountBook.movedItemIds].map((id) => accountBook.items.get(id));
  const recheckedAccountIds = new Set([
    ...regroupedAccountIds,
    ...listAccountIds(movedItems.filter(isOpening)),
  ]);
  const accountIds = [
    ...recheckedAccountIds,
    ...listAccountIds(movedItems.filter(isFromBankStatement)),
  ];
  if (accountIds.length === 0) return;
  await loadItems(tx, accountBook, {
    accountId: { $in: accountIds },
    kind: "opening",
    takenBack: 0,
  });
  if (recheckedAccountIds.size > 0)
    await loadItems(tx, accountBook, {
      accountId: { $in: [...recheckedAccountIds] },
      way: "transfer",
      isManual: false,
    });
  const activeItems = accountBook.items.all.filter((item) => getNetAmount(item) > 0);
  const openings = Map.groupBy(
    activeItems.filter(isOpening),
    (item) => item.accountId + item.currency,
  );
  const offsets = new Map(activeItems.map((item) => [item.offsets, item]));
  const affectedItems = accountBook.items.all.filter(
    (item) =>
      isFromBankStatement(item) &&
      (accountBook.movedItemIds.has(item._id) || recheckedAccountIds.has(item.accountId)),
  );
  // An offset cancels out a transfer that an opening balance already includes. A merged account can have two opening
  // balances, and it is then unclear which applies to a transfer that is dated between them. Such a transfer is left as
  // it is.
  const needsOffset = (item: ItemDoc): boolean => {
    const accountOpenings = openings.get(item.accountId + item.currency) ?? [];
    const laterOpenings = accountOpenings.filter((opening) =>
      isIncludedInOpening(item, opening),
    );
    return (
      laterOpenings.length > 0 &&
      (laterOpenings.length === accountOpenings.length || offsets.has(item._id))
    );
  };
  const itemsToOffset = new Set(
    await filterBeforeFirstInvoice(tx, affectedItems.filter(needsOffset)),
  );
  const itemsWithoutOffset = [...itemsToOffset].filter(({ _id }) => !offsets.has(_id));
  const obsoleteOffsets = affectedItems.flatMap((item) =>
    itemsToOffset.has(item) ? [] : (offsets.get(item._id) ?? []),
  );
  const changedItems = [...itemsWithoutOffset, ...obsoleteOffsets];
  if (changedItems.length === 0) return;
  await loadAccounts(tx, accountBook, listAccountIds(changedItems));
  await loadAllocations(
    tx,
    accountBook,
    changedItems.map(({ _id }) => _id),
  );
  await postEntries(tx, [
    ...itemsWithoutOffset.map((item) => addOffset(accountBook, item)),
    ...obsoleteOffsets.map((offset) => removeOffset(accountBook, offset)),
  ]);
}
