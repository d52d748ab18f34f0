import { implement } from "#shared/domain/implement";
import { formatPosition, loadLastPosition, loadVisibleEntries } from "../repository.ts";

/**
 * The export contains at most this many of the person's entries, oldest first. A limit is acceptable because entries
 * only refer to objects that other services export in full.
 */
const MAX_EXPORTED_ENTRIES = 1_000;

export const exportPerson = implement(
  "stream.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const visibility = { keys: [`user:${userId}`], buildings: "all" } as const;
    const entries = await loadVisibleEntries(
      db,
      visibility,
      formatPosition(0),
      await loadLastPosition(db),
      MAX_EXPORTED_ENTRIES,
    );
    return { events: entries.flatMap(({ event }) => event ?? []) };
  },
);
