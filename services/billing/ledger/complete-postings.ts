/** Gives the postings of earlier releases their day and caption. They keep the day on which they were posted. */
import type { Db, Filter } from "mongodb";
import type { Logger } from "#backbone";
import { upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { dated, dayIn } from "./calendar.ts";
import { captionsOf } from "./captions.ts";
import { readCalendar } from "./periods.ts";
import { type PostingDoc, postings } from "./postings.ts";

const INCOMPLETE = { day: { $exists: false } };

async function complete(db: Db, old: readonly PostingDoc[]): Promise<void> {
  for (const [buildingId, some] of Map.groupBy(old, (one) => one.buildingId)) {
    const calendar = await readCalendar(db, buildingId);
    // Without its account, so that all postings of an entry get the same caption.
    const entryOf = ({ cause, subject }: PostingDoc) => ({ cause, subject, lines: [] });
    const captionOf = await captionsOf({ db }, buildingId, some.map(entryOf));
    await postings(db).bulkWrite(
      some.map((posting) => {
        const days = dated(posting.at, calendar);
        const countedOn = dayIn(posting.at, "UTC");
        const $set = {
          ...days,
          ...captionOf(entryOf(posting)),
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
  only: Filter<PostingDoc> = {},
): Promise<void> {
  await upgradeDocuments(
    postings(db).find({ ...only, ...INCOMPLETE }, WITHOUT_DEADLINE),
    (old) => complete(db, old),
    logger,
  );
}

/** During an upgrade, nodes of the earlier release go on posting after the migration has run. */
export const completePostingsOf = (db: Db, buildingId: string): Promise<void> =>
  completePostings(db, { info() {} }, { buildingId });
