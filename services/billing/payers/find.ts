/** Finds the accounts of payers, and opens those that are missing. */
import { newId } from "#backbone/basics";
import { nameKey } from "#shared/text/name-key";
import type { InvoiceDoc } from "../invoices/model.ts";
import {
  type AccountDoc,
  accountAmong,
  changed,
  learned,
  newAccount,
  type Payer,
} from "./account.ts";
import type { Book } from "./book.ts";
import { loadAccounts, loadInto } from "./load.ts";
import { accounts, type Writer } from "./repository.ts";

/** A draft for somebody without a login has the flat, or itself, in place of a ledger account. */
export const isByName = ({ _id, payerId, account, unitId }: InvoiceDoc): boolean =>
  payerId === null && (account === unitId || account === _id);

const payerOf = (invoice: InvoiceDoc): Payer => ({
  payerId: invoice.payerId,
  ledger: isByName(invoice) ? null : (invoice.payerId ?? invoice.account),
  recordId: invoice.recordId,
  accountId: invoice.accountId,
  name: invoice.buyer.name,
  address: invoice.buyer.address,
  email: null,
  unitId: invoice.unitId ?? null,
});

export async function loadPayers(
  tx: Writer,
  book: Book,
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

/** Needs `loadPayers`. Pure. @param isNewest whether the account takes over the payer's name and address */
export function accountOf(
  book: Book,
  buildingId: string,
  payer: Payer,
  isNewest = false,
): AccountDoc {
  const known = book.accounts.all.filter((one) => one.buildingId === buildingId);
  const before =
    accountAmong(known, payer) ?? newAccount(newId(), buildingId, payer, book.now);
  const { name, address } = isNewest && !before.isEdited ? payer : before;
  const after = changed(before, { ...learned(before, payer), name, address }, book.now);
  return after === before ? before : book.accounts.put(after);
}

/** @param invoices of one building @returns the id of the account of each, by the invoice's id */
export async function accountIdsOf(
  tx: Writer,
  book: Book,
  invoices: readonly InvoiceDoc[],
): Promise<Map<string, string>> {
  // An account learns the record and the name under which it is charged.
  const findNamed = ({ accountId, recordId }: InvoiceDoc) =>
    recordId ? undefined : accountId;
  const unknown = invoices.filter((one) => findNamed(one) === undefined);
  await loadAccounts(
    tx,
    book,
    invoices.flatMap((one) => findNamed(one) ?? []),
  );
  await loadPayers(tx, book, unknown[0]?.buildingId ?? "", unknown.map(payerOf));
  const idOf = (invoice: InvoiceDoc): string =>
    findNamed(invoice) ??
    // The invoice of a booking does not name the flat.
    accountOf(book, invoice.buildingId, payerOf(invoice), invoice.paymentDays !== null)
      ._id;
  return new Map(invoices.map((invoice) => [invoice._id, idOf(invoice)]));
}
