import { implement } from "#shared/domain/implement";
import { lastPosition, readAll } from "../repository.ts";

const PAGE = 500;

export const since = implement(
  "stream.since",
  async ({ params: { after }, store: { db } }) => {
    const last = await lastPosition(db);
    if (after === undefined || after >= last)
      return { items: [], position: last, isMore: false };
    const found = await readAll(db, after, last, PAGE);
    const items = found.map(({ _id: position, storedAt: _, ...entry }) => ({
      position,
      ...entry,
    }));
    const isMore = found.length === PAGE;
    return { items, position: isMore ? (found.at(-1)?._id ?? last) : last, isMore };
  },
);
