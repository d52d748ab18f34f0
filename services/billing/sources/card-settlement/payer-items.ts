/**
 * Records card payments, refunds and returns (money that the payer's bank takes back) on payer accounts. The callers
 * post the ledger entries.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { AccountBook } from "../../books/payers/book.ts";
import { commitAccountBook } from "../../books/payers/commit-book.ts";
import { findOrOpenAccount, loadPayers } from "../../books/payers/find.ts";
import { type ItemDoc, newItem } from "../../books/payers/item.ts";
import { loadAllocations, loadInto, loadItems } from "../../books/payers/load.ts";
import { loadAccountBookWithInvoice } from "../../books/payers/load-book.ts";
import { loadInvoiceDebts } from "../../books/payers/provider-invoices.ts";
import { accounts, items } from "../../books/payers/repository.ts";
import { toLocalDay } from "../../documents/basics/days.ts";
import {
  computeRefundableAmount,
  type PaymentDoc,
} from "../../documents/card-payments/model.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import { invoices, loadSettings } from "../../documents/invoices/repository.ts";
import { buildNameAccountJob } from "./name-account.ts";

export const findPaymentInvoice = (tx: Tx<"billing">, { _id, subject }: PaymentDoc) =>
  invoices(tx).findOne(
    subject.type === "invoice" ? { _id: subject.id } : { source: `payment/${_id}` },
  );

/**
 * Records a card payment on the payer's account, and uses it to pay its invoice. If the invoice was paid in another way
 * meanwhile, the money becomes the payer's credit.
 */
export async function recordCardReceipt(
  tx: Tx<"billing">,
  payment: PaymentDoc,
): Promise<void> {
  const { _id, buildingId, currency, amount, paidAt } = payment;
  const storedInvoice = await findPaymentInvoice(tx, payment);
  if (!storedInvoice) return;
  const { book: accountBook, invoice } = await loadAccountBookWithInvoice(
    tx,
    storedInvoice,
  );
  const { accountId: invoiceAccountId, debtIds } = await loadInvoiceDebts(
    tx,
    accountBook,
    invoice,
  );
  if (!invoiceAccountId) return;
  // The user may have been unlinked from the invoice's payer account while paying. The money then goes to the user's
  // own payer account, if there is one.
  const [payerAccount] = !accountBook.accounts
    .get(invoiceAccountId)
    .ledgers.includes(payment.account)
    ? await loadInto(tx, accounts, accountBook.accounts, {
        buildingId,
        ledgers: payment.account,
      })
    : [];
  const accountId = payerAccount?._id ?? invoiceAccountId;
  const timeZone = (await loadSettings(tx, payment.buildingId))?.house.timeZone ?? "UTC";
  const day = toLocalDay(paidAt ?? tx.now, timeZone);
  const fields = { buildingId, accountId, currency, amount, day };
  accountBook.add(
    newItem({ _id, way: "card", paymentId: _id, ...fields }, tx.now),
    debtIds,
  );
  await commitAccountBook(tx, accountBook);
}

/**
 * Loads a card payment's items on the payer's account into `accountBook`: its receipt, and any debts for money that
 * went back to the payer (returns). Their allocations to invoices are loaded too.
 */
export async function loadCardItems(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  paymentId: string,
): Promise<{ receipt: ItemDoc | undefined; returns: ItemDoc[] }> {
  const cardItems = await loadItems(tx, accountBook, { paymentId });
  await loadAllocations(
    tx,
    accountBook,
    cardItems.map(({ _id }) => _id),
  );
  return {
    receipt: cardItems.find(({ side }) => side === "credit"),
    returns: cardItems.filter(({ side }) => side === "debt"),
  };
}

/**
 * Returns how much of a payment can be refunded while its invoice stays paid. That is the part which does not pay the
 * invoice, plus the payer's other credit, which would take the payment's place.
 */
export async function loadSurplus(
  tx: Tx<"billing">,
  payment: PaymentDoc,
): Promise<number> {
  const storedInvoice = await findPaymentInvoice(tx, payment);
  if (!storedInvoice) return 0;
  const { book, invoice } = await loadAccountBookWithInvoice(tx, storedInvoice);
  const { debtIds } = await loadInvoiceDebts(tx, book, invoice);
  const { receipt } = await loadCardItems(tx, book, payment._id);
  if (!receipt) return 0;
  const { _id, accountId, currency } = receipt;
  const otherCredits = await items(tx)
    .find({ accountId, currency, side: "credit", open: { $gt: 0 }, _id: { $ne: _id } })
    .toArray();
  const credit = otherCredits.reduce((sum, { open }) => sum + open, 0);
  const allocated = book
    .listAllocations(_id)
    .reduce(
      (sum, { target, amount }) => (debtIds.includes(target.id) ? sum + amount : sum),
      0,
    );
  // The payment is read instead of its receipt, because a background job deducts earlier refunds from the receipt.
  return Math.max(0, computeRefundableAmount(payment) - allocated + credit);
}

/**
 * Adds a separate debt to the payer's account for money that went back to the payer. This is needed if no invoice on
 * that account can become unpaid instead: for a marketplace job, for a booking that has no invoice yet, or for an
 * amount that exceeds what is left of the payment's receipt.
 */
export async function addReturnDebt(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  payment: PaymentDoc,
  amount: number,
): Promise<void> {
  if (amount <= 0) return;
  const { _id: paymentId, payerId, account: ledger, buildingId, currency } = payment;
  const settings = await loadSettings(tx, payment.buildingId);
  const placeholder = invoiceWords(settings?.language ?? "en").formerResident;
  const { name = placeholder, address = "" } =
    (await findPaymentInvoice(tx, payment))?.buyer ?? {};
  const payer = { payerId, ledger, name, address, email: null, unitId: null };
  await loadPayers(tx, accountBook, buildingId, [payer]);
  const { _id: accountId, name: accountName } = findOrOpenAccount(
    accountBook,
    buildingId,
    payer,
  );
  if (payerId && accountName === placeholder)
    await tx.schedule(buildNameAccountJob({ accountId, userId: payerId, placeholder }));
  const day = toLocalDay(tx.now, settings?.house.timeZone ?? "UTC");
  const fields = { buildingId, accountId, currency, amount, day, paymentId };
  accountBook.add(
    newItem(
      { _id: newId(), kind: "return", side: "debt", way: "card", ...fields },
      tx.now,
    ),
  );
}

/**
 * Handles a payment that the payer's bank took back before its booking was invoiced. The separate debt for that return
 * is removed, and the amount becomes unpaid on the new invoice instead.
 */
export async function moveReturnsToInvoice(
  tx: Tx<"billing">,
  invoice: InvoiceDoc,
  paymentId: string,
): Promise<void> {
  const { book: accountBook } = await loadAccountBookWithInvoice(tx, invoice);
  const { receipt, returns } = await loadCardItems(tx, accountBook, paymentId);
  if (!receipt) return;
  for (const { _id } of returns)
    accountBook.takeBack(receipt._id, accountBook.takeBack(_id));
  await commitAccountBook(tx, accountBook);
}

/**
 * Records on the payer's account that their bank has taken back all or part of a card payment.
 * @param amount in minor units; negative if the bank has given the money back to the building
 */
export async function recordCardReturn(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  amount: number,
): Promise<void> {
  const storedInvoice = await findPaymentInvoice(tx, payment);
  const accountBook = storedInvoice
    ? (await loadAccountBookWithInvoice(tx, storedInvoice)).book
    : new AccountBook(tx.now);
  const { receipt, returns } = await loadCardItems(tx, accountBook, payment._id);
  if (amount > 0) {
    const deductedAmount = receipt
      ? accountBook.takeBack(receipt._id, amount, storedInvoice?._id)
      : 0;
    await addReturnDebt(tx, accountBook, payment, amount - deductedAmount);
  } else {
    let remainder = -amount;
    for (const { _id } of returns) remainder -= accountBook.takeBack(_id, remainder);
    if (receipt && accountBook.restore(receipt._id, remainder) > 0 && storedInvoice)
      accountBook.allocate(receipt._id, storedInvoice._id);
  }
  await commitAccountBook(tx, accountBook);
}
