/** Converts a database of release 1.0.0, which is recognised by its TTL indexes without a filter. */
import type { Db } from "mongodb";
import { dropIndexes } from "../base/mongo/drop-indexes.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { Doc } from "../base/mongo/session-collection.ts";
import { ATTEMPTS } from "../dead-letters/dead-letter.ts";
import { IDEMPOTENCY } from "../idempotency/answer.ts";
import { INBOX } from "../idempotency/inbox.ts";
import { JOBS } from "../outbox/job-row.ts";

export async function convertFirstRelease(db: Db): Promise<void> {
  if (!(await hasUnfilteredExpiry(db, INBOX))) return;
  // That release stored a job's `dueAt` as it was given, even as a string or a number. Such a job never becomes due.
  const dueAt = {
    $convert: { input: "$dueAt", to: "date", onError: "$$NOW", onNull: "$$NOW" },
  };
  await libraryCollection(db, JOBS).updateMany(
    { leasedUntil: { $exists: true }, dueAt: { $not: { $type: "date" } } },
    [{ $set: { dueAt } }],
  );
  // Without a filter, these indexes would expire the application's documents too. That of the inbox goes last, so that
  // an interrupted conversion is repeated.
  for (const name of [IDEMPOTENCY, ATTEMPTS, INBOX])
    if (await hasUnfilteredExpiry(db, name))
      await dropIndexes(libraryCollection<Doc>(db, name), ["at_1"]);
}

const hasUnfilteredExpiry = async (db: Db, collection: string): Promise<boolean> =>
  (await libraryCollection(db, collection).indexes()).some(
    ({ name, expireAfterSeconds, partialFilterExpression }) =>
      name === "at_1" && expireAfterSeconds !== undefined && !partialFilterExpression,
  );
