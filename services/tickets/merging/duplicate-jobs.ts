/** Loads the duplicates that have a marketplace job, because their main ticket shows that job. */
import DataLoader from "dataloader";
import type { Db } from "mongodb";
import type { DbOrTx } from "#shared/mongo/collection";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";

/** Loads them for all these main tickets with one query, and groups them by their main ticket's id. */
export async function loadDuplicateJobs(
  source: DbOrTx,
  mainTickets: readonly TicketDoc[],
): Promise<Map<string | undefined, TicketDoc[]>> {
  const duplicates = await tickets(source)
    .find({
      "mergedInto.id": { $in: mainTickets.map(({ _id }) => _id) },
      work: { $ne: null },
    })
    .toArray();
  return Map.groupBy(
    duplicates.toSorted((a, b) => a.number - b.number),
    ({ mergedInto }) => mergedInto?.id,
  );
}

const loaders = new WeakMap<Db, DataLoader<TicketDoc, TicketDoc[]>>();

/** Loads them for one main ticket. Simultaneous requests share the query, as they share the reads by id. */
export function loadDuplicateJobsOf(db: Db, mainTicket: TicketDoc): Promise<TicketDoc[]> {
  return loaders.getOrInsertComputed(db, createLoader).load(mainTicket);
}

const createLoader = (db: Db): DataLoader<TicketDoc, TicketDoc[]> =>
  new DataLoader(
    async (mainTickets) => {
      const duplicatesByMainId = await loadDuplicateJobs(db, mainTickets);
      return mainTickets.map(({ _id }) => duplicatesByMainId.get(_id) ?? []);
    },
    { cache: false, batchScheduleFn: (run) => setImmediate(run) },
  );
