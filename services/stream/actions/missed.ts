import { getAudienceAccess } from "#shared/access/audience";
import { implement } from "#shared/domain/implement";
import { isKept, lastPosition, placeOf, readHeard } from "../repository.ts";

const PAGE = 100;

/** Uses the current permissions: entries that the person may no longer see are omitted. */
export const missed = implement(
  "stream.missed",
  async ({ params, actor, now, store: { db } }) => {
    const last = await lastPosition(db);
    const after = params.after === undefined ? last : placeOf(Number(params.after));
    if (!(await isKept(db, after, last, now)))
      return { items: [], position: last, isGap: true };
    const found = await readHeard(db, getAudienceAccess(actor), after, last, PAGE);
    const { topics } = params;
    const items = found.flatMap(({ _id: position, event }) =>
      event && (!topics || topics.includes(event.topic)) ? [{ position, event }] : [],
    );
    return {
      items,
      position: found.length < PAGE ? last : (found.at(-1)?._id ?? last),
      isGap: false,
    };
  },
);
