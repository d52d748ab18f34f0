/** Release 1.2.0 kept the jobs that were given up in `failed_jobs`, where the application may have documents of its own. */
import type { Db } from "mongodb";
import { TRANSACTION_OPTIONS } from "../mongo/client.ts";
import { dropIndexes } from "../mongo/drop-indexes.ts";
import { libraryCollection } from "../mongo/library-collection.ts";
import { FAILED_JOBS, type FailedJobDoc } from "./failed-jobs.ts";

const NAMESPACE_NOT_FOUND = 26;
const PRESENT = { $exists: true };
const OURS = { service: PRESENT, cause: PRESENT, failures: PRESENT, failedAt: PRESENT };

/**
 * Moves them, and nothing else. The collection and the index that shows 1.2.0's use of it stay, because a node of that release
 * may still run. Idempotent, even if several nodes do it at once.
 */
export async function moveFailedJobs(db: Db): Promise<void> {
  const earlier = libraryCollection<FailedJobDoc>(db, "failed_jobs");
  const indexes = await earlier.indexes().catch((error: { code?: unknown }) => {
    if (error.code === NAMESPACE_NOT_FOUND) return [];
    throw error;
  });
  if (!indexes.some(({ name }) => name === "status_1_service_1__id_1")) return;
  if (indexes.some((index) => index.partialFilterExpression?.closedBy))
    await dropIndexes(earlier, ["closedAt_1"]);
  for await (const { _id } of earlier.find(OURS, { projection: { _id: 1 } }))
    await db.client.withSession((session) =>
      session.withTransaction(async () => {
        const job = await earlier.findOneAndDelete({ _id }, { session });
        if (job)
          await libraryCollection<FailedJobDoc>(db, FAILED_JOBS).insertOne(job, {
            session,
          });
      }, TRANSACTION_OPTIONS),
    );
}
