/** What card payments, their refunds and their returns do to an account. The ledger has each of them already. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { toLocalDay } from "../basics/days.ts";
import type { PaymentDoc } from "../card-payments/model.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { billingSettings, invoices } from "../invoices/repository.ts";
import { AccountBook } from "../payers/book.ts";
import { commitBook } from "../payers/close.ts";
import { findOrOpenAccount, loadPayers } from "../payers/find.ts";
import { type ItemDoc, newItem } from "../payers/item.ts";
import { loadAllocations, loadInto, loadItems } from "../payers/load.ts";
import { loadBookWithInvoice } from "../payers/open.ts";
import { accounts } from "../payers/repository.ts";
import { loadInvoiceDebts } from "../payers/sales.ts";
import { nameJob } from "./name-account.ts";

const loadSettings = (tx: Tx<"billing">, { buildingId }: PaymentDoc) =>
  billingSettings(tx).findOne({ _id: buildingId });

const invoiceOf = (tx: Tx<"billing">, { _id, subject }: PaymentDoc) =>
  invoices(tx).findOne(
    subject.type === "invoice" ? { _id: subject.id } : { source: `payment/${_id}` },
  );

/** Pays the invoice. If that was paid in another way meanwhile, the money is credit. */
export async function receiveCard(tx: Tx<"billing">, payment: PaymentDoc): Promise<void> {
  const { _id, buildingId, currency, amount, paidAt } = payment;
  const stored = await invoiceOf(tx, payment);
  if (!stored) return;
  const { book, invoice } = await loadBookWithInvoice(tx, stored);
  const { accountId: charged, debtIds } = await loadInvoiceDebts(tx, book, invoice);
  if (!charged) return;
  // The login may have lost the invoice's account while the payment was under way.
  const [own] = !book.accounts.get(charged).ledgers.includes(payment.account)
    ? await loadInto(tx, accounts, book.accounts, {
        buildingId,
        ledgers: payment.account,
      })
    : [];
  const accountId = own?._id ?? charged;
  const timeZone = (await loadSettings(tx, payment))?.house.timeZone ?? "UTC";
  const day = toLocalDay(paidAt ?? tx.now, timeZone);
  const about = { buildingId, accountId, currency, amount, day };
  book.add(newItem({ _id, way: "card", paymentId: _id, ...about }, tx.now), debtIds);
  await commitBook(tx, book);
}

/** Loads a payment's receipt and its returns, with their allocations. */
export async function loadCard(
  tx: Tx<"billing">,
  book: AccountBook,
  paymentId: string,
): Promise<{ receipt: ItemDoc | undefined; returns: ItemDoc[] }> {
  const found = await loadItems(tx, book, { paymentId });
  await loadAllocations(
    tx,
    book,
    found.map(({ _id }) => _id),
  );
  return {
    receipt: found.find(({ side }) => side === "credit"),
    returns: found.filter(({ side }) => side === "debt"),
  };
}

/**
 * Adds the debt for money that has left and reopens no invoice of the account: that of a job, of a booking that is not
 * invoiced yet, or more than was left of a receipt.
 */
export async function addReturn(
  tx: Tx<"billing">,
  book: AccountBook,
  payment: PaymentDoc,
  amount: number,
): Promise<void> {
  if (amount <= 0) return;
  const { _id: paymentId, payerId, account: ledger, buildingId, currency } = payment;
  const settings = await loadSettings(tx, payment);
  const placeholder = invoiceWords(settings?.language ?? "en").formerResident;
  const { name = placeholder, address = "" } =
    (await invoiceOf(tx, payment))?.buyer ?? {};
  const payer = { payerId, ledger, name, address, email: null, unitId: null };
  await loadPayers(tx, book, buildingId, [payer]);
  const { _id: accountId, name: known } = findOrOpenAccount(book, buildingId, payer);
  if (payerId && known === placeholder)
    await tx.schedule(nameJob({ accountId, userId: payerId, placeholder }));
  const day = toLocalDay(tx.now, settings?.house.timeZone ?? "UTC");
  const about = { buildingId, accountId, currency, amount, day, paymentId };
  book.add(
    newItem(
      { _id: newId(), kind: "return", side: "debt", way: "card", ...about },
      tx.now,
    ),
  );
}

/** For a booking that was just invoiced: what was returned before is open on its invoice, and no longer beside it. */
export async function reopenAsReturned(
  tx: Tx<"billing">,
  invoice: InvoiceDoc,
  paymentId: string,
): Promise<void> {
  const { book } = await loadBookWithInvoice(tx, invoice);
  const { receipt, returns } = await loadCard(tx, book, paymentId);
  if (!receipt) return;
  for (const { _id } of returns) book.takeBack(receipt._id, book.takeBack(_id));
  await commitBook(tx, book);
}

/** @param amount below 0 if returned money has come back */
export async function returnCard(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  amount: number,
): Promise<void> {
  const stored = await invoiceOf(tx, payment);
  const book = stored
    ? (await loadBookWithInvoice(tx, stored)).book
    : new AccountBook(tx.now);
  const { receipt, returns } = await loadCard(tx, book, payment._id);
  if (amount > 0) {
    const taken = receipt ? book.takeBack(receipt._id, amount, stored?._id) : 0;
    await addReturn(tx, book, payment, amount - taken);
  } else {
    let left = -amount;
    for (const { _id } of returns) left -= book.takeBack(_id, left);
    if (receipt && book.restore(receipt._id, left) > 0 && stored)
      book.allocate(receipt._id, stored._id);
  }
  await commitBook(tx, book);
}
