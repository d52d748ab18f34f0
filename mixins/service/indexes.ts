/** Creates the collections and indexes that the library needs in every service's database. All steps are idempotent. */

import type { Db, IndexDescription } from "mongodb";
import { libraryCollection, toPrefixedName } from "../base/mongo/library-collection.ts";
import { makeIndexes, toTtlSeconds } from "../base/mongo/make-indexes.ts";
import { rejectNameCollisions, withoutField } from "../base/mongo/name-collisions.ts";
import { DAY_S } from "../base/util/time/clock.ts";
import {
  ATTEMPTS,
  DEAD_LETTER_AUDIT,
  DEAD_LETTER_CHUNKS,
  DEAD_LETTERS,
} from "../dead-letters/dead-letter.ts";
import { IDEMPOTENCY } from "../idempotency/answer.ts";
import { INBOX } from "../idempotency/inbox.ts";
import { FAILED_JOBS } from "../jobs/failed-jobs.ts";
import { migrateLibraryData } from "../migrations/index.ts";
import type { Retention } from "../options.ts";
import { DELAYED_EVENTS } from "../outbox/delayed-events.ts";
import { ERASED } from "../outbox/erased-people.ts";
import { prepareLockCollection } from "../outbox/lock.ts";
import { RECEIPTS } from "../outbox/receipts.ts";
import { OUTBOX } from "../outbox/row.ts";

/**
 * The library's collection names that an application may also use. Each filter matches documents that the library has
 * not written.
 */
const APPLICATION_DOCUMENTS = {
  [OUTBOX]: withoutField("eventId"),
  [INBOX]: withoutField("consumer"),
  [ATTEMPTS]: withoutField("consumer"),
  [DEAD_LETTERS]: withoutField("fingerprint"),
  [IDEMPOTENCY]: withoutField("hash"),
};

/**
 * Builds a TTL index that expires only documents with the library's `field`, in case the application writes to the same
 * collection.
 */
const buildTtlIndex = (field: string, seconds: number): IndexDescription => ({
  key: { at: 1 },
  name: "expiry",
  partialFilterExpression: { [field]: { $exists: true } },
  expireAfterSeconds: seconds,
});

/**
 * Checks that the application does not use the names of the library's collections.
 * @throws SetupError if it does
 */
export const checkCollectionNames = (db: Db): Promise<void> =>
  rejectNameCollisions(db, APPLICATION_DOCUMENTS, (exists) => exists(DEAD_LETTER_AUDIT));

export async function ensureBackboneIndexes(
  db: Db,
  { inboxDays, deadLetterDays }: Retention,
): Promise<void> {
  await Promise.all([
    makeIndexes(libraryCollection(db, OUTBOX), [
      // The relay's search for unpublished rows and the metrics read rows in the order of their insertion.
      { key: { arrived: 1 } },
      ...(["waits", "failed", "person", "otherPeople"] as const).map((field) => ({
        key: { [field]: 1 },
        partialFilterExpression: { [field]: { $exists: true } },
      })),
      // This index covers only replays of failed events. The row of a normal event is found by `_id`, which is its
      // event id.
      {
        key: { eventId: 1 },
        name: "replays",
        partialFilterExpression: { target: { $exists: true } },
      },
    ]),
    makeIndexes(libraryCollection(db, RECEIPTS), [
      { key: { rows: 1 } },
      { key: { upTo: 1 } },
      {
        key: { "expected.service": 1, at: 1 },
        partialFilterExpression: { "expected.service": { $exists: true } },
      },
      { key: { at: 1 } },
    ]),
    makeIndexes(libraryCollection(db, ERASED), [
      { key: { at: 1 }, expireAfterSeconds: inboxDays * DAY_S },
    ]),
    makeIndexes(libraryCollection(db, IDEMPOTENCY), [buildTtlIndex("hash", DAY_S)]),
    makeIndexes(libraryCollection(db, INBOX), [
      buildTtlIndex("consumer", inboxDays * DAY_S),
      // The relay uses this index to find events that were skipped for lack of a handler, and to send them again.
      {
        key: { reason: 1, eventType: 1, at: 1 },
        partialFilterExpression: { result: "ignored" },
      },
    ]),
    makeIndexes(libraryCollection(db, ATTEMPTS), [
      buildTtlIndex("consumer", inboxDays * DAY_S),
      { key: { people: 1 }, partialFilterExpression: { people: { $exists: true } } },
    ]),
    makeIndexes(libraryCollection(db, DEAD_LETTERS), [
      { key: { status: 1, consumer: 1, eventType: 1, _id: 1 } },
      { key: { fingerprint: 1, status: 1 } },
      { key: { eventId: 1 } },
      { key: { replayedAs: 1 } },
      {
        key: { operationId: 1, status: 1 },
        partialFilterExpression: { operationId: { $exists: true } },
      },
      // This index serves the list of dead letters, which shows the newest first.
      { key: { deadAt: -1, _id: -1 } },
      {
        key: { updatedAt: 1 },
        partialFilterExpression: { status: { $in: ["resolved", "discarded"] } },
        expireAfterSeconds: toTtlSeconds(deadLetterDays),
      },
    ]),
    makeIndexes(libraryCollection(db, FAILED_JOBS), [
      { key: { status: 1, service: 1, _id: 1 } },
      {
        key: { closedAt: 1 },
        partialFilterExpression: { closedBy: { $exists: true } },
        expireAfterSeconds: toTtlSeconds(deadLetterDays),
      },
    ]),
    makeIndexes(libraryCollection(db, DEAD_LETTER_CHUNKS), [
      { key: { deadLetterId: 1, index: 1 } },
    ]),
    makeIndexes(libraryCollection(db, DEAD_LETTER_AUDIT), [
      { key: { deadLetterId: 1, at: 1 } },
    ]),
    // These collections are created now, because a transaction conflicts with the creation of a collection that it
    // uses. Errors are ignored, because an application that uses neither locks nor delayed events may own the names.
    // Otherwise its first `tx.lock` or delayed event reports the error.
    Promise.allSettled([
      prepareLockCollection(db),
      db.createCollection(toPrefixedName(db, DELAYED_EVENTS)),
    ]),
  ]);
  await migrateLibraryData(db);
}
