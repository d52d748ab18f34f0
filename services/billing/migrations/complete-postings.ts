/**
 * A migration that adds the day and the caption (the journal's descriptive fields) to postings that have only
 * the time `at`. Such a posting stays on the day on which it was posted.
 */
import type { Db } from "mongodb";
import { type Migration, upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { choosePostingDays, toLocalDay } from "../books/ledger/calendar.ts";
import { loadCaptions } from "../books/ledger/captions.ts";
import { readCalendar } from "../books/ledger/periods.ts";
import { type PostingDoc, postings } from "../books/ledger/postings.ts";
import { readSettings } from "../documents/invoices/repository.ts";

const INCOMPLETE = { day: { $exists: false } };

async function backfillBatch(db: Db, oldPostings: readonly PostingDoc[]): Promise<void> {
  for (const [buildingId, buildingPostings] of Map.groupBy(
    oldPostings,
    (posting) => posting.buildingId,
  )) {
    const calendar = await readCalendar(db, buildingId);
    // `lines` is left empty, so that the caption doesn't depend on the posting's ledger account. All postings of one
    // ledger entry then get the same caption.
    const toCaptionSource = ({ cause, subject }: PostingDoc) => ({
      cause,
      subject,
      lines: [],
    });
    const buildCaption = await loadCaptions(
      { db },
      buildingId,
      await readSettings(db, buildingId),
      buildingPostings.map(toCaptionSource),
    );
    await postings(db).bulkWrite(
      buildingPostings.map((posting) => {
        const days = choosePostingDays(posting.at, calendar);
        const countedOn = toLocalDay(posting.at, "UTC");
        const $set = {
          ...days,
          ...buildCaption(toCaptionSource(posting)),
          ...(countedOn !== days.day && { countedOn }),
        };
        return {
          updateOne: { filter: { _id: posting._id, ...INCOMPLETE }, update: { $set } },
        };
      }),
    );
  }
}

export const completePostings: Migration = (db, logger) =>
  upgradeDocuments(
    postings(db).find(INCOMPLETE, WITHOUT_DEADLINE),
    (oldPostings) => backfillBatch(db, oldPostings),
    logger,
  );
