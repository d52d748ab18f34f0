import { getAudienceAccess } from "#shared/access/audience";
import { implement } from "#shared/domain/implement";
import {
  canResumeAfter,
  formatPosition,
  loadLastPosition,
  loadVisibleEntries,
} from "../repository.ts";

const PAGE_SIZE = 100;

/**
 * Returns the stream entries after the client's position. It applies the caller's current permissions, so entries that
 * the caller has lost access to are left out.
 */
export const missed = implement(
  "stream.missed",
  async ({ params, actor, now, store: { db } }) => {
    const lastPosition = await loadLastPosition(db);
    const after =
      params.after === undefined ? lastPosition : formatPosition(Number(params.after));
    if (!(await canResumeAfter(db, after, lastPosition, now)))
      return { items: [], position: lastPosition, isGap: true };
    const entries = await loadVisibleEntries(
      db,
      getAudienceAccess(actor),
      after,
      lastPosition,
      PAGE_SIZE,
    );
    const { topics } = params;
    const items = entries.flatMap(({ _id: position, event }) =>
      event && (!topics || topics.includes(event.topic)) ? [{ position, event }] : [],
    );
    return {
      items,
      position:
        entries.length < PAGE_SIZE ? lastPosition : (entries.at(-1)?._id ?? lastPosition),
      isGap: false,
    };
  },
);
