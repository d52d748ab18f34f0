/**
 * Takes an account away from a login. As with linking, no posting moves: both accounts list which postings are theirs,
 * so that their balances are right for every day, also in closed periods.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { invoices } from "../invoices/repository.ts";
import { receivable } from "../ledger/accounts.ts";
import { type PostingDoc, postings } from "../ledger/postings.ts";
import {
  type AccountDoc,
  changed,
  isLinked,
  newAccount,
  union,
} from "../payers/account.ts";
import { Book } from "../payers/book.ts";
import { closeBook } from "../payers/close.ts";
import { offsetEarlierMoney } from "../payers/earlier-money.ts";
import { NotLinkedError } from "../payers/errors.ts";
import { loadAllocations } from "../payers/load.ts";
import { moveDocuments, saveWithInvoices } from "../payers/merge.ts";
import { allocations, items, type Writer } from "../payers/repository.ts";
import { postingsOf } from "../payers/standing.ts";
import { type Contents, findLoginsShare, type Share } from "./divide.ts";

export interface Login {
  userId: string;
  /** For the account that the login gets instead. */
  name: string;
  address: string;
}

const toIds = (docs: readonly { _id: string }[]): string[] => docs.map(({ _id }) => _id);

export async function loadContents(
  tx: Writer,
  account: AccountDoc,
  userId: string,
): Promise<Contents> {
  const own = { accountId: account._id };
  return {
    account,
    userId,
    invoices: await invoices(tx)
      .find({ ...own, number: { $ne: null } }, { sort: { issuedAt: 1 } })
      .toArray(),
    items: await items(tx).find(own).toArray(),
    allocations: await allocations(tx).find(own).toArray(),
    postings: await postings(tx).find(postingsOf(account)).toArray(),
  };
}

/** The payer's account and the login's new one. Pure. */
function splitAccount(
  contents: Contents,
  share: Share,
  login: Login,
  now: Date,
): [AccountDoc, AccountDoc] {
  const { account, userId } = contents;
  const moved = new Set(toIds([...share.invoices, ...share.items, ...share.postings]));
  const stays = ({ _id }: { _id: string }): boolean => !moved.has(_id);
  const ledgers = account.ledgers.filter((one) => one !== userId);
  const { removedPostings = [], earlier } = account;
  /** Those that the names in the ledger alone would not give to their owner, and to nobody else. */
  const findMisplaced = (own: PostingDoc[], names: string[]): string[] =>
    toIds(
      own.filter(
        (one) =>
          !names.map(receivable).includes(one.account) ||
          removedPostings.includes(one._id) ||
          earlier.includes(one.subject.id),
      ),
    );
  const toPayer = findMisplaced(contents.postings.filter(stays), ledgers);
  const toLogin = findMisplaced(share.postings, [userId]);
  const keptInvoices = contents.invoices.filter(stays);
  const ibans = account.ibans.filter((iban) => {
    const paid = contents.items.filter((one) => one.iban === iban);
    return paid.length > 0 && !paid.some(stays);
  });
  const unitIds = union(share.invoices.flatMap(({ unitId }) => unitId ?? []));
  const { name, address } = (!account.isEdited && keptInvoices.at(-1)?.buyer) || account;
  const payers = {
    payerId: null,
    name,
    address,
    ledgers,
    ibans: account.ibans.filter((iban) => !ibans.includes(iban)),
    unitIds: account.unitIds.filter(
      (id) => !unitIds.includes(id) || keptInvoices.some(({ unitId }) => unitId === id),
    ),
    ...(earlier.length > 0 && {
      formerLedgers: union(account.formerLedgers ?? [], [userId]),
    }),
    addedPostings: toPayer,
    removedPostings: union(removedPostings, toLogin),
  };
  const blank = newAccount(
    newId(),
    account.buildingId,
    { ...login, payerId: userId, ledger: userId, email: null, unitId: null },
    now,
  );
  const logins = {
    ibans,
    unitIds,
    addedPostings: toLogin,
    removedPostings: union(removedPostings, toPayer),
  };
  return [changed(account, payers, now), changed(blank, logins, now)];
}

/** Takes back what one's money has paid for the other. It then pays its owner's debts, or is credit. */
async function separateMoney(
  tx: Tx<"billing">,
  accountIds: readonly string[],
  movedIds: readonly string[],
): Promise<void> {
  const book = new Book(tx.now);
  await loadAllocations(tx, book, movedIds);
  for (const { _id, itemId, target } of book.allocations.all) {
    if (movedIds.includes(itemId) === movedIds.includes(target.id)) continue;
    book.undo(_id);
    book.offer(itemId);
    book.offer(target.id);
  }
  await offsetEarlierMoney(tx, book, accountIds);
  await closeBook(tx, book);
}

/** If the login does not have the account, it only will not be offered it again. @throws NotLinkedError, NotMovableError */
export async function unlink(
  tx: Tx<"billing">,
  before: AccountDoc,
  login: Login,
  moveIds?: readonly string[],
): Promise<AccountDoc> {
  const { userId } = login;
  const about = { buildingId: before.buildingId, accountId: before._id, userId };
  const account = changed(
    before,
    { rejectedIds: union(before.rejectedIds ?? [], [userId]) },
    tx.now,
  );
  if (account.payerId !== userId) {
    if (account !== before)
      tx.publish("payer_account.unlinked", { ...about, movedTo: null });
    return saveWithInvoices(tx, account);
  }
  if (!isLinked(account)) throw new NotLinkedError();
  const contents = await loadContents(tx, account, userId);
  const share = findLoginsShare(contents, moveIds);
  const [payers, logins] = splitAccount(contents, share, login, tx.now);
  const movedIds = toIds([...share.invoices, ...share.items]);
  await moveDocuments(tx, payers._id, logins._id, movedIds);
  await saveWithInvoices(tx, payers);
  await saveWithInvoices(tx, logins);
  await separateMoney(tx, [payers._id, logins._id], movedIds);
  tx.publish("payer_account.unlinked", { ...about, movedTo: logins._id });
  return payers;
}
