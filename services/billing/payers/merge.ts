/** Joins accounts with each other and with logins. No posting moves: an account lists its names in the ledger. */

import type { Tx } from "#backbone";
import { transfers } from "../bank-files/repository.ts";
import { invoices } from "../invoices/repository.ts";
import { type AccountDoc, changed, isUnconfirmed, joined, union } from "./account.ts";
import { Book } from "./book.ts";
import { closeBook } from "./close.ts";
import { offsetEarlierMoney } from "./earlier-money.ts";
import { OtherLoginError } from "./errors.ts";
import { loadCredits, replacing } from "./load.ts";
import { accounts, allocations, items } from "./repository.ts";
import { scheduleRevisions } from "./revision-timer.ts";

/** Saves the account, and shows its invoices to its login. */
export async function saveWithInvoices(
  tx: Tx<"billing">,
  account: AccountDoc,
): Promise<AccountDoc> {
  const { _id: accountId, payerId } = account;
  await accounts(tx).bulkWrite([replacing(account)]);
  await invoices(tx).updateMany(
    { accountId, payerId: { $ne: payerId } },
    { $set: { payerId, updatedAt: tx.now }, $inc: { version: 1 } },
  );
  return account;
}

/** Moves invoices and items to another account. Allocations and transfers follow their items. @param ids default: all */
export async function moveDocuments(
  tx: Tx<"billing">,
  fromId: string,
  toId: string,
  ids?: string[],
): Promise<void> {
  const from = { accountId: fromId, ...(ids && { _id: { $in: ids } }) };
  const moved = { $set: { accountId: toId, updatedAt: tx.now }, $inc: { version: 1 } };
  const shown = await items(tx).find(from).toArray();
  await invoices(tx).updateMany(from, moved);
  await items(tx).updateMany(from, moved);
  await allocations(tx).updateMany(
    { accountId: fromId, ...(ids && { itemId: { $in: ids } }) },
    moved,
  );
  await transfers(tx).updateMany(
    {
      _id: { $in: shown.flatMap(({ transferId }) => transferId ?? []) },
      "parts.accountId": fromId,
    },
    { $set: { "parts.$[part].accountId": toId } },
    { arrayFilters: [{ "part.accountId": fromId }] },
  );
}

/** @returns `account` with everything of `other`, which no longer exists @throws OtherLoginError */
export async function merge(
  tx: Tx<"billing">,
  account: AccountDoc,
  other: AccountDoc,
): Promise<AccountDoc> {
  if (account.payerId !== null && other.payerId !== null) throw new OtherLoginError();
  await accounts(tx).deleteOne({ _id: other._id });
  await moveDocuments(tx, other._id, account._id);
  const after = await saveWithInvoices(
    tx,
    changed(account, joined(account, other), tx.now),
  );
  const book = new Book(tx.now);
  await loadCredits(tx, book, [account._id]);
  for (const { _id } of book.credits()) book.offer(_id);
  await offsetEarlierMoney(tx, book, [account._id]);
  await closeBook(tx, book);
  await scheduleRevisions(tx, [{ accountId: account._id, day: "1900-01-01" }]);
  return after;
}

/** Gives an account to a login. If that has one in the building, it is merged into this one. @throws OtherLoginError */
export async function link(
  tx: Tx<"billing">,
  account: AccountDoc,
  userId: string,
  by: "address" | "manager",
): Promise<AccountDoc> {
  if (account.payerId === userId && !isUnconfirmed(account)) return account;
  if (account.payerId !== null && account.payerId !== userId) throw new OtherLoginError();
  const { _id: accountId, buildingId } = account;
  tx.publish("payer_account.linked", { buildingId, accountId, userId, by });
  const own = await accounts(tx).findOne({ buildingId, ledgers: userId });
  if (own && own._id !== account._id) return merge(tx, account, own);
  const ledgers = union(account.ledgers, [userId]);
  return saveWithInvoices(
    tx,
    changed(account, { payerId: userId, ledgers, isConfirmed: true }, tx.now),
  );
}
