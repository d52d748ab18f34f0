/** Adds invoices to their payers' accounts while the invoices are being issued. */

import type { Tx } from "#backbone";
import { toLocalDay } from "../../documents/basics/days.ts";
import { getSourcePaymentId, type InvoiceDoc } from "../../documents/invoices/model.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { getLedgerId } from "./account.ts";
import { loadAccountTotals } from "./balances.ts";
import { AccountBook } from "./book.ts";
import { resolveAccountIds } from "./find.ts";
import { type NewItem, newItem } from "./item.ts";
import { loadCredits, saveAccountBook } from "./load.ts";
import { scheduleAccountRechecks } from "./revision-timer.ts";

/**
 * Records the advance payment for a booking on the payer's account, and allocates it to the booking's new invoice. It
 * is recorded only now, so that the money can't pay other debts while it has no invoice.
 */
function addPrepayment(
  accountBook: AccountBook,
  invoice: InvoiceDoc,
  item: Pick<NewItem, "_id" | "accountId" | "day">,
): void {
  const { _id, buildingId, currency, total: amount } = invoice;
  const fields = { buildingId, currency, amount, paymentId: item._id, ...item };
  accountBook.invoices.put({ ...invoice, paid: 0, status: "issued" });
  accountBook.add(newItem({ way: "card", ...fields }, accountBook.now), [_id]);
}

/**
 * Assigns each invoice to its payer account, and pays it from any credit on that account. Invoices in a service
 * provider's name are skipped. Saves the accounts and allocations, but the caller must save the invoices.
 * @returns the invoices in the same order, with their accounts and previous balances
 */
export async function chargeAccounts(
  tx: Tx<"billing">,
  issuedInvoices: readonly InvoiceDoc[],
  { address, timeZone }: SettingsDoc["house"],
): Promise<InvoiceDoc[]> {
  const accountBook = new AccountBook(tx.now);
  const buildingInvoices = issuedInvoices.filter(({ soldBy }) => !soldBy);
  const accountIds = await resolveAccountIds(tx, accountBook, buildingInvoices);
  const isOwed = (invoice: InvoiceDoc): boolean =>
    invoice.kind === "invoice" && !getSourcePaymentId(invoice);
  // An account that has just been opened has no balance, fees or write-offs to look up.
  const isStored = (accountId: string): boolean => !accountBook.accounts.isNew(accountId);
  const $in = buildingInvoices
    .filter(isOwed)
    .flatMap(({ _id }) => accountIds.get(_id) ?? [])
    .filter(isStored);
  const accountTotals =
    $in.length > 0 ? await loadAccountTotals(tx, { accountId: { $in } }) : [];
  const balances = new Map(
    accountTotals.map((totals) => [
      totals.accountId + totals.currency,
      totals.open - totals.credit,
    ]),
  );
  const isAddressedToUnit = ({ unitId, buyer }: InvoiceDoc): boolean =>
    unitId !== undefined && buyer.address.startsWith(address);
  for (const original of buildingInvoices) {
    const account = accountBook.accounts.get(accountIds.get(original._id) ?? "");
    const { _id: accountId, payerId } = account;
    const invoice = accountBook.invoices.put({
      ...original,
      accountId,
      // Uses the account's user id, because the payer may have registered or deleted their user account since the draft
      // was created.
      payerId,
      account: getLedgerId(account),
      allocated: 0,
      ...(account.hasPostalAddress &&
        isAddressedToUnit(original) && {
          buyer: { ...original.buyer, address: account.address },
        }),
    });
    const _id = getSourcePaymentId(invoice);
    if (_id)
      addPrepayment(accountBook, invoice, {
        _id,
        accountId,
        day: toLocalDay(tx.now, timeZone),
      });
    if (!isOwed(invoice)) continue;
    const previousBalance = balances.get(accountId + invoice.currency) ?? 0;
    balances.set(accountId + invoice.currency, previousBalance + invoice.total);
    accountBook.invoices.put({ ...invoice, previousBalance });
    accountBook.markForSettlement(invoice._id);
  }
  const accountIdsWithCredit = accountTotals.flatMap((totals) =>
    totals.credit > 0 ? totals.accountId : [],
  );
  await loadCredits(tx, accountBook, accountIdsWithCredit);
  accountBook.settle();
  await saveAccountBook(tx, accountBook);
  const day = toLocalDay(tx.now, timeZone);
  await scheduleAccountRechecks(
    tx,
    [...accountIds.values()].filter(isStored).map((accountId) => ({ accountId, day })),
  );
  return issuedInvoices.map((invoice) => ({
    ...(accountBook.invoices.find(invoice._id) ?? invoice),
    version: invoice.version,
  }));
}
