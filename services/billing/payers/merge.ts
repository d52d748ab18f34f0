/** Joins accounts with each other and with logins. Nothing is posted: an account lists its names in the ledger. */

import type { Tx } from "#backbone";
import type { InvoiceDoc } from "../invoicing/model.ts";
import { INVOICES } from "../invoicing/repository.ts";
import type { TransferDoc } from "../statements/model.ts";
import { TRANSFERS } from "../statements/repository.ts";
import { type AccountDoc, changed, joined, union } from "./account.ts";
import { Book } from "./book.ts";
import { closeBook } from "./close.ts";
import { OtherLoginError } from "./errors.ts";
import type { AllocationDoc, ItemDoc } from "./item.ts";
import { loadCredits, replacing } from "./load.ts";
import { ACCOUNTS, ALLOCATIONS, ITEMS } from "./repository.ts";

/** Saves the account, and shows its invoices to its login. */
async function save(tx: Tx<"billing">, account: AccountDoc): Promise<AccountDoc> {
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

/** @returns `account` with everything of `other`, which no longer exists @throws OtherLoginError */
export async function merge(
  tx: Tx<"billing">,
  account: AccountDoc,
  other: AccountDoc,
): Promise<AccountDoc> {
  if (account.payerId !== null && other.payerId !== null) throw new OtherLoginError();
  const [from, to] = [{ accountId: other._id }, { accountId: account._id }];
  const moved = { $set: { ...to, updatedAt: tx.now }, $inc: { version: 1 } };
  const shown = await tx.collection<ItemDoc>(ITEMS).find(from).toArray();
  await tx.collection<AccountDoc>(ACCOUNTS).deleteOne({ _id: other._id });
  await tx.collection<InvoiceDoc>(INVOICES).updateMany(from, moved);
  await tx.collection<ItemDoc>(ITEMS).updateMany(from, moved);
  await tx.collection<AllocationDoc>(ALLOCATIONS).updateMany(from, moved);
  await tx.collection<TransferDoc>(TRANSFERS).updateMany(
    {
      _id: { $in: shown.flatMap(({ transferId }) => transferId ?? []) },
      "parts.accountId": other._id,
    },
    { $set: { "parts.$[part].accountId": account._id } },
    { arrayFilters: [{ "part.accountId": other._id }] },
  );
  const after = await save(tx, changed(account, joined(account, other), tx.now));
  const book = new Book(tx.now);
  await loadCredits(tx, book, [account._id]);
  for (const { _id } of book.credits()) book.offer(_id);
  await closeBook(tx, book);
  return after;
}

/** Gives an account to a login. If that has one in the building, it is merged into this one. @throws OtherLoginError */
export async function link(
  tx: Tx<"billing">,
  account: AccountDoc,
  userId: string,
): Promise<AccountDoc> {
  if (account.payerId === userId) return account;
  if (account.payerId !== null) throw new OtherLoginError();
  const own = await tx
    .collection<AccountDoc>(ACCOUNTS)
    .findOne({ buildingId: account.buildingId, ledgers: userId });
  if (own && own._id !== account._id) return merge(tx, account, own);
  const ledgers = union(account.ledgers, [userId]);
  return save(tx, changed(account, { payerId: userId, ledgers }, tx.now));
}
