/** Puts invoices that are being issued on their payers' accounts. */

import type { Tx } from "#backbone";
import { dayIn } from "../basics/days.ts";
import { type InvoiceDoc, paymentIdOf } from "../invoices/model.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { ledgerOf } from "./account.ts";
import { Book } from "./book.ts";
import { accountIdsOf } from "./find.ts";
import { type NewItem, newItem } from "./item.ts";
import { loadCredits, saveBook } from "./load.ts";
import { scheduleRevisions } from "./revision-timer.ts";
import { standingsOf } from "./standing.ts";

/** A booking's payment becomes a receipt with its invoice. Until then it is prepaid, and pays nothing else. */
function addPaid(
  book: Book,
  invoice: InvoiceDoc,
  item: Pick<NewItem, "_id" | "accountId" | "day">,
): void {
  const { _id, buildingId, currency, total: amount } = invoice;
  const about = { buildingId, currency, amount, paymentId: item._id, ...item };
  book.invoices.put({ ...invoice, paid: 0, status: "issued" });
  book.add(newItem({ way: "card", ...about }, book.now), [_id]);
}

/**
 * Saves the accounts and what their credit pays; the caller saves the invoices.
 * @returns the invoices with their accounts and previous balances, in the same order
 */
export async function chargeAccounts(
  tx: Tx<"billing">,
  issued: readonly InvoiceDoc[],
  { address, timeZone }: SettingsDoc["house"],
): Promise<InvoiceDoc[]> {
  const book = new Book(tx.now);
  const own = issued.filter(({ soldBy }) => !soldBy);
  const accountIds = await accountIdsOf(tx, book, own);
  const isOwed = (invoice: InvoiceDoc): boolean =>
    invoice.kind === "invoice" && !paymentIdOf(invoice);
  const $in = own.filter(isOwed).flatMap(({ _id }) => accountIds.get(_id) ?? []);
  const standings = $in.length > 0 ? await standingsOf(tx, { accountId: { $in } }) : [];
  const balances = new Map(
    standings.map((one) => [one.accountId + one.currency, one.open - one.credit]),
  );
  const isToFlat = ({ unitId, buyer }: InvoiceDoc): boolean =>
    unitId !== undefined && buyer.address.startsWith(address);
  for (const before of own) {
    const account = book.accounts.get(accountIds.get(before._id) ?? "");
    const { _id: accountId, payerId } = account;
    const invoice = book.invoices.put({
      ...before,
      accountId,
      // The draft may be older than the login, or than its deletion.
      payerId,
      account: ledgerOf(account),
      allocated: 0,
      ...(account.hasPostalAddress &&
        isToFlat(before) && { buyer: { ...before.buyer, address: account.address } }),
    });
    const _id = paymentIdOf(invoice);
    if (_id) addPaid(book, invoice, { _id, accountId, day: dayIn(tx.now, timeZone) });
    if (!isOwed(invoice)) continue;
    const previousBalance = balances.get(accountId + invoice.currency) ?? 0;
    balances.set(accountId + invoice.currency, previousBalance + invoice.total);
    book.invoices.put({ ...invoice, previousBalance });
    book.offer(invoice._id);
  }
  const withCredit = standings.flatMap((one) => (one.credit > 0 ? one.accountId : []));
  await loadCredits(tx, book, withCredit);
  book.settle();
  await saveBook(tx, book);
  const day = dayIn(tx.now, timeZone);
  await scheduleRevisions(
    tx,
    [...accountIds.values()].map((accountId) => ({ accountId, day })),
  );
  return issued.map((one) => ({
    ...(book.invoices.find(one._id) ?? one),
    version: one.version,
  }));
}
