/** Finds the accounts of payers, and opens those that are missing. */
import { newId } from "#backbone/basics";
import { nameKey } from "#shared/text/name-key";
import type { InvoiceDoc } from "../invoices/model.ts";
import {
  type AccountDoc,
  collectPayerDetails,
  matchAccount,
  newAccount,
  type Payer,
  withAccountChanges,
} from "./account.ts";
import type { AccountBook } from "./book.ts";
import { loadAccounts, loadInto } from "./load.ts";
import { accounts, type Writer } from "./repository.ts";

/**
 * Returns whether a draft's payer is known only by name. Such a draft has the unit's id or its own id in `account`,
 * instead of a user's id.
 */
export const isChargedByName = ({ _id, payerId, account, unitId }: InvoiceDoc): boolean =>
  payerId === null && (account === unitId || account === _id);

const toPayer = (invoice: InvoiceDoc): Payer => ({
  payerId: invoice.payerId,
  ledger: isChargedByName(invoice) ? null : (invoice.payerId ?? invoice.account),
  recordId: invoice.recordId,
  accountId: invoice.accountId,
  name: invoice.buyer.name,
  address: invoice.buyer.address,
  email: null,
  unitId: invoice.unitId ?? null,
});

export async function loadPayers(
  tx: Writer,
  book: AccountBook,
  buildingId: string,
  payers: readonly Payer[],
): Promise<void> {
  if (payers.length === 0) return;
  const ledgers = payers.flatMap(({ ledger }) => ledger ?? []);
  const names = payers.flatMap(({ ledger, name }) => (ledger ? [] : nameKey(name)));
  await loadInto(tx, accounts, book.accounts, {
    $or: [
      { buildingId, ledgers: { $in: ledgers } },
      { buildingId, names: { $in: names } },
      {
        buildingId,
        recordIds: { $in: payers.flatMap(({ recordId }) => recordId ?? []) },
      },
      { _id: { $in: payers.flatMap(({ accountId }) => accountId ?? []) } },
    ],
  });
}

/**
 * Returns the payer's account from the in-memory book, and opens one if there is none. Call `loadPayers` first. Pure.
 * @param isNewest whether the account takes over the payer's name and address
 */
export function findOrOpenAccount(
  book: AccountBook,
  buildingId: string,
  payer: Payer,
  isNewest = false,
): AccountDoc {
  const buildingAccounts = book.accounts.all.filter(
    (account) => account.buildingId === buildingId,
  );
  const account =
    matchAccount(buildingAccounts, payer) ??
    newAccount(newId(), buildingId, payer, book.now);
  const { name, address } = isNewest && !account.isEdited ? payer : account;
  const updatedAccount = withAccountChanges(
    account,
    { ...collectPayerDetails(account, payer), name, address },
    book.now,
  );
  return updatedAccount === account ? account : book.accounts.put(updatedAccount);
}

/**
 * Finds or opens the payer account for each invoice.
 * @param invoices must belong to one building
 * @returns the account ids by invoice id
 */
export async function resolveAccountIds(
  tx: Writer,
  book: AccountBook,
  invoices: readonly InvoiceDoc[],
): Promise<Map<string, string>> {
  // An invoice with a `recordId` goes through the full lookup even if it names its account, so that the account stores
  // that id and the payer's name.
  const getFixedAccountId = ({ accountId, recordId }: InvoiceDoc) =>
    recordId ? undefined : accountId;
  const unassignedInvoices = invoices.filter(
    (invoice) => getFixedAccountId(invoice) === undefined,
  );
  await loadAccounts(
    tx,
    book,
    invoices.flatMap((invoice) => getFixedAccountId(invoice) ?? []),
  );
  await loadPayers(
    tx,
    book,
    unassignedInvoices[0]?.buildingId ?? "",
    unassignedInvoices.map(toPayer),
  );
  const resolveAccountId = (invoice: InvoiceDoc): string =>
    getFixedAccountId(invoice) ??
    // An invoice without a payment term, as for a booking, has no unit in its address. So it must not overwrite the
    // account's name and address.
    findOrOpenAccount(
      book,
      invoice.buildingId,
      toPayer(invoice),
      invoice.paymentDays !== null,
    )._id;
  return new Map(invoices.map((invoice) => [invoice._id, resolveAccountId(invoice)]));
}
