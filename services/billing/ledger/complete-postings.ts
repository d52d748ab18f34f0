/**
 * A migration that adds the day and the caption (the journal's descriptive fields) to postings from earlier releases.
 * Such a posting stays on the day on which it was posted.
 */
import type { Db, Filter } from "mongodb";
import type { Logger } from "#backbone";
import { upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { choosePostingDays, toLocalDay } from "./calendar.ts";
import { loadCaptions } from "./captions.ts";
import { readCalendar } from "./periods.ts";
import { type PostingDoc, postings } from "./postings.ts";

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

export async function completePostings(
  db: Db,
  logger: Pick<Logger, "info">,
  filter: Filter<PostingDoc> = {},
): Promise<void> {
  await upgradeDocuments(
    postings(db).find({ ...filter, ...INCOMPLETE }, WITHOUT_DEADLINE),
    (oldPostings) => backfillBatch(db, oldPostings),
    logger,
  );
}

/**
 * Adds the missing day and caption to one building's postings from earlier releases. Running the migration once is not
 * enough, because nodes of the earlier release keep posting during an upgrade.
 */
export const completeBuildingPostings = (db: Db, buildingId: string): Promise<void> =>
  completePostings(db, { info() {} }, { buildingId });
