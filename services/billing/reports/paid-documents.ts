/**
 * The journal's `document` for payments. What a payment pays is often known only after it is posted: a booking is invoiced
 * later, a transfer is matched later, credit pays a later invoice. So it is looked up while the day is open, and stored
 * when the day is closed.
 */

import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { inPieces, PIECE } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import { transfers } from "../bank-files/repository.ts";
import { invoices } from "../invoices/repository.ts";
import { parseCause } from "../ledger/cause.ts";
import type { PeriodDoc } from "../ledger/periods.ts";
import { type PostingDoc, postings } from "../ledger/postings.ts";
import { allocations, items } from "../payers/repository.ts";
import type { Reading } from "../payers/standing.ts";

const periodDocuments = declareCollection<PeriodDocumentsDoc>("period_documents");

type Posting = Pick<PostingDoc, "entryId" | "cause" | "subject" | "document">;
type Paid = [entryId: string, document: string];

interface PeriodDocumentsDoc {
  /** `{period}/{first entry}` */
  _id: string;
  documents: Paid[];
}

/** The causes of entries for received money. Their id is that of the item or the transfer. */
const RECEIVED =
  /^(?:payment\.succeeded|receipt\.booked|transfer\.(?:arrived|matched|confirmed))\//;
const PAID_AHEAD = ["booking", "quote"];

const isPaidAhead = ({ subject, document }: Posting): boolean =>
  !document && PAID_AHEAD.includes(subject.type);

/** Only the entries whose document differs from the posted one. */
async function lookUp(
  { db, session }: Reading,
  entries: readonly Posting[],
): Promise<Paid[]> {
  const only = (...fields: string[]) => ({
    ...(session && { session }),
    projection: Object.fromEntries(fields.map((field) => [field, 1])),
  });
  const ids = { $in: entries.map(({ cause }) => parseCause(cause).id) };
  const sent = await transfers(db).find({ _id: ids }, only("version", "parts")).toArray();
  const receipts = await items(db)
    .find(
      { $or: [{ _id: ids }, { transferId: { ...ids, $gt: "" } }] },
      only("transferId", "accountId"),
    )
    .toArray();
  const applied = await allocations(db)
    .find({ itemId: { $in: receipts.map(({ _id }) => _id) } }, only("itemId", "target"))
    .sort({ _id: 1 })
    .toArray();
  const $or = [
    { _id: { $in: applied.map(({ target }) => target.id) } },
    {
      "subject.id": { $in: entries.filter(isPaidAhead).map(({ subject }) => subject.id) },
    },
  ];
  const paid = await invoices(db)
    .find({ $or, kind: "invoice" }, only("number", "subject"))
    .toArray();

  const numbers = new Map(
    paid.flatMap(({ _id, subject, number }) => [
      [_id, number],
      [subject.id, number],
    ]),
  );
  const transfersById = new Map(sent.map((one) => [one._id, one]));
  const byTransfer = Map.groupBy(receipts, ({ transferId }) => transferId);
  const byItem = Map.groupBy(applied, ({ itemId }) => itemId);
  const listItemIds = (cause: string): string[] => {
    if (!RECEIVED.test(cause)) return [];
    const { step, id, version, part } = parseCause(cause);
    const transfer = transfersById.get(id);
    if (!transfer) return [id];
    // A decision that was undone keeps the document with which it was posted.
    if (version !== undefined && version !== transfer.version) return [];
    const payer = step === "transfer.matched" && transfer.parts?.[part]?.accountId;
    return (byTransfer.get(id) ?? []).flatMap(({ _id, accountId }) =>
      !payer || accountId === payer ? _id : [],
    );
  };
  return entries.flatMap((entry): Paid[] => {
    const { entryId, cause, subject } = entry;
    const all = listItemIds(cause)
      .flatMap((id) => byItem.get(id) ?? [])
      .flatMap(({ target }) => numbers.get(target.id) ?? []);
    if (all.length === 0 && isPaidAhead(entry))
      all.push(numbers.get(subject.id) ?? `${subject.type}/${subject.id}`);
    const document = [...new Set(all)].join(" ");
    return document && document !== entry.document ? [[entryId, document]] : [];
  });
}

async function* lookUpInPieces(
  reading: Reading,
  postings: readonly Posting[],
): AsyncGenerator<Paid[]> {
  const payments = postings.filter((one) => RECEIVED.test(one.cause) || isPaidAhead(one));
  const entries = new Map(payments.map((one) => [one.entryId, one]));
  for await (const some of inPieces([...entries.values()]))
    yield await lookUp(reading, some);
}

export async function freezePaidDocuments(
  tx: Tx<"billing">,
  { _id, buildingId, from, until }: PeriodDoc,
): Promise<void> {
  const found = await postings(tx)
    .find(
      {
        buildingId,
        day: { $gte: from ?? "", $lte: until },
        amount: { $gt: 0 },
        $or: [{ cause: RECEIVED }, { "subject.type": { $in: PAID_AHEAD } }],
      },
      { projection: { entryId: 1, cause: 1, subject: 1, document: 1 }, batchSize: PIECE },
    )
    .toArray();
  for await (const documents of lookUpInPieces(tx, found))
    if (documents[0])
      await periodDocuments(tx).insertOne({
        _id: `${_id}/${documents[0][0]}`,
        documents,
      });
}

/** @param postings and `closed`, the periods from their first day on, are sorted by day @returns by the entry's id */
export async function loadPaidDocuments(
  db: Db,
  postings: readonly PostingDoc[],
  closed: readonly PeriodDoc[],
): Promise<Map<string, string>> {
  const pieces: Paid[][] = [];
  const lastDay = postings.at(-1)?.day ?? "";
  const prefixes = closed
    .filter(({ from }) => (from ?? "") <= lastDay)
    .map(({ _id }) => new RegExp(`^${_id}/`));
  const stored = periodDocuments(db).find({ _id: { $in: prefixes } });
  for await (const { documents } of stored) pieces.push(documents);
  const open = postings.filter(({ day = "" }) => day > (closed.at(-1)?.until ?? ""));
  for await (const documents of lookUpInPieces({ db }, open)) pieces.push(documents);
  return new Map(pieces.flat());
}
