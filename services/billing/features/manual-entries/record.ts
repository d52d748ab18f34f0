/**
 * Books and reverses the items that a manager records on a payer account: receipts, repayments, opening balances and
 * write-offs.
 */
import type { Tx } from "#backbone";
import { postEntry } from "../../books/ledger/postings.ts";
import { AccountBook } from "../../books/payers/book.ts";
import { commitAccountBook } from "../../books/payers/commit-book.ts";
import {
  InStatementError,
  NotManualError,
  ReceiptReversedError,
  RecordedAlreadyError,
} from "../../books/payers/errors.ts";
import {
  buildManualEntry,
  getNetAmount,
  type ItemDoc,
  toSignedAmount,
} from "../../books/payers/item.ts";
import { loadAccounts, loadAllocations, loadItems } from "../../books/payers/load.ts";
import { loadInvoiceDebts } from "../../books/payers/provider-invoices.ts";
import { reverseReceipts } from "../../books/payers/receipts.ts";
import { items } from "../../books/payers/repository.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import { publishCorrection } from "../../documents/basics/audit.ts";
import { buildDayRangeFilter } from "../../documents/basics/days.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { offsetEarlyRecords } from "../../sources/bank-matching/bank-account.ts";
import { SAME_PAYMENT_DAYS } from "../../sources/bank-matching/compare.ts";
import { undoAndSave } from "../../sources/bank-matching/undo.ts";

/**
 * Checks that a transfer which a manager records is not already in an imported bank statement, either booked on this
 * payer's account or as an outgoing transfer to the payer's IBAN.
 * @throws InStatementError
 */
async function checkNotInStatement(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  item: ItemDoc,
): Promise<void> {
  const { buildingId, accountId, side, amount, currency, way: paymentMethod } = item;
  if (paymentMethod !== "transfer") return;
  const day = buildDayRangeFilter(item.day, SAME_PAYMENT_DAYS);
  const iban = { $in: accountBook.accounts.get(accountId).ibans };
  const duplicate =
    (await items(tx).findOne({
      accountId,
      side,
      amount,
      currency,
      way: paymentMethod,
      day,
      isManual: false,
      takenBack: 0,
    })) ??
    (await transfers(tx).findOne({
      buildingId,
      amount: toSignedAmount(item),
      currency,
      day,
      iban,
      status: "outgoing",
    }));
  if (duplicate) throw new InStatementError(duplicate.day);
}

/**
 * Checks that a payment which a manager records is not already in the books. With `separate`, the manager has confirmed
 * that it is a second payment, and nothing is checked.
 * @param isSeparatePayment tells whether a similar recorded item is known to be a different payment
 * @throws InStatementError if a bank statement has the same money
 * @throws RecordedAlreadyError if a colleague may have recorded the same money
 */
export async function checkNotDuplicate(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  item: ItemDoc,
  { separate }: { separate?: boolean },
  isSeparatePayment: (similarItem: ItemDoc) => Promise<boolean> = async () => false,
): Promise<void> {
  if (separate) return;
  await checkNotInStatement(tx, accountBook, item);
  const { accountId, kind, amount, currency, way: paymentMethod, day } = item;
  const similarItems = await items(tx)
    .find({
      accountId,
      kind,
      amount,
      currency,
      way: paymentMethod,
      day: buildDayRangeFilter(day, SAME_PAYMENT_DAYS),
      isManual: true,
      takenBack: 0,
    })
    .toArray();
  for (const similarItem of similarItems)
    if (!(await isSeparatePayment(similarItem)))
      throw new RecordedAlreadyError(similarItem.day);
}

/**
 * Returns the `subject` (what the entry is about) for the ledger entry of a payment on an invoice. Normally it is the
 * invoice's own subject. An invoice in a service provider's name (`soldBy`) is about the provider's job, and entries
 * about that job belong to no payer account. So the invoice itself is used as the subject there.
 */
export const getEntrySubject = (
  invoice?: InvoiceDoc,
): InvoiceDoc["subject"] | undefined =>
  invoice?.soldBy ? { type: "invoice", id: invoice._id } : invoice?.subject;

/** Keeps the bank account's opening balance true after an item was recorded or reversed. */
async function offsetIfEarly(
  tx: Tx<"billing">,
  { way, buildingId, day }: ItemDoc,
): Promise<void> {
  if (way === "transfer" || way === "cheque")
    await offsetEarlyRecords(tx, buildingId, day);
}

/**
 * Adds a manually recorded item to its payer account, and posts it to the ledger. The account must already be loaded
 * into the in-memory `accountBook`.
 * @param invoice the invoice that a receipt pays first. It must be loaded into `accountBook` too.
 */
export async function recordManualItem(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  item: ItemDoc,
  invoice?: InvoiceDoc,
): Promise<ItemDoc> {
  const account = accountBook.accounts.get(item.accountId);
  accountBook.add(
    item,
    invoice ? (await loadInvoiceDebts(tx, accountBook, invoice)).debtIds : [],
  );
  await commitAccountBook(tx, accountBook);
  await postEntry(
    tx,
    buildManualEntry(item, account, "booked", getEntrySubject(invoice)),
  );
  await offsetIfEarly(tx, item);
  return accountBook.items.get(item._id);
}

/**
 * Reverses an item, such as a payment, that a manager has recorded. If a transfer on a bank statement was matched to
 * this item, the transfer becomes unmatched again.
 * @throws NotManualError, ReceiptReversedError
 */
export async function reverseManualItem(
  tx: Tx<"billing">,
  storedItem: ItemDoc,
  note: string | null,
  invoice?: InvoiceDoc,
): Promise<ItemDoc> {
  const { _id, accountId, transferId, currency, day } = storedItem;
  if (!storedItem.isManual) throw new NotManualError();
  if (getNetAmount(storedItem) === 0 && !storedItem.recovered && !storedItem.suspended)
    throw new ReceiptReversedError();
  if (transferId) await undoAndSave(tx, transferId);
  const accountBook = new AccountBook(tx.now);
  await loadItems(tx, accountBook, { _id });
  await loadAccounts(tx, accountBook, [accountId]);
  await loadAllocations(tx, accountBook, [_id]);
  const amount = accountBook.cancel(_id);
  // Drop `recovered` and `suspended`, which record reductions of a write-off that can be undone later. A reversed
  // write-off must never be restored in that way.
  const { recovered: _, suspended: __, ...cancelledItem } = accountBook.items.get(_id);
  const item = accountBook.items.put({ ...cancelledItem, note });
  await commitAccountBook(tx, accountBook);
  await reverseReceipts(tx, [_id], { note });
  const account = accountBook.accounts.get(accountId);
  await postEntry(
    tx,
    buildManualEntry({ ...item, amount }, account, "reversed", getEntrySubject(invoice)),
  );
  await offsetIfEarly(tx, item);
  publishCorrection(tx, "item_reversed", item, { amount, currency, day });
  return item;
}
