/** Books and reverses what a manager records: receipts, repayments, opening balances and write-offs. */
import type { Tx } from "#backbone";
import { transfers } from "../bank-files/repository.ts";
import { Desk } from "../bank-matching/desk.ts";
import { SAME_DAYS } from "../bank-matching/expected.ts";
import { publishCorrection } from "../basics/audit.ts";
import { daysAround } from "../basics/days.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { postEntry } from "../ledger/postings.ts";
import { Book } from "../payers/book.ts";
import { closeBook } from "../payers/close.ts";
import {
  InStatementError,
  NotManualError,
  ReceiptReversedError,
  RecordedAlreadyError,
} from "../payers/errors.ts";
import { entryOfManual, type ItemDoc, netOf, signed } from "../payers/item.ts";
import { loadAccounts, loadAllocations, loadItems } from "../payers/load.ts";
import { reverseReceipts } from "../payers/receipts.ts";
import { items } from "../payers/repository.ts";
import { debtsOf } from "../payers/sales.ts";

/** @throws InStatementError if a bank statement has brought the same money, or has it as outgoing to the payer's IBAN */
async function checkNotInStatement(
  tx: Tx<"billing">,
  book: Book,
  item: ItemDoc,
): Promise<void> {
  const { buildingId, accountId, side, amount, currency, way } = item;
  if (way !== "transfer") return;
  const day = daysAround(item.day, SAME_DAYS);
  const iban = { $in: book.accounts.get(accountId).ibans };
  const twin =
    (await items(tx).findOne({
      accountId,
      side,
      amount,
      currency,
      way,
      day,
      isManual: false,
      takenBack: 0,
    })) ??
    (await transfers(tx).findOne({
      buildingId,
      amount: signed(item),
      currency,
      day,
      iban,
      status: "outgoing",
    }));
  if (twin) throw new InStatementError(twin.day);
}

/**
 * @param isOther whether an equal item is known to be other money
 * @throws InStatementError, or RecordedAlreadyError if a colleague may have recorded the same money
 */
export async function checkIsNew(
  tx: Tx<"billing">,
  book: Book,
  item: ItemDoc,
  { separate, checkRecorded }: { separate?: boolean; checkRecorded?: boolean },
  isOther: (twin: ItemDoc) => Promise<boolean> = async () => false,
): Promise<void> {
  if (separate) return;
  await checkNotInStatement(tx, book, item);
  // Equal instalments are common, so only a caller who can ask a person wants this check.
  if (!checkRecorded) return;
  const { accountId, kind, amount, currency, way, day } = item;
  const twins = await items(tx)
    .find({
      accountId,
      kind,
      amount,
      currency,
      way,
      day: daysAround(day, SAME_DAYS),
      isManual: true,
      takenBack: 0,
    })
    .toArray();
  for (const twin of twins)
    if (!(await isOther(twin))) throw new RecordedAlreadyError(twin.day);
}

/** The entries about a provider's job are on no account, so a receipt for it is about its invoice, as a card payment is. */
export const subjectOf = (invoice?: InvoiceDoc): InvoiceDoc["subject"] | undefined =>
  invoice?.soldBy ? { type: "invoice", id: invoice._id } : invoice?.subject;

/** @param invoice what a receipt pays first; the book has it, and the item's account */
export async function bookManual(
  tx: Tx<"billing">,
  book: Book,
  item: ItemDoc,
  invoice?: InvoiceDoc,
): Promise<ItemDoc> {
  const account = book.accounts.get(item.accountId);
  book.add(item, invoice ? (await debtsOf(tx, book, invoice)).debtIds : []);
  await closeBook(tx, book);
  await postEntry(tx, entryOfManual(item, account, "booked", subjectOf(invoice)));
  return book.items.get(item._id);
}

/** A statement's entry that was taken for this item waits for a decision again. @throws NotManualError, ReceiptReversedError */
export async function reverseManual(
  tx: Tx<"billing">,
  stored: ItemDoc,
  note: string,
  invoice?: InvoiceDoc,
): Promise<ItemDoc> {
  const { _id, accountId, transferId, currency, day } = stored;
  if (!stored.isManual) throw new NotManualError();
  if (netOf(stored) === 0 && !stored.recovered && !stored.suspended)
    throw new ReceiptReversedError();
  if (transferId) await Desk.release(tx, transferId);
  const book = new Book(tx.now);
  await loadItems(tx, book, { _id });
  await loadAccounts(tx, book, [accountId]);
  await loadAllocations(tx, book, [_id]);
  const amount = book.cancel(_id);
  // A write-off that is reversed does not grow back.
  const { recovered: _, suspended: __, ...cancelled } = book.items.get(_id);
  const item = book.items.put({ ...cancelled, note });
  await closeBook(tx, book);
  await reverseReceipts(tx, [_id], { note });
  const account = book.accounts.get(accountId);
  await postEntry(
    tx,
    entryOfManual({ ...item, amount }, account, "reversed", subjectOf(invoice)),
  );
  publishCorrection(tx, "item_reversed", item, { amount, currency, day });
  return item;
}
