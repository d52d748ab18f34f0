import { implement } from "#shared/domain/implement";
import { loadEntries, loadLastPosition } from "../repository.ts";

const PAGE_SIZE = 500;

export const since = implement(
  "stream.since",
  async ({ params: { after }, store: { db } }) => {
    const lastPosition = await loadLastPosition(db);
    if (after === undefined || after >= lastPosition)
      return { items: [], position: lastPosition, isMore: false };
    const entries = await loadEntries(db, after, lastPosition, PAGE_SIZE);
    const items = entries.map(({ _id: position, storedAt: _, ...entry }) => ({
      position,
      ...entry,
    }));
    const isMore = entries.length === PAGE_SIZE;
    return {
      items,
      position: isMore ? (entries.at(-1)?._id ?? lastPosition) : lastPosition,
      isMore,
    };
  },
);
