/** Joins accounts with each other and with logins. No posting moves: an account lists its names in the ledger. */

import type { Tx } from "#backbone";
import type { TransferDoc } from "../bank-files/model.ts";
import { TRANSFERS } from "../bank-files/repository.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { INVOICES } from "../invoices/repository.ts";
import { type AccountDoc, changed, isUnconfirmed, joined, union } from "./account.ts";
import { Book } from "./book.ts";
import { closeBook } from "./close.ts";
import { offsetEarlierMoney } from "./earlier-money.ts";
import { OtherLoginError } from "./errors.ts";
import type { AllocationDoc, ItemDoc } from "./item.ts";
import { loadCredits, replacing } from "./load.ts";
import { ACCOUNTS, ALLOCATIONS, ITEMS } from "./repository.ts";
import { scheduleRevisions } from "./revision-timer.ts";

/** Saves the account, and shows its invoices to its login. */
export async function saveWithInvoices(
  tx: Tx<"billing">,
  account: AccountDoc,
): Promise<AccountDoc> {
  const { _id: accountId, payerId } = account;
  await tx.collection<AccountDoc>(ACCOUNTS).bulkWrite([replacing(account)]);
  await tx
    .collection<InvoiceDoc>(INVOICES)
    .updateMany(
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
  const shown = await tx.collection<ItemDoc>(ITEMS).find(from).toArray();
  await tx.collection<InvoiceDoc>(INVOICES).updateMany(from, moved);
  await tx.collection<ItemDoc>(ITEMS).updateMany(from, moved);
  await tx
    .collection<AllocationDoc>(ALLOCATIONS)
    .updateMany({ accountId: fromId, ...(ids && { itemId: { $in: ids } }) }, moved);
  await tx.collection<TransferDoc>(TRANSFERS).updateMany(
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
  await tx.collection<AccountDoc>(ACCOUNTS).deleteOne({ _id: other._id });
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
  const own = await tx
    .collection<AccountDoc>(ACCOUNTS)
    .findOne({ buildingId, ledgers: userId });
  if (own && own._id !== account._id) return merge(tx, account, own);
  const ledgers = union(account.ledgers, [userId]);
  return saveWithInvoices(
    tx,
    changed(account, { payerId: userId, ledgers, isConfirmed: true }, tx.now),
  );
}
