/**
 * A migration for invoices that were issued or paid before payer accounts existed, and so have no allocations. It
 * creates their payer accounts, receipts and allocations. It posts nothing to the ledger, because the ledger already
 * has all of that money.
 */
import { type Migration, upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { union, withAccountChanges } from "../books/payers/account.ts";
import { AccountBook } from "../books/payers/book.ts";
import { isChargedByName, resolveAccountIds } from "../books/payers/find.ts";
import { type NewItem, newItem } from "../books/payers/item.ts";
import {
  loadAccounts,
  loadAllocations,
  loadInto,
  saveAccountBook,
  toReplaceOperation,
} from "../books/payers/load.ts";
import { receipts } from "../books/payers/receipts.ts";
import { type AccountsTx, items } from "../books/payers/repository.ts";
import { transfers } from "../documents/bank-files/repository.ts";
import { toLocalDay } from "../documents/basics/days.ts";
import { payments } from "../documents/card-payments/repository.ts";
import {
  applyPayment,
  computeOutstanding,
  getSourcePaymentId,
  type InvoiceDoc,
} from "../documents/invoices/model.ts";
import { billingSettings, invoices } from "../documents/invoices/repository.ts";
import { inTransaction } from "./migration-transaction.ts";

/** Returns whether an invoice is issued, and has payments without allocations or is overpaid. */
const isOutdated = (invoice: InvoiceDoc): boolean =>
  invoice.number !== null &&
  !invoice.soldBy &&
  (invoice.paid !== invoice.allocated || computeOutstanding(invoice) < 0);

const OUTDATED_FILTER = {
  number: { $type: "string" as const },
  soldBy: { $exists: false },
  $expr: {
    $or: [
      { $ne: ["$paid", "$allocated"] },
      { $gt: [{ $add: ["$paid", "$credited"] }, "$total"] },
    ],
  },
};

/** Returns the id of the invoice that a credit note corrects, or for which a reminder fee is charged. */
const getParentInvoiceId = ({ corrects, source }: InvoiceDoc): string | undefined =>
  corrects?.id ?? (source?.startsWith("reminder/") ? source.split("/")[1] : undefined);

/**
 * Assigns a payer account to each invoice. A credit note or a reminder fee gets the account of the invoice that it
 * refers to.
 * @param outdatedInvoices sorted oldest first, so that each comes after the invoice that it refers to
 */
async function assignAccounts(
  tx: AccountsTx,
  accountBook: AccountBook,
  outdatedInvoices: readonly InvoiceDoc[],
): Promise<void> {
  const accountIds = await resolveAccountIds(
    tx,
    accountBook,
    outdatedInvoices.filter((invoice) => !getParentInvoiceId(invoice)),
  );
  const knownAccountIds = accountBook.invoices.all.flatMap(
    ({ accountId }) => accountId ?? [],
  );
  await loadAccounts(tx, accountBook, knownAccountIds);
  for (const invoice of outdatedInvoices) {
    const parent = accountBook.invoices.find(getParentInvoiceId(invoice) ?? "");
    const account = accountBook.accounts.get(
      invoice.accountId ?? accountIds.get(invoice._id) ?? parent?.accountId ?? "",
    );
    const payerId = invoice.payerId ?? account.payerId;
    accountBook.invoices.put({ ...invoice, accountId: account._id, payerId });
    if (!isChargedByName(invoice) && account.ledgers.includes(invoice.account)) continue;
    const earlierSubjectIds = union(account.earlier, [invoice.subject.id]);
    accountBook.accounts.put(
      withAccountChanges(account, { earlier: earlierSubjectIds }, accountBook.now),
    );
  }
}

type PaymentSource = Omit<NewItem, "buildingId" | "accountId" | "currency">;

/**
 * Loads the receipts, bank transfers and card payments for the invoices, grouped by invoice id. Those that already have
 * an item on a payer account are left out.
 */
async function loadPaymentSources(
  tx: AccountsTx,
  outdatedInvoices: readonly InvoiceDoc[],
  timeZone: string,
): Promise<Map<string | null, (PaymentSource & { invoiceId: string | null })[]>> {
  const invoiceId = { $in: outdatedInvoices.map(({ _id }) => _id) };
  const bySource = new Map(outdatedInvoices.map(({ _id, source }) => [source, _id]));
  const prepaymentIds = outdatedInvoices.flatMap(
    (invoice) => getSourcePaymentId(invoice) ?? [],
  );
  const foundReceipts = await receipts(tx)
    .find({ invoiceId, status: "booked" })
    .toArray();
  const foundTransfers = await transfers(tx)
    .find({ invoiceId, status: "matched", parts: { $exists: false } })
    .toArray();
  const foundPayments = await payments(tx)
    .find({
      $or: [{ "subject.id": invoiceId }, { _id: { $in: prepaymentIds } }],
      status: "succeeded",
    })
    .toArray();
  const sources = [
    ...foundReceipts.map(({ _id, invoiceId, amount, day, way: paymentMethod, note }) => ({
      _id,
      invoiceId,
      amount,
      day,
      way: paymentMethod,
      note,
      isManual: true,
    })),
    ...foundTransfers.map(({ _id, invoiceId, amount, day, iban }) => ({
      _id,
      invoiceId,
      amount,
      day,
      iban,
      way: "transfer" as const,
      transferId: _id,
    })),
    // Sorts card payments with refunds last. The invoice's `paid` amount is distributed over this list in order, so any
    // shortfall ends up on a refunded payment.
    ...foundPayments
      .sort((a, b) => a.refundedAmount - b.refundedAmount)
      .map(({ _id, subject, amount, paidAt, createdAt }) => ({
        _id,
        invoiceId: bySource.get(`payment/${_id}`) ?? subject.id,
        amount,
        day: toLocalDay(paidAt ?? createdAt, timeZone),
        way: "card" as const,
        paymentId: _id,
      })),
  ];
  const existingItemIds = await items(tx).idsAmong(sources.map(({ _id }) => _id));
  return Map.groupBy(
    sources.filter(({ _id }) => !existingItemIds.has(_id)),
    (source) => source.invoiceId,
  );
}

/**
 * Makes the allocations of an invoice add up to its field `paid`. An overpayment becomes credit. It does not access the
 * database.
 */
function syncAllocations(
  accountBook: AccountBook,
  invoice: InvoiceDoc,
  sources: readonly PaymentSource[],
): void {
  const { _id, buildingId, currency, accountId = "", paid, allocated = 0 } = invoice;
  accountBook.invoices.put({ ...invoice, paid: allocated, allocated });
  let unallocatedAmount = Math.max(0, paid - allocated);
  for (const { _id: id, amount, day, way: paymentMethod = null, ...details } of sources) {
    const { note = null, iban = null, isManual = false } = details;
    const { paymentId = null, transferId = null } = details;
    const fields = {
      buildingId,
      accountId,
      currency,
      amount,
      day,
      way: paymentMethod,
      note,
      iban,
    };
    const item = newItem(
      { _id: id, ...fields, isManual, paymentId, transferId },
      accountBook.now,
    );
    // If `paid` is too small to include the whole payment, the rest was refunded, and is recorded as `takenBack`. A
    // refund whose credit note is not issued yet is still included in `paid`.
    const open = Math.min(amount, unallocatedAmount);
    accountBook.add({ ...item, open, takenBack: amount - open }, [_id]);
    unallocatedAmount -= open;
    const account = accountBook.accounts.get(accountId);
    if (iban)
      accountBook.accounts.put(
        withAccountChanges(
          account,
          { ibans: union(account.ibans, [iban]) },
          accountBook.now,
        ),
      );
  }
  accountBook.releaseOverpayment(_id);
  // The invoice's amounts and status change only if its allocations now differ from `paid`, as when an overpayment has
  // become credit.
  const allocatedAmount = accountBook.invoices.get(_id).paid;
  const updatedInvoice =
    allocatedAmount === paid
      ? invoice
      : applyPayment(invoice, allocatedAmount - paid, accountBook.now);
  accountBook.invoices.put({ ...updatedInvoice, allocated: allocatedAmount });
}

/** Migrates the given invoices, which must belong to one building. */
async function migrateInvoices(tx: AccountsTx, ids: readonly string[]): Promise<void> {
  const accountBook = new AccountBook(tx.now);
  for (let idsToLoad = [...ids]; idsToLoad.length > 0;) {
    const loadedInvoices = await loadInto(tx, invoices, accountBook.invoices, {
      _id: { $in: idsToLoad },
    });
    idsToLoad = loadedInvoices.flatMap((invoice) =>
      invoice.accountId ? [] : (getParentInvoiceId(invoice) ?? []),
    );
  }
  const outdatedInvoices = accountBook.invoices.all
    .filter(isOutdated)
    .sort((a, b) => (a._id < b._id ? -1 : 1));
  const [firstInvoice] = outdatedInvoices;
  if (!firstInvoice) return;
  const settings = await billingSettings(tx).findOne({ _id: firstInvoice.buildingId });
  await assignAccounts(tx, accountBook, outdatedInvoices);
  const sources = await loadPaymentSources(
    tx,
    outdatedInvoices,
    settings?.house.timeZone ?? "UTC",
  );
  const allocatedInvoiceIds = outdatedInvoices.flatMap((invoice) =>
    invoice.allocated ? invoice._id : [],
  );
  await loadAllocations(tx, accountBook, allocatedInvoiceIds);
  for (const { _id } of outdatedInvoices)
    syncAllocations(accountBook, accountBook.invoices.get(_id), sources.get(_id) ?? []);
  await saveAccountBook(tx, accountBook);
  await invoices(tx).bulkWrite(accountBook.invoices.changed.map(toReplaceOperation));
}

export const openAccounts: Migration = (db, logger) =>
  upgradeDocuments(
    invoices(db).find(OUTDATED_FILTER, {
      projection: { buildingId: 1 },
      sort: { _id: 1 },
      ...WITHOUT_DEADLINE,
    }),
    async (batch) => {
      for (const buildingInvoices of Map.groupBy(
        batch,
        ({ buildingId }) => buildingId,
      ).values())
        await inTransaction(db, (tx) =>
          migrateInvoices(
            tx,
            buildingInvoices.map(({ _id }) => _id),
          ),
        );
    },
    logger,
  );
