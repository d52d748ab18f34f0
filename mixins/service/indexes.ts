/** Collections and indexes that the backbone needs in every service's database. Idempotent. */

import type { Collection, Db, IndexDescription } from "mongodb";
import {
  ATTEMPTS,
  DEAD_LETTER_AUDIT,
  DEAD_LETTER_CHUNKS,
  DEAD_LETTERS,
} from "../dead-letters/dead-letter.ts";
import { IDEMPOTENCY } from "../idempotency/answer.ts";
import { INBOX } from "../idempotency/inbox.ts";
import { FAILED_JOBS } from "../jobs/failed-jobs.ts";
import { moveFailedJobs } from "../jobs/upgrade.ts";
import { dropIndexes } from "../mongo/drop-indexes.ts";
import { lacking, refuseForeignCollections } from "../mongo/foreign-collections.ts";
import { lifeOf, makeIndexes } from "../mongo/make-indexes.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Doc } from "../mongo/session-collection.ts";
import type { Retention } from "../options.ts";
import { ERASED } from "../outbox/erased-people.ts";
import { migrateOldRows } from "../outbox/migrate-old-rows.ts";
import { RECEIPTS } from "../outbox/receipts.ts";
import { OUTBOX } from "../outbox/row.ts";
import { DAY_S } from "../util/time/clock.ts";

/** The names that an application is likely to have. */
const FOREIGN = {
  [OUTBOX]: lacking("eventId"),
  [INBOX]: lacking("consumer"),
  [ATTEMPTS]: lacking("consumer"),
  [DEAD_LETTERS]: lacking("fingerprint"),
  [IDEMPOTENCY]: lacking("hash"),
};

/** Expires only the documents with a field of ours, in case the application writes to a collection of this name too. */
const expiry = (field: string, seconds: number): IndexDescription => ({
  key: { at: 1 },
  name: "expiry",
  partialFilterExpression: { [field]: { $exists: true } },
  expireAfterSeconds: seconds,
});

/** The index of 1.0.0, which expires every document. */
async function dropUnfilteredExpiry(collection: Collection<Doc>): Promise<void> {
  const found = (await collection.indexes()).find(({ name }) => name === "at_1");
  if (found?.expireAfterSeconds !== undefined && !found.partialFilterExpression)
    await dropIndexes(collection, ["at_1"]);
}

/** @throws SetupError if the application has collections with these names */
export const checkCollectionNames = (db: Db): Promise<void> =>
  refuseForeignCollections(db, FOREIGN, (exists) => exists(DEAD_LETTER_AUDIT));

export async function ensureBackboneIndexes(
  db: Db,
  { inboxDays, deadLetterDays }: Retention,
): Promise<void> {
  await Promise.all([
    makeIndexes(ownCollection(db, OUTBOX), [
      // The sweep and the metrics read new rows in this order.
      { key: { arrived: 1 } },
      ...(["waits", "failed"] as const).map((field) => ({
        key: { [field]: 1 },
        partialFilterExpression: { [field]: { $exists: true } },
      })),
      // Only for replays: the row of a normal event has the event id as its _id.
      {
        key: { eventId: 1 },
        name: "replays",
        partialFilterExpression: { target: { $exists: true } },
      },
      { key: { person: 1 }, partialFilterExpression: { person: { $exists: true } } },
    ]),
    makeIndexes(ownCollection(db, RECEIPTS), [
      { key: { rows: 1 } },
      { key: { upTo: 1 } },
      {
        key: { "expected.service": 1, at: 1 },
        partialFilterExpression: { "expected.service": { $exists: true } },
      },
      { key: { at: 1 } },
    ]),
    makeIndexes(ownCollection(db, ERASED), [
      { key: { at: 1 }, expireAfterSeconds: inboxDays * DAY_S },
    ]),
    makeIndexes(ownCollection(db, IDEMPOTENCY), [expiry("hash", DAY_S)]),
    makeIndexes(ownCollection(db, INBOX), [
      expiry("consumer", inboxDays * DAY_S),
      // For the recovery of skipped events.
      {
        key: { reason: 1, eventType: 1, at: 1 },
        partialFilterExpression: { result: "ignored" },
      },
    ]),
    makeIndexes(ownCollection(db, ATTEMPTS), [expiry("consumer", inboxDays * DAY_S)]),
    makeIndexes(ownCollection(db, DEAD_LETTERS), [
      { key: { status: 1, consumer: 1, eventType: 1, _id: 1 } },
      { key: { fingerprint: 1, status: 1 } },
      { key: { eventId: 1 } },
      { key: { replayedAs: 1 } },
      {
        key: { operationId: 1, status: 1 },
        partialFilterExpression: { operationId: { $exists: true } },
      },
      // For lists, newest first.
      { key: { deadAt: -1, _id: -1 } },
      {
        key: { updatedAt: 1 },
        partialFilterExpression: { status: { $in: ["resolved", "discarded"] } },
        expireAfterSeconds: lifeOf(deadLetterDays),
      },
    ]),
    makeIndexes(ownCollection(db, FAILED_JOBS), [
      { key: { status: 1, service: 1, _id: 1 } },
      {
        key: { closedAt: 1 },
        partialFilterExpression: { closedBy: { $exists: true } },
        expireAfterSeconds: lifeOf(deadLetterDays),
      },
    ]),
    makeIndexes(ownCollection(db, DEAD_LETTER_CHUNKS), [
      { key: { deadLetterId: 1, index: 1 } },
    ]),
    makeIndexes(ownCollection(db, DEAD_LETTER_AUDIT), [
      { key: { deadLetterId: 1, at: 1 } },
    ]),
  ]);
  await Promise.all(
    [IDEMPOTENCY, INBOX, ATTEMPTS].map((name) =>
      dropUnfilteredExpiry(ownCollection<Doc>(db, name)),
    ),
  );
  await Promise.all([migrateOldRows(db), moveFailedJobs(db)]);
}
