import { DateTime } from "luxon";
import type { Db } from "mongodb";
import { inPieces, PIECE } from "#backbone/basics";
import { daysLater } from "#shared/business-time";
import { implement } from "#shared/domain/implement";
import { longSheetOf, sheetNumber } from "#shared/text/spreadsheet";
import { PeriodBackwardsError } from "../../invoicing/errors.ts";
import { knownSettings } from "../../invoicing/house.ts";
import type { InvoiceDoc } from "../../invoicing/model.ts";
import { checkManages, invoices } from "../../invoicing/repository.ts";
import { POSTINGS, type PostingDoc } from "../../ledger.ts";
import { balancesOf } from "../../ops/balance.ts";
import { JournalTooLongError } from "../errors.ts";
import { type Document, journalRow, MAX_LINES } from "../journal.ts";

export const buildingBalances = implement(
  "billing.buildingBalances",
  async ({ params: { id, date }, actor, store }) => {
    checkManages(actor, id);
    return { lines: await balancesOf(store.db, id, date) };
  },
);

/** The newest document of each subject. */
async function documentsOf(
  db: Db,
  postings: readonly PostingDoc[],
): Promise<Map<string, Document>> {
  const all = [...new Set(postings.map(({ subject }) => subject.id))];
  const documents = new Map<string, Document>();
  for await (const ids of inPieces(all)) {
    const found = await invoices(db)
      .find<Pick<InvoiceDoc, "number" | "buyer" | "subject">>(
        { "subject.id": { $in: ids }, number: { $type: "string" } },
        {
          projection: { number: 1, buyer: 1, subject: 1 },
          sort: { _id: 1 },
          batchSize: PIECE,
        },
      )
      .toArray();
    for (const { subject, number, buyer } of found)
      documents.set(subject.id, { number: number ?? "", name: buyer.name });
  }
  return documents;
}

export const exportJournal = implement(
  "billing.exportJournal",
  async ({ params, actor, store: { db }, call, now }) => {
    const { id: buildingId, from, to, acceptLanguage } = params;
    checkManages(actor, buildingId);
    if (to < from) throw new PeriodBackwardsError();
    const { house } = await knownSettings({ db, call, now }, buildingId);
    const zone = house.timeZone;
    const at = {
      $gte: DateTime.fromISO(from, { zone }).toJSDate(),
      $lt: daysLater(DateTime.fromISO(to, { zone }), 1).toJSDate(),
    };
    const postings = await db
      .collection<PostingDoc>(POSTINGS)
      .find({ buildingId, at })
      .sort({ at: 1, _id: 1 })
      .limit(MAX_LINES + 1)
      .batchSize(PIECE)
      .toArray();
    if (postings.length > MAX_LINES) throw new JournalTooLongError(MAX_LINES);
    const documents = await documentsOf(db, postings);
    const rowOf = (posting: PostingDoc) => {
      const row = journalRow(posting, documents.get(posting.subject.id), zone);
      const [debit, credit] = [row.debit, row.credit].map((sum) =>
        sheetNumber(sum, acceptLanguage),
      );
      return { ...row, debit, credit };
    };
    return { csv: await longSheetOf(postings, COLUMNS, rowOf, acceptLanguage) };
  },
);

const COLUMNS = [
  "day",
  "document",
  "name",
  "what",
  "account",
  "debit",
  "credit",
  "currency",
  "entry",
] as const satisfies (keyof ReturnType<typeof journalRow>)[];
