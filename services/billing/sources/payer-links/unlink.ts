/**
 * Undoes the link between a user and a payer account, and gives the user a new account. No ledger posting is changed.
 * Instead, both accounts list which postings are theirs, so that their balances are right for every day, even in closed
 * periods.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { receivable } from "../../books/ledger/accounts.ts";
import { type PostingDoc, postings } from "../../books/ledger/postings.ts";
import {
  type AccountDoc,
  isLinked,
  newAccount,
  union,
  withAccountChanges,
} from "../../books/payers/account.ts";
import { buildPostingsFilter } from "../../books/payers/balances.ts";
import { AccountBook } from "../../books/payers/book.ts";
import { commitAccountBook } from "../../books/payers/commit-book.ts";
import { NotLinkedError } from "../../books/payers/errors.ts";
import { loadAllocations } from "../../books/payers/load.ts";
import { moveDocuments, saveWithInvoices } from "../../books/payers/merge.ts";
import { updateOpeningOffsets } from "../../books/payers/opening-offsets.ts";
import { type AccountsTx, allocations, items } from "../../books/payers/repository.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { type AccountContents, type MovedRecords, selectUserRecords } from "./divide.ts";

export interface UnlinkedUser {
  userId: string;
  /** The name for the new payer account that the user gets. */
  name: string;
  address: string;
}

const toIds = (docs: readonly { _id: string }[]): string[] => docs.map(({ _id }) => _id);

export async function loadAccountContents(
  tx: AccountsTx,
  account: AccountDoc,
  userId: string,
): Promise<AccountContents> {
  const byAccount = { accountId: account._id };
  return {
    account,
    userId,
    invoices: await invoices(tx)
      .find({ ...byAccount, number: { $ne: null } }, { sort: { issuedAt: 1 } })
      .toArray(),
    items: await items(tx).find(byAccount).toArray(),
    allocations: await allocations(tx).find(byAccount).toArray(),
    postings: await postings(tx).find(buildPostingsFilter(account)).toArray(),
  };
}

/**
 * Splits a payer account in two, and returns the original payer's account and the user's new account. Nothing is
 * stored.
 */
function splitAccount(
  contents: AccountContents,
  userRecords: MovedRecords,
  user: UnlinkedUser,
  now: Date,
): [AccountDoc, AccountDoc] {
  const { account, userId } = contents;
  const movedIds = new Set(
    toIds([...userRecords.invoices, ...userRecords.items, ...userRecords.postings]),
  );
  const isStaying = ({ _id }: { _id: string }): boolean => !movedIds.has(_id);
  const ledgers = account.ledgers.filter((ledger) => ledger !== userId);
  const { removedPostings = [], earlier: earlierInvoiceIds } = account;
  /**
   * Returns the ids of the postings that must be listed explicitly on their payer account after the split. Normally a
   * payer account owns all postings on its ledger accounts (`ledgerNames`). For the returned postings, that rule would
   * find no owner or the wrong one.
   */
  const findExceptionPostingIds = (
    ownPostings: PostingDoc[],
    ledgerNames: string[],
  ): string[] =>
    toIds(
      ownPostings.filter(
        (posting) =>
          !ledgerNames.map(receivable).includes(posting.account) ||
          removedPostings.includes(posting._id) ||
          earlierInvoiceIds.includes(posting.subject.id),
      ),
    );
  const payerPostingIds = findExceptionPostingIds(
    contents.postings.filter(isStaying),
    ledgers,
  );
  const userPostingIds = findExceptionPostingIds(userRecords.postings, [userId]);
  const keptInvoices = contents.invoices.filter(isStaying);
  const ibans = account.ibans.filter((iban) => {
    const ibanItems = contents.items.filter((item) => item.iban === iban);
    return ibanItems.length > 0 && !ibanItems.some(isStaying);
  });
  const unitIds = union(userRecords.invoices.flatMap(({ unitId }) => unitId ?? []));
  const { name, address } = (!account.isEdited && keptInvoices.at(-1)?.buyer) || account;
  const payerChanges = {
    payerId: null,
    name,
    address,
    ledgers,
    ibans: account.ibans.filter((iban) => !ibans.includes(iban)),
    unitIds: account.unitIds.filter(
      (id) => !unitIds.includes(id) || keptInvoices.some(({ unitId }) => unitId === id),
    ),
    ...(earlierInvoiceIds.length > 0 && {
      formerLedgers: union(account.formerLedgers ?? [], [userId]),
    }),
    addedPostings: payerPostingIds,
    removedPostings: union(removedPostings, userPostingIds),
  };
  const emptyAccount = newAccount(
    newId(),
    account.buildingId,
    { ...user, payerId: userId, ledger: userId, email: null, unitId: null },
    now,
  );
  const userChanges = {
    ibans,
    unitIds,
    addedPostings: userPostingIds,
    removedPostings: union(removedPostings, payerPostingIds),
  };
  return [
    withAccountChanges(account, payerChanges, now),
    withAccountChanges(emptyAccount, userChanges, now),
  ];
}

/**
 * Undoes the allocations in which the money of one of the two split accounts pays a debt of the other. The freed money
 * then pays its own account's debts, or becomes credit.
 */
async function undoCrossAccountAllocations(
  tx: Tx<"billing">,
  accountIds: readonly string[],
  movedIds: readonly string[],
): Promise<void> {
  const accountBook = new AccountBook(tx.now);
  await loadAllocations(tx, accountBook, movedIds);
  for (const { _id, itemId, target } of accountBook.allocations.all) {
    if (movedIds.includes(itemId) === movedIds.includes(target.id)) continue;
    accountBook.undo(_id);
    accountBook.markForSettlement(itemId);
    accountBook.markForSettlement(target.id);
  }
  await updateOpeningOffsets(tx, accountBook, accountIds);
  await commitAccountBook(tx, accountBook);
}

/**
 * Undoes the link between a user and a payer account, and moves the user's own records to a new account. If the link
 * was only suggested, the rejection is just recorded, so that it is not suggested again.
 * @throws NotLinkedError, NotMovableError
 */
export async function unlink(
  tx: Tx<"billing">,
  storedAccount: AccountDoc,
  user: UnlinkedUser,
  moveIds?: readonly string[],
): Promise<AccountDoc> {
  const { userId } = user;
  const eventFields = {
    buildingId: storedAccount.buildingId,
    accountId: storedAccount._id,
    userId,
  };
  const account = withAccountChanges(
    storedAccount,
    { rejectedIds: union(storedAccount.rejectedIds ?? [], [userId]) },
    tx.now,
  );
  if (account.payerId !== userId) {
    if (account !== storedAccount)
      tx.publish("payer_account.unlinked", { ...eventFields, movedTo: null });
    return saveWithInvoices(tx, account);
  }
  if (!isLinked(account)) throw new NotLinkedError();
  const contents = await loadAccountContents(tx, account, userId);
  const userRecords = selectUserRecords(contents, moveIds);
  const [payerAccount, userAccount] = splitAccount(contents, userRecords, user, tx.now);
  const movedIds = toIds([...userRecords.invoices, ...userRecords.items]);
  await moveDocuments(tx, payerAccount._id, userAccount._id, movedIds);
  await saveWithInvoices(tx, payerAccount);
  await saveWithInvoices(tx, userAccount);
  await undoCrossAccountAllocations(tx, [payerAccount._id, userAccount._id], movedIds);
  tx.publish("payer_account.unlinked", { ...eventFields, movedTo: userAccount._id });
  return payerAccount;
}
