/**
 * Books and reverses the items that a manager records on a payer account: receipts, repayments, opening balances and
 * write-offs.
 */
import type { Tx } from "#backbone";
import { transfers } from "../bank-files/repository.ts";
import { SAME_PAYMENT_DAYS } from "../bank-matching/recorded-payments.ts";
import { TransferBooker } from "../bank-matching/transfer-booker.ts";
import { publishCorrection } from "../basics/audit.ts";
import { buildDayRangeFilter } from "../basics/days.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { postEntry } from "../ledger/postings.ts";
import { AccountBook } from "../payers/book.ts";
import { commitBook } from "../payers/commit-book.ts";
import {
  InStatementError,
  NotManualError,
  ReceiptReversedError,
  RecordedAlreadyError,
} from "../payers/errors.ts";
import {
  buildManualEntry,
  getNetAmount,
  type ItemDoc,
  toSignedAmount,
} from "../payers/item.ts";
import { loadAccounts, loadAllocations, loadItems } from "../payers/load.ts";
import { loadInvoiceDebts } from "../payers/provider-invoices.ts";
import { reverseReceipts } from "../payers/receipts.ts";
import { items } from "../payers/repository.ts";

/**
 * Checks that a transfer which a manager records is not already in an imported bank statement, either booked on this
 * payer's account or as an outgoing transfer to the payer's IBAN.
 * @throws InStatementError
 */
async function checkNotInStatement(
  tx: Tx<"billing">,
  book: AccountBook,
  item: ItemDoc,
): Promise<void> {
  const { buildingId, accountId, side, amount, currency, way } = item;
  if (way !== "transfer") return;
  const day = buildDayRangeFilter(item.day, SAME_PAYMENT_DAYS);
  const iban = { $in: book.accounts.get(accountId).ibans };
  const duplicate =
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
  book: AccountBook,
  item: ItemDoc,
  { separate, checkRecorded }: { separate?: boolean; checkRecorded?: boolean },
  isSeparatePayment: (similarItem: ItemDoc) => Promise<boolean> = async () => false,
): Promise<void> {
  if (separate) return;
  await checkNotInStatement(tx, book, item);
  // The comparison with other recorded payments is optional. Equal instalments are common, so it is useful only for a
  // client that can ask the user to confirm.
  if (!checkRecorded) return;
  const { accountId, kind, amount, currency, way, day } = item;
  const similarItems = await items(tx)
    .find({
      accountId,
      kind,
      amount,
      currency,
      way,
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
 * Returns the subject for the ledger entry of a receipt on an invoice, which is normally the invoice's own subject. For
 * a service provider's sale (`soldBy`), it is the invoice itself, because entries about the provider's job belong to no
 * payer account.
 */
export const getEntrySubject = (
  invoice?: InvoiceDoc,
): InvoiceDoc["subject"] | undefined =>
  invoice?.soldBy ? { type: "invoice", id: invoice._id } : invoice?.subject;

/**
 * Adds a manually recorded item to its payer account, and posts it to the ledger. The account must already be loaded
 * into `book`.
 * @param invoice the invoice that a receipt pays first. It must be loaded into `book` too.
 */
export async function bookManualItem(
  tx: Tx<"billing">,
  book: AccountBook,
  item: ItemDoc,
  invoice?: InvoiceDoc,
): Promise<ItemDoc> {
  const account = book.accounts.get(item.accountId);
  book.add(item, invoice ? (await loadInvoiceDebts(tx, book, invoice)).debtIds : []);
  await commitBook(tx, book);
  await postEntry(
    tx,
    buildManualEntry(item, account, "booked", getEntrySubject(invoice)),
  );
  return book.items.get(item._id);
}

/**
 * Reverses a manually recorded item. If a bank transfer was confirmed as the same money, that transfer becomes open
 * again.
 * @throws NotManualError, ReceiptReversedError
 */
export async function reverseManualItem(
  tx: Tx<"billing">,
  storedItem: ItemDoc,
  note: string,
  invoice?: InvoiceDoc,
): Promise<ItemDoc> {
  const { _id, accountId, transferId, currency, day } = storedItem;
  if (!storedItem.isManual) throw new NotManualError();
  if (getNetAmount(storedItem) === 0 && !storedItem.recovered && !storedItem.suspended)
    throw new ReceiptReversedError();
  if (transferId) await TransferBooker.release(tx, transferId);
  const book = new AccountBook(tx.now);
  await loadItems(tx, book, { _id });
  await loadAccounts(tx, book, [accountId]);
  await loadAllocations(tx, book, [_id]);
  const amount = book.cancel(_id);
  // Drop `recovered` and `suspended`, which record reductions of a write-off that can be undone later. A reversed
  // write-off must never be restored in that way.
  const { recovered: _, suspended: __, ...cancelledItem } = book.items.get(_id);
  const item = book.items.put({ ...cancelledItem, note });
  await commitBook(tx, book);
  await reverseReceipts(tx, [_id], { note });
  const account = book.accounts.get(accountId);
  await postEntry(
    tx,
    buildManualEntry({ ...item, amount }, account, "reversed", getEntrySubject(invoice)),
  );
  publishCorrection(tx, "item_reversed", item, { amount, currency, day });
  return item;
}
