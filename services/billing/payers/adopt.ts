/**
 * Gives what earlier releases have stored its accounts, receipts and allocations. It posts nothing: the ledger has all of
 * that money already.
 */
import { type Migration, upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { transfers } from "../bank-files/repository.ts";
import { dayIn } from "../basics/days.ts";
import { payments } from "../card-payments/repository.ts";
import { type InvoiceDoc, paymentIdOf, receive, restOf } from "../invoices/model.ts";
import { invoices, settingsOf } from "../invoices/repository.ts";
import { inTransaction } from "../ledger/migration-transaction.ts";
import { changed, union } from "./account.ts";
import { Book } from "./book.ts";
import { accountIdsOf, isByName } from "./find.ts";
import { type AllocationDoc, type ItemDoc, type NewItem, newItem } from "./item.ts";
import { loadAccounts, loadAllocations, loadInto, replacing, saveBook } from "./load.ts";
import { receipts } from "./receipts.ts";
import { items, type Writer } from "./repository.ts";

/** Issued by an earlier release, or paid or credited by one of its nodes during an upgrade. */
const isOutdated = (invoice: InvoiceDoc): boolean =>
  invoice.number !== null &&
  !invoice.soldBy &&
  (invoice.paid !== invoice.allocated || restOf(invoice) < 0);

const OUTDATED = {
  number: { $type: "string" as const },
  soldBy: { $exists: false },
  $expr: {
    $or: [
      { $ne: ["$paid", "$allocated"] },
      { $gt: [{ $add: ["$paid", "$credited"] }, "$total"] },
    ],
  },
};

/** The invoice that a credit note corrects, or that a reminder's fee is about. */
const parentOf = ({ corrects, source }: InvoiceDoc): string | undefined =>
  corrects?.id ?? (source?.startsWith("reminder/") ? source.split("/")[1] : undefined);

/** @param old the oldest first, each after its parent */
async function place(tx: Writer, book: Book, old: readonly InvoiceDoc[]): Promise<void> {
  const accountIds = await accountIdsOf(
    tx,
    book,
    old.filter((invoice) => !parentOf(invoice)),
  );
  const all = book.invoices.all.flatMap(({ accountId }) => accountId ?? []);
  await loadAccounts(tx, book, all);
  for (const invoice of old) {
    const parent = book.invoices.find(parentOf(invoice) ?? "");
    const account = book.accounts.get(
      invoice.accountId ?? accountIds.get(invoice._id) ?? parent?.accountId ?? "",
    );
    const payerId = invoice.payerId ?? account.payerId;
    book.invoices.put({ ...invoice, accountId: account._id, payerId });
    if (!isByName(invoice) && account.ledgers.includes(invoice.account)) continue;
    const earlier = union(account.earlier, [invoice.subject.id]);
    book.accounts.put(changed(account, { earlier }, book.now));
  }
}

type Source = Omit<NewItem, "buildingId" | "accountId" | "currency">;

/** The money that was booked on each invoice and has no item yet, by the invoice's id. */
async function sourcesOf(
  tx: Writer,
  old: readonly InvoiceDoc[],
  timeZone: string,
): Promise<Map<string | null, (Source & { invoiceId: string | null })[]>> {
  const invoiceId = { $in: old.map(({ _id }) => _id) };
  const bySource = new Map(old.map(({ _id, source }) => [source, _id]));
  const ahead = old.flatMap((invoice) => paymentIdOf(invoice) ?? []);
  const foundReceipts = await receipts(tx)
    .find({ invoiceId, status: "booked" })
    .toArray();
  const foundTransfers = await transfers(tx)
    .find({ invoiceId, status: "matched", parts: { $exists: false } })
    .toArray();
  const foundPayments = await payments(tx)
    .find({
      $or: [{ "subject.id": invoiceId }, { _id: { $in: ahead } }],
      status: "succeeded",
    })
    .toArray();
  const all = [
    ...foundReceipts.map(({ _id, invoiceId, amount, day, way, note }) => ({
      _id,
      invoiceId,
      amount,
      day,
      way,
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
    // The ones with refunds last: they get what the others leave of `paid`.
    ...foundPayments
      .sort((a, b) => a.refundedAmount - b.refundedAmount)
      .map(({ _id, subject, amount, paidAt, createdAt }) => ({
        _id,
        invoiceId: bySource.get(`payment/${_id}`) ?? subject.id,
        amount,
        day: dayIn(paidAt ?? createdAt, timeZone),
        way: "card" as const,
        paymentId: _id,
      })),
  ];
  const known = await items(tx).idsAmong(all.map(({ _id }) => _id));
  return Map.groupBy(
    all.filter(({ _id }) => !known.has(_id)),
    (source) => source.invoiceId,
  );
}

/** The ids of the items in the book whose receipt an old node has reversed, or whose transfer it has released. */
async function goneAmong(tx: Writer, items: readonly ItemDoc[]): Promise<Set<string>> {
  if (items.length === 0) return new Set();
  const reversed = await receipts(tx)
    .find({ _id: { $in: items.map(({ _id }) => _id) }, status: "reversed" })
    .toArray();
  const released = await transfers(tx)
    .find({
      _id: { $in: items.flatMap(({ transferId }) => transferId ?? []) },
      status: { $ne: "matched" },
    })
    .toArray();
  const ids = new Set([...reversed, ...released].map(({ _id }) => _id));
  return new Set(
    items.flatMap(({ _id, transferId }) =>
      ids.has(_id) || ids.has(transferId ?? "") ? _id : [],
    ),
  );
}

/** Takes back what an old node has taken off an invoice: what is gone, and else a refund of a card payment. Pure. */
function shrink(
  book: Book,
  invoiceId: string,
  amount: number,
  gone: ReadonlySet<string>,
): void {
  const rank = ({ itemId }: AllocationDoc): number =>
    gone.has(itemId) ? 0 : book.items.get(itemId).way === "card" ? 1 : 2;
  let left = amount;
  for (const { _id, itemId } of book
    .allocationsOf(invoiceId)
    .sort((a, b) => rank(a) - rank(b)))
    left -= book.takeBack(itemId, book.undo(_id, left));
}

/** Makes the allocations of an invoice add up to what it says was paid. What was paid too much becomes credit. Pure. */
function fill(
  book: Book,
  invoice: InvoiceDoc,
  sources: readonly Source[],
  gone: ReadonlySet<string>,
): void {
  const { _id, buildingId, currency, accountId = "", paid, allocated = 0 } = invoice;
  book.invoices.put({ ...invoice, paid: allocated, allocated });
  if (paid < allocated) shrink(book, _id, allocated - paid, gone);
  let missing = Math.max(0, paid - allocated);
  for (const { _id: id, amount, day, way = null, ...more } of sources) {
    const { note = null, iban = null, isManual = false } = more;
    const { paymentId = null, transferId = null } = more;
    const about = { buildingId, accountId, currency, amount, day, way, note, iban };
    const item = newItem(
      { _id: id, ...about, isManual, paymentId, transferId },
      book.now,
    );
    // A refund whose credit note is still to come is in `paid`.
    const open = Math.min(amount, missing);
    book.add({ ...item, open, takenBack: amount - open }, [_id]);
    missing -= open;
    const account = book.accounts.get(accountId);
    if (iban)
      book.accounts.put(
        changed(account, { ibans: union(account.ibans, [iban]) }, book.now),
      );
  }
  book.trim(_id);
  // The invoice itself changes only if money has become credit.
  const kept = book.invoices.get(_id).paid;
  const after = kept === paid ? invoice : receive(invoice, kept - paid, book.now);
  book.invoices.put({ ...after, allocated: kept });
}

/** @param ids of invoices of one building */
async function adopt(tx: Writer, ids: readonly string[]): Promise<void> {
  const book = new Book(tx.now);
  for (let wanted = [...ids]; wanted.length > 0; ) {
    const found = await loadInto(tx, invoices, book.invoices, { _id: { $in: wanted } });
    wanted = found.flatMap((one) => (one.accountId ? [] : (parentOf(one) ?? [])));
  }
  const old = book.invoices.all
    .filter(isOutdated)
    .sort((a, b) => (a._id < b._id ? -1 : 1));
  const [first] = old;
  if (!first) return;
  const settings = await settingsOf(tx).findOne({ _id: first.buildingId });
  await place(tx, book, old);
  const sources = await sourcesOf(tx, old, settings?.house.timeZone ?? "UTC");
  const allocated = old.flatMap((one) => (one.allocated ? one._id : []));
  await loadAllocations(tx, book, allocated);
  const gone = await goneAmong(tx, book.items.all);
  for (const { _id } of old)
    fill(book, book.invoices.get(_id), sources.get(_id) ?? [], gone);
  await saveBook(tx, book);
  await invoices(tx).bulkWrite(book.invoices.changed.map(replacing));
}

/** For code that may meet an invoice of an old node before the migration has. @returns the invoices, up to date */
export async function upToDate(
  tx: Writer,
  some: readonly InvoiceDoc[],
): Promise<InvoiceDoc[]> {
  const old = some.filter(isOutdated);
  if (old.length === 0) return [...some];
  await adopt(
    tx,
    old.map(({ _id }) => _id),
  );
  const _id = { $in: some.map((one) => one._id) };
  return invoices(tx).find({ _id }).toArray();
}

export const openAccounts: Migration = (db, logger) =>
  upgradeDocuments(
    invoices(db).find(OUTDATED, {
      projection: { buildingId: 1 },
      sort: { _id: 1 },
      ...WITHOUT_DEADLINE,
    }),
    async (batch) => {
      for (const some of Map.groupBy(batch, ({ buildingId }) => buildingId).values())
        await inTransaction(db, (tx) =>
          adopt(
            tx,
            some.map(({ _id }) => _id),
          ),
        );
    },
    logger,
  );
