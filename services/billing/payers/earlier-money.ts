/**
 * What a statement shows from before a payer's opening balance is already in that balance. Such a receipt gets an
 * offset: an opening item of the same day and amount on the other side. So it does not matter which of the two is
 * entered first, and either can be undone.
 */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { dayIn } from "../basics/days.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { type Entry, postEntries } from "../ledger/postings.ts";
import type { Book } from "./book.ts";
import { entryOfManual, type ItemDoc, netOf, newItem } from "./item.ts";
import { loadAccounts, loadAllocations, loadItems } from "./load.ts";

const isOpening = ({ kind, isManual }: ItemDoc): boolean =>
  kind === "opening" && isManual;
const isFromStatement = ({ way, isManual }: ItemDoc): boolean =>
  way === "transfer" && !isManual;
const listAccountIds = (items: readonly ItemDoc[]): string[] =>
  items.map(({ accountId }) => accountId);

/** A payment that the bank took back only later was still in the balance. */
const precedes = (item: ItemDoc, opening: ItemDoc): boolean =>
  item.day < opening.day && (netOf(item) > 0 || (item.returnedOn ?? "") >= opening.day);

/** From the day of a payer's first invoice on, their money belongs to these books, and not to the earlier system's. */
async function dropInvoiced(
  tx: Tx<"billing">,
  items: readonly ItemDoc[],
): Promise<ItemDoc[]> {
  if (!items[0]) return [];
  const { house } = await findSettings(tx, items[0].buildingId);
  const found = await invoices(tx)
    .find(
      { accountId: { $in: listAccountIds(items) }, number: { $ne: null } },
      { projection: { accountId: 1, issuedAt: 1 }, sort: { issuedAt: -1 } },
    )
    .toArray();
  const firstIssued = new Map(
    found.map(({ accountId, issuedAt }) => [accountId, issuedAt]),
  );
  return items.filter(({ accountId, day }) => {
    const issuedAt = firstIssued.get(accountId);
    return !issuedAt || day < dayIn(issuedAt, house.timeZone);
  });
}

function addOffset(book: Book, item: ItemDoc): Entry {
  const { _id, buildingId, accountId, currency, amount, day } = item;
  const side = item.side === "credit" ? "debt" : "credit";
  const about = { _id: newId(), buildingId, accountId, currency, amount, day };
  const offset = newItem({ ...about, kind: "opening", side, offsets: _id }, book.now);
  // This opens what the item has paid so far.
  book.restore(_id, book.takeBack(_id));
  book.add(offset);
  if (side === "debt") book.allocate(_id, offset._id);
  else book.allocate(offset._id, _id);
  return entryOfManual(offset, book.accounts.get(accountId), "booked");
}

function removeOffset(book: Book, offset: ItemDoc): Entry {
  book.takeBack(offset._id);
  return entryOfManual(offset, book.accounts.get(offset.accountId), "reversed");
}

/**
 * Adds and removes offsets after the book's changes to opening balances and to money from statements.
 * @param regrouped the ids of accounts that were merged or separated
 */
export async function offsetEarlierMoney(
  tx: Tx<"billing">,
  book: Book,
  regrouped: readonly string[] = [],
): Promise<void> {
  const moved = [...book.moved].map((id) => book.items.get(id));
  const reopened = new Set([...regrouped, ...listAccountIds(moved.filter(isOpening))]);
  const accountIds = [...reopened, ...listAccountIds(moved.filter(isFromStatement))];
  if (accountIds.length === 0) return;
  await loadItems(tx, book, {
    accountId: { $in: accountIds },
    kind: "opening",
    takenBack: 0,
  });
  if (reopened.size > 0)
    await loadItems(tx, book, {
      accountId: { $in: [...reopened] },
      way: "transfer",
      isManual: false,
    });
  const standing = book.items.all.filter((one) => netOf(one) > 0);
  const openings = Map.groupBy(
    standing.filter(isOpening),
    (one) => one.accountId + one.currency,
  );
  const offsets = new Map(standing.map((one) => [one.offsets, one]));
  const affected = book.items.all.filter(
    (one) =>
      isFromStatement(one) && (book.moved.has(one._id) || reopened.has(one.accountId)),
  );
  // Between the two opening balances of a merged account, money stays as it was.
  const isInOpening = (item: ItemDoc): boolean => {
    const all = openings.get(item.accountId + item.currency) ?? [];
    const later = all.filter((opening) => precedes(item, opening));
    return later.length > 0 && (later.length === all.length || offsets.has(item._id));
  };
  const earlier = new Set(await dropInvoiced(tx, affected.filter(isInOpening)));
  const lacking = [...earlier].filter(({ _id }) => !offsets.has(_id));
  const needless = affected.flatMap((one) =>
    earlier.has(one) ? [] : (offsets.get(one._id) ?? []),
  );
  const changing = [...lacking, ...needless];
  if (changing.length === 0) return;
  await loadAccounts(tx, book, listAccountIds(changing));
  await loadAllocations(
    tx,
    book,
    changing.map(({ _id }) => _id),
  );
  await postEntries(tx, [
    ...lacking.map((item) => addOffset(book, item)),
    ...needless.map((offset) => removeOffset(book, offset)),
  ]);
}
