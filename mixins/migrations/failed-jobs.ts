/**
 * Migrates the permanently failed jobs that release 1.2.0 stored in the collection `failed_jobs`. The application may
 * have its own documents in a collection of that name.
 */
import type { Db } from "mongodb";
import { TRANSACTION_OPTIONS } from "../base/mongo/client.ts";
import { dropIndexes } from "../base/mongo/drop-indexes.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { FAILED_JOBS, type FailedJobDoc } from "../jobs/failed-jobs.ts";

const NAMESPACE_NOT_FOUND = 26;
const FIELD_EXISTS = { $exists: true };
const LIBRARY_DOCS_FILTER = {
  service: FIELD_EXISTS,
  cause: FIELD_EXISTS,
  failures: FIELD_EXISTS,
  failedAt: FIELD_EXISTS,
};

/**
 * Moves the failed jobs of release 1.2.0 into the current collection, and leaves all other documents alone. The old
 * collection stays, because it may be the application's too. So does the index by which this function recognises
 * it. Several nodes can safely run this at the same time.
 */
export async function moveFailedJobs(db: Db): Promise<void> {
  const oldCollection = libraryCollection<FailedJobDoc>(db, "failed_jobs");
  const indexes = await oldCollection.indexes().catch((error: { code?: unknown }) => {
    if (error.code === NAMESPACE_NOT_FOUND) return [];
    throw error;
  });
  if (!indexes.some(({ name }) => name === "status_1_service_1__id_1")) return;
  if (indexes.some((index) => index.partialFilterExpression?.closedBy))
    await dropIndexes(oldCollection, ["closedAt_1"]);
  for await (const { _id } of oldCollection.find(LIBRARY_DOCS_FILTER, {
    projection: { _id: 1 },
  }))
    await db.client.withSession((session) =>
      session.withTransaction(async () => {
        const job = await oldCollection.findOneAndDelete({ _id }, { session });
        if (job)
          await libraryCollection<FailedJobDoc>(db, FAILED_JOBS).insertOne(job, {
            session,
          });
      }, TRANSACTION_OPTIONS),
    );
}
