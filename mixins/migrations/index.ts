/**
 * Converts what earlier releases of the library have stored in a service's database. It runs at each start, so every
 * step must be idempotent, and must find out cheaply that it has nothing to do.
 */
import type { Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { INBOX } from "../idempotency/inbox.ts";
import { moveFailedJobs } from "./failed-jobs.ts";
import { convertFirstRelease } from "./first-release.ts";
import { convertOutboxRows } from "./outbox-rows.ts";

export async function migrateLibraryData(db: Db): Promise<void> {
  await Promise.all([
    convertFirstRelease(db),
    convertOutboxRows(db),
    moveFailedJobs(db),
    // Release 1.0.0 stored no reason. If a handler's condition rejected the event, it does so again.
    libraryCollection(db, INBOX).updateMany(
      // The application may have its own documents in this collection, which have no `consumer`.
      { result: "ignored", reason: null, consumer: { $exists: true } },
      { $set: { reason: "no handler" } },
    ),
  ]);
}
