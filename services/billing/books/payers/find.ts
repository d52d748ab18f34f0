/** Finds the accounts of payers, and opens those that are missing. */
import { newId } from "#backbone/basics";
import { nameKey } from "#shared/text/name-key";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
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
import { type AccountsTx, accounts } from "./repository.ts";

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
  tx: AccountsTx,
  accountBook: AccountBook,
  buildingId: string,
  payers: readonly Payer[],
): Promise<void> {
  if (payers.length === 0) return;
  const ledgers = payers.flatMap(({ ledger }) => ledger ?? []);
  const names = payers.flatMap(({ ledger, name }) => (ledger ? [] : nameKey(name)));
  await loadInto(tx, accounts, accountBook.accounts, {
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
 * Returns the payer's account from the in-memory `accountBook`, and opens an account if there is none. Call
 * `loadPayers` first. It does not access the database.
 * @param updatesContactDetails whether the account takes over the payer's name and address
 */
export function findOrOpenAccount(
  accountBook: AccountBook,
  buildingId: string,
  payer: Payer,
  updatesContactDetails = false,
): AccountDoc {
  const buildingAccounts = accountBook.accounts.all.filter(
    (account) => account.buildingId === buildingId,
  );
  const account =
    matchAccount(buildingAccounts, payer) ??
    newAccount(newId(), buildingId, payer, accountBook.now);
  const { name, address } = updatesContactDetails && !account.isEdited ? payer : account;
  const updatedAccount = withAccountChanges(
    account,
    { ...collectPayerDetails(account, payer), name, address },
    accountBook.now,
  );
  return updatedAccount === account ? account : accountBook.accounts.put(updatedAccount);
}

/**
 * Finds or opens the payer account for each invoice.
 * @param invoices must belong to one building
 * @returns the account ids by invoice id
 */
export async function resolveAccountIds(
  tx: AccountsTx,
  accountBook: AccountBook,
  invoices: readonly InvoiceDoc[],
): Promise<Map<string, string>> {
  // Returns the account that an invoice already names, so that no lookup is needed. An invoice with a `recordId` (the
  // id of a contact entry) is always looked up, because the lookup also stores that id and the payer's name on the
  // account.
  const getFixedAccountId = ({ accountId, recordId }: InvoiceDoc) =>
    recordId ? undefined : accountId;
  const unassignedInvoices = invoices.filter(
    (invoice) => getFixedAccountId(invoice) === undefined,
  );
  await loadAccounts(
    tx,
    accountBook,
    invoices.flatMap((invoice) => getFixedAccountId(invoice) ?? []),
  );
  await loadPayers(
    tx,
    accountBook,
    unassignedInvoices[0]?.buildingId ?? "",
    unassignedInvoices.map(toPayer),
  );
  const resolveAccountId = (invoice: InvoiceDoc): string =>
    getFixedAccountId(invoice) ??
    // The last argument updates the account's name and address. It is false for a prepaid invoice, as for a booking,
    // because that invoice's address lacks the unit.
    findOrOpenAccount(
      accountBook,
      invoice.buildingId,
      toPayer(invoice),
      invoice.paymentDays !== null,
    )._id;
  return new Map(invoices.map((invoice) => [invoice._id, resolveAccountId(invoice)]));
}
