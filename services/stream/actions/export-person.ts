import { implement } from "#shared/domain/implement";
import { lastPosition, placeOf, readHeard } from "../repository.ts";

/** The latest entries for the person. They only refer to objects that other services export completely. */
const MOST = 1_000;

export const exportPerson = implement(
  "stream.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const hearing = { keys: [`user:${userId}`], buildings: "all" } as const;
    const found = await readHeard(db, hearing, placeOf(0), await lastPosition(db), MOST);
    return { events: found.flatMap(({ event }) => event ?? []) };
  },
);
