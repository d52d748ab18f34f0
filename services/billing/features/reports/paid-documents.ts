/**
 * Fills the journal's column `document` for payments, with the numbers of the invoices that they have paid. These are
 * often unknown when a payment is posted, for example because a transfer is matched later, or because credit pays a
 * later invoice. So they are looked up while the payment's day is open, and stored when that day is closed.
 */

import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { CHUNK_SIZE, inChunks } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import { parseCause } from "../../books/ledger/cause.ts";
import type { PeriodDoc } from "../../books/ledger/periods.ts";
import { type PostingDoc, postings } from "../../books/ledger/postings.ts";
import type { ReadContext } from "../../books/payers/balances.ts";
import { allocations, items } from "../../books/payers/repository.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import { invoices } from "../../documents/invoices/repository.ts";

const periodDocuments = declareCollection<PeriodDocumentsDoc>("period_documents");

type Posting = Pick<PostingDoc, "entryId" | "cause" | "subject" | "document">;
type PaidDocument = [entryId: string, document: string];

interface PeriodDocumentsDoc {
  /** The id has the form `{period id}/{id of the first entry}`. */
  _id: string;
  documents: PaidDocument[];
}

/**
 * Matches the `cause` of a ledger entry for received money. The id in such a cause belongs to a receipt, a card payment
 * or a bank transfer.
 */
const RECEIPT_CAUSE =
  /^(?:payment\.succeeded|receipt\.booked|transfer\.(?:arrived|matched|confirmed))\//;
const PREPAID_SUBJECTS = ["booking", "quote"];

const isPrepayment = ({ subject, document }: Posting): boolean =>
  !document && PREPAID_SUBJECTS.includes(subject.type);

/**
 * Finds the numbers of the invoices that each payment in the ledger has paid. A payment is left out of the result if
 * its posting already has these numbers in `document`.
 */
async function findPaidDocuments(
  { db, session }: ReadContext,
  entries: readonly Posting[],
): Promise<PaidDocument[]> {
  const projectFields = (...fields: string[]) => ({
    ...(session && { session }),
    projection: Object.fromEntries(fields.map((field) => [field, 1])),
  });
  const ids = { $in: entries.map(({ cause }) => parseCause(cause).id) };
  const foundTransfers = await transfers(db)
    .find({ _id: ids }, projectFields("version", "parts"))
    .toArray();
  const receipts = await items(db)
    .find(
      { $or: [{ _id: ids }, { transferId: { ...ids, $gt: "" } }] },
      projectFields("transferId", "accountId"),
    )
    .toArray();
  const foundAllocations = await allocations(db)
    .find(
      { itemId: { $in: receipts.map(({ _id }) => _id) } },
      projectFields("itemId", "target"),
    )
    .sort({ _id: 1 })
    .toArray();
  const $or = [
    { _id: { $in: foundAllocations.map(({ target }) => target.id) } },
    {
      "subject.id": {
        $in: entries.filter(isPrepayment).map(({ subject }) => subject.id),
      },
    },
  ];
  const paidInvoices = await invoices(db)
    .find({ $or, kind: "invoice" }, projectFields("number", "subject"))
    .toArray();

  const numbers = new Map(
    paidInvoices.flatMap(({ _id, subject, number }) => [
      [_id, number],
      [subject.id, number],
    ]),
  );
  const transfersById = new Map(
    foundTransfers.map((transfer) => [transfer._id, transfer]),
  );
  const byTransfer = Map.groupBy(receipts, ({ transferId }) => transferId);
  const byItem = Map.groupBy(foundAllocations, ({ itemId }) => itemId);
  const listItemIds = (cause: string): string[] => {
    if (!RECEIPT_CAUSE.test(cause)) return [];
    const { step, id, version, part } = parseCause(cause);
    const transfer = transfersById.get(id);
    if (!transfer) return [id];
    // The ledger entry's `cause` includes the transfer's version at the time of matching. If the version has changed,
    // that match was undone, so the transfer's current invoices don't apply to this entry.
    if (version !== undefined && version !== transfer.version) return [];
    const payer = step === "transfer.matched" && transfer.parts?.[part]?.accountId;
    return (byTransfer.get(id) ?? []).flatMap(({ _id, accountId }) =>
      !payer || accountId === payer ? _id : [],
    );
  };
  return entries.flatMap((entry): PaidDocument[] => {
    const { entryId, cause, subject } = entry;
    const invoiceNumbers = listItemIds(cause)
      .flatMap((id) => byItem.get(id) ?? [])
      .flatMap(({ target }) => numbers.get(target.id) ?? []);
    if (invoiceNumbers.length === 0 && isPrepayment(entry))
      invoiceNumbers.push(numbers.get(subject.id) ?? `${subject.type}/${subject.id}`);
    const document = [...new Set(invoiceNumbers)].join(" ");
    return document && document !== entry.document ? [[entryId, document]] : [];
  });
}

async function* findPaidDocumentsInChunks(
  readContext: ReadContext,
  postings: readonly Posting[],
): AsyncGenerator<PaidDocument[]> {
  const payments = postings.filter(
    (posting) => RECEIPT_CAUSE.test(posting.cause) || isPrepayment(posting),
  );
  const entries = new Map(payments.map((posting) => [posting.entryId, posting]));
  for await (const chunk of inChunks([...entries.values()]))
    yield await findPaidDocuments(readContext, chunk);
}

export async function freezePaidDocuments(
  tx: Tx<"billing">,
  { _id, buildingId, from, until }: PeriodDoc,
): Promise<void> {
  const periodPostings = await postings(tx)
    .find(
      {
        buildingId,
        day: { $gte: from ?? "", $lte: until },
        amount: { $gt: 0 },
        $or: [{ cause: RECEIPT_CAUSE }, { "subject.type": { $in: PREPAID_SUBJECTS } }],
      },
      {
        projection: { entryId: 1, cause: 1, subject: 1, document: 1 },
        batchSize: CHUNK_SIZE,
      },
    )
    .toArray();
  for await (const documents of findPaidDocumentsInChunks(tx, periodPostings))
    if (documents[0])
      await periodDocuments(tx).insertOne({
        _id: `${_id}/${documents[0][0]}`,
        documents,
      });
}

/**
 * Returns the numbers of the invoices that the payments among the postings have paid, by entry id. They are read from
 * storage for closed periods, and looked up for open days.
 * @param postings sorted by day
 * @param closedPeriods the closed periods from the postings' first day on, sorted by day
 */
export async function loadPaidDocuments(
  db: Db,
  postings: readonly PostingDoc[],
  closedPeriods: readonly PeriodDoc[],
): Promise<Map<string, string>> {
  const chunks: PaidDocument[][] = [];
  const lastDay = postings.at(-1)?.day ?? "";
  const prefixes = closedPeriods
    .filter(({ from }) => (from ?? "") <= lastDay)
    .map(({ _id }) => new RegExp(`^${_id}/`));
  const cursor = periodDocuments(db).find({ _id: { $in: prefixes } });
  for await (const { documents } of cursor) chunks.push(documents);
  const openPostings = postings.filter(
    ({ day }) => day > (closedPeriods.at(-1)?.until ?? ""),
  );
  for await (const documents of findPaidDocumentsInChunks({ db }, openPostings))
    chunks.push(documents);
  return new Map(chunks.flat());
}
