/** Loads the duplicates that have a marketplace job, because their main ticket shows that job. */
import type { Filter } from "mongodb";
import type { DbOrTx } from "#shared/mongo/collection";
import { shareReads } from "#shared/mongo/share-reads";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";

export const buildDuplicateJobsFilter = (
  mainTickets: readonly TicketDoc[],
): Filter<TicketDoc> => ({
  "mergedInto.id": { $in: mainTickets.map(({ _id }) => _id) },
  work: { $ne: null },
});

export const groupByMainTicket = (
  duplicates: readonly TicketDoc[],
): Map<string | undefined, TicketDoc[]> =>
  Map.groupBy(
    duplicates.toSorted((a, b) => a.number - b.number),
    ({ mergedInto }) => mergedInto?.id,
  );

/** Loads them for all these main tickets with one query, and groups them by their main ticket's id. */
export const loadDuplicateJobs = async (
  source: DbOrTx,
  mainTickets: readonly TicketDoc[],
): Promise<Map<string | undefined, TicketDoc[]>> =>
  groupByMainTicket(
    await tickets(source).find(buildDuplicateJobsFilter(mainTickets)).toArray(),
  );

/** Loads them for one main ticket. Simultaneous requests share the query. */
export const loadDuplicateJobsOf = shareReads(
  async (db, mainTickets: readonly TicketDoc[]) => {
    const duplicatesByMainId = await loadDuplicateJobs(db, mainTickets);
    return mainTickets.map(({ _id }) => duplicatesByMainId.get(_id) ?? []);
  },
);
