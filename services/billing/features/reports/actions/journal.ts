import { CHUNK_SIZE } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { formatCsvNumber, formatLargeCsv } from "#shared/text/spreadsheet";
import { periods } from "../../../books/ledger/periods.ts";
import { type PostingDoc, postings } from "../../../books/ledger/postings.ts";
import { loadTrialBalance } from "../../../books/ledger/trial-balance.ts";
import { PeriodBackwardsError } from "../../../documents/invoices/errors.ts";
import { loadOrCreateSettings } from "../../../documents/invoices/load-settings.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { JournalTooLongError } from "../errors.ts";
import { buildJournalRow, MAX_JOURNAL_LINES } from "../journal.ts";
import { loadPaidDocuments } from "../paid-documents.ts";

export const buildingBalances = implement(
  "billing.buildingBalances",
  async ({ params: { id, date }, actor, store }) => {
    checkManages(actor, id);
    return {
      lines: await readSnapshot(store.db, (db) => loadTrialBalance(db, id, date)),
    };
  },
);

export const exportJournal = implement(
  "billing.exportJournal",
  async ({ params, actor, store: { db }, call, now }) => {
    const { id: buildingId, from, to, acceptLanguage } = params;
    checkManages(actor, buildingId);
    if (to < from) throw new PeriodBackwardsError();
    const { accountNumbers = {} } = await loadOrCreateSettings(
      { db, call, now },
      buildingId,
    );
    const { closedPeriods, journalPostings, paidDocuments } = await readSnapshot(
      db,
      async (db) => {
        const closedPeriods = await periods(db)
          .find({ buildingId, until: { $gte: from } }, { sort: { until: 1 } })
          .toArray();
        const journalPostings = await postings(db)
          .find({ buildingId, day: { $gte: from, $lte: to } })
          .sort({ day: 1, at: 1, _id: 1 })
          .limit(MAX_JOURNAL_LINES + 1)
          .batchSize(CHUNK_SIZE)
          .toArray();
        if (journalPostings.length > MAX_JOURNAL_LINES)
          throw new JournalTooLongError(MAX_JOURNAL_LINES);
        return {
          closedPeriods,
          journalPostings,
          paidDocuments: await loadPaidDocuments(db, journalPostings, closedPeriods),
        };
      },
    );
    const buildRow = (posting: PostingDoc) => {
      const period = closedPeriods.find(({ until }) => until >= posting.day);
      const row = buildJournalRow(posting, period?.accountNumbers ?? accountNumbers);
      const [debit, credit] = [row.debit, row.credit].map((sum) =>
        formatCsvNumber(sum, acceptLanguage),
      );
      return {
        ...row,
        document: paidDocuments.get(row.entry) ?? row.document,
        debit,
        credit,
      };
    };
    return {
      csv: await formatLargeCsv(journalPostings, COLUMNS, buildRow, acceptLanguage),
    };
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
  "flat",
  "text",
  "accountNumber",
  "movedOn",
  "late",
  "subject",
] as const satisfies (keyof ReturnType<typeof buildJournalRow>)[];
