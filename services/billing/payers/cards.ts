/** What card payments, their refunds and their returns do to an account. The ledger has each of them already. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { dayIn } from "../invoicing/days.ts";
import type { InvoiceDoc } from "../invoicing/model.ts";
import { WORDS } from "../invoicing/pdf/words.ts";
import { INVOICES, SETTINGS } from "../invoicing/repository.ts";
import type { SettingsDoc } from "../invoicing/settings.ts";
import type { PaymentDoc } from "../payments/model.ts";
import { Book } from "./book.ts";
import { closeBook } from "./close.ts";
import { accountOf, loadPayers } from "./find.ts";
import { type ItemDoc, newItem } from "./item.ts";
import { loadAllocations, loadItems } from "./load.ts";
import { bookOf } from "./open.ts";

const settingsOf = (tx: Tx<"billing">, { buildingId }: PaymentDoc) =>
  tx.collection<SettingsDoc>(SETTINGS).findOne({ _id: buildingId });

const invoiceOf = (tx: Tx<"billing">, { _id, subject }: PaymentDoc) =>
  tx
    .collection<InvoiceDoc>(INVOICES)
    .findOne(
      subject.type === "invoice" ? { _id: subject.id } : { source: `payment/${_id}` },
    );

/** Pays the invoice. If that was paid in another way meanwhile, the money is credit. */
export async function receiveCard(tx: Tx<"billing">, payment: PaymentDoc): Promise<void> {
  const { _id, buildingId, currency, amount, paidAt } = payment;
  const stored = await invoiceOf(tx, payment);
  if (!stored) return;
  const { book, invoice } = await bookOf(tx, stored);
  const { accountId } = invoice;
  if (!accountId) return;
  const timeZone = (await settingsOf(tx, payment))?.house.timeZone ?? "UTC";
  const day = dayIn(paidAt ?? tx.now, timeZone);
  const about = { buildingId, accountId, currency, amount, day };
  book.add(newItem({ _id, way: "card", paymentId: _id, ...about }, tx.now), [
    invoice._id,
  ]);
  await closeBook(tx, book);
}

/** Loads a payment's receipt and its returns, with their allocations. */
export async function loadCard(
  tx: Tx<"billing">,
  book: Book,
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

/** Adds the debt for money that has left and reopens no invoice: that of a job, or more than was left of a receipt. */
export async function addReturn(
  tx: Tx<"billing">,
  book: Book,
  payment: PaymentDoc,
  amount: number,
): Promise<void> {
  if (amount <= 0) return;
  const { _id: paymentId, payerId, account: ledger, buildingId, currency } = payment;
  const settings = await settingsOf(tx, payment);
  const { name = WORDS[settings?.language ?? "en"].formerResident, address = "" } =
    (await invoiceOf(tx, payment))?.buyer ?? {};
  const payer = { payerId, ledger, name, address, email: null, unitId: null };
  await loadPayers(tx, book, buildingId, [payer]);
  const { _id: accountId } = accountOf(book, buildingId, payer);
  const day = dayIn(tx.now, settings?.house.timeZone ?? "UTC");
  const about = { buildingId, accountId, currency, amount, day, paymentId };
  book.add(
    newItem(
      { _id: newId(), kind: "return", side: "debt", way: "card", ...about },
      tx.now,
    ),
  );
}

/** @param amount below 0 if returned money has come back */
export async function returnCard(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  amount: number,
): Promise<void> {
  const stored = await invoiceOf(tx, payment);
  const book = stored ? (await bookOf(tx, stored)).book : new Book(tx.now);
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
  await closeBook(tx, book);
}
