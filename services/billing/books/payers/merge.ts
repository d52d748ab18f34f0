/**
 * Merges payer accounts, and links them to users. No ledger posting is changed, because each payer account lists the
 * ledger ids that belong to it.
 */

import type { Tx } from "#backbone";
import { transfers } from "../../documents/bank-files/repository.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import {
  type AccountDoc,
  isUnconfirmed,
  mergeAccountFields,
  union,
  withAccountChanges,
} from "./account.ts";
import { AccountBook } from "./book.ts";
import { commitAccountBook } from "./commit-book.ts";
import { OtherLoginError } from "./errors.ts";
import { loadCredits, toReplaceOperation } from "./load.ts";
import { updateOpeningOffsets } from "./opening-offsets.ts";
import { accounts, allocations, items } from "./repository.ts";
import { scheduleAccountRechecks } from "./revision-timer.ts";

/** Saves the account, and copies its `payerId` to its invoices, so that the linked user sees them. */
export async function saveWithInvoices(
  tx: Tx<"billing">,
  account: AccountDoc,
): Promise<AccountDoc> {
  const { _id: accountId, payerId } = account;
  await accounts(tx).bulkWrite([toReplaceOperation(account)]);
  await invoices(tx).updateMany(
    { accountId, payerId: { $ne: payerId } },
    { $set: { payerId, updatedAt: tx.now }, $inc: { version: 1 } },
  );
  return account;
}

/**
 * Moves invoices and items to another account. The allocations and bank transfers of the items are updated too.
 * @param ids the invoices and items to move. By default, all are moved.
 */
export async function moveDocuments(
  tx: Tx<"billing">,
  fromId: string,
  toId: string,
  ids?: string[],
): Promise<void> {
  const sourceFilter = { accountId: fromId, ...(ids && { _id: { $in: ids } }) };
  const update = { $set: { accountId: toId, updatedAt: tx.now }, $inc: { version: 1 } };
  const movedItems = await items(tx).find(sourceFilter).toArray();
  await invoices(tx).updateMany(sourceFilter, update);
  await items(tx).updateMany(sourceFilter, update);
  await allocations(tx).updateMany(
    { accountId: fromId, ...(ids && { itemId: { $in: ids } }) },
    update,
  );
  await transfers(tx).updateMany(
    {
      _id: { $in: movedItems.flatMap(({ transferId }) => transferId ?? []) },
      "parts.accountId": fromId,
    },
    { $set: { "parts.$[part].accountId": toId } },
    { arrayFilters: [{ "part.accountId": fromId }] },
  );
}

/**
 * Moves everything from `mergedAccount` to `account`, and deletes `mergedAccount`.
 * @returns the updated `account`
 * @throws OtherLoginError if both accounts belong to users
 */
export async function mergeAccounts(
  tx: Tx<"billing">,
  account: AccountDoc,
  mergedAccount: AccountDoc,
): Promise<AccountDoc> {
  if (account.payerId !== null && mergedAccount.payerId !== null)
    throw new OtherLoginError();
  await accounts(tx).deleteOne({ _id: mergedAccount._id });
  await moveDocuments(tx, mergedAccount._id, account._id);
  const updatedAccount = await saveWithInvoices(
    tx,
    withAccountChanges(account, mergeAccountFields(account, mergedAccount), tx.now),
  );
  const accountBook = new AccountBook(tx.now);
  await loadCredits(tx, accountBook, [account._id]);
  for (const { _id } of accountBook.listCredits()) accountBook.markForSettlement(_id);
  await updateOpeningOffsets(tx, accountBook, [account._id]);
  await commitAccountBook(tx, accountBook);
  await scheduleAccountRechecks(tx, [{ accountId: account._id, day: "1900-01-01" }]);
  return updatedAccount;
}

/**
 * Links a payer account to a user. If the user already has another account in the building, that account is merged into
 * this one.
 * @throws OtherLoginError if the account belongs to another user
 */
export async function linkToUser(
  tx: Tx<"billing">,
  account: AccountDoc,
  userId: string,
  by: "address" | "manager",
): Promise<AccountDoc> {
  if (account.payerId === userId && !isUnconfirmed(account)) return account;
  if (account.payerId !== null && account.payerId !== userId) throw new OtherLoginError();
  const { _id: accountId, buildingId } = account;
  tx.publish("payer_account.linked", { buildingId, accountId, userId, by });
  const userAccount = await accounts(tx).findOne({ buildingId, ledgers: userId });
  if (userAccount && userAccount._id !== account._id)
    return mergeAccounts(tx, account, userAccount);
  const ledgers = union(account.ledgers, [userId]);
  return saveWithInvoices(
    tx,
    withAccountChanges(account, { payerId: userId, ledgers, isConfirmed: true }, tx.now),
  );
}
