/**
 * Finds out whether an event has been committed that a service has not handled yet. A job with the option `waitsFor` is
 * postponed while such an event exists.
 */
import { type Db, type Filter, Timestamp } from "mongodb";
import type { Backbone } from "../backbone.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import { inPages } from "../base/util/time/chunks.ts";
import { matchesAny } from "../consumer/handler.ts";
import { DEAD_LETTERS, type DeadLetter } from "../dead-letters/dead-letter.ts";
import { findProcessedIds } from "../idempotency/inbox.ts";
import { readDatabases } from "../installation/databases.ts";
import type { IsEventPending } from "../jobs/job.ts";
import { shareSearch } from "../jobs/shared-search.ts";
import { RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import { OUTBOX, type OutboxRow, STREAMED_ROWS, WAITING_ROWS } from "../outbox/row.ts";
import { readPosition } from "../relay/scan-outbox.ts";

/** The number of documents that are processed at a time. */
const PAGE_SIZE = 100;

export function createPendingCheck(backbone: Backbone, consumer: string): IsEventPending {
  const searches = new Map<string, (dueAt: Date) => Promise<unknown[]>>();
  return async ({ eventType, where }, dueAt) => {
    // The job must give a `where` filter. Without one it would wait for every event of the type, and on a busy service
    // it would never run.
    if (typeof where !== "function")
      throw new SetupError(
        `A job of ${consumer} does not say which event it waits for`,
        "let waitsFor return { eventType, where: (payload) => … }",
      );
    const search = searches.getOrInsertComputed(eventType, () =>
      shareSearch(
        () => loadPendingPayloads(backbone, consumer, eventType),
        backbone.clock,
      ),
    );
    return (await search(dueAt)).some((payload) => where(payload as never));
  };
}

/**
 * Returns the payloads of the committed events of this type that the consumer has not handled, converted to their
 * current version.
 * @throws SetupError if the consumer does not subscribe to this event type
 */
async function loadPendingPayloads(
  backbone: Backbone,
  consumer: string,
  eventType: string,
): Promise<unknown[]> {
  const registeredEvent = backbone.registry.event(eventType);
  const subscriber = backbone.services().find(({ service }) => service === consumer);
  const isExactType = typeof eventType === "string" && !/[*#]/.test(eventType);
  if (
    !registeredEvent ||
    !isExactType ||
    !matchesAny(subscriber?.consumes ?? [], eventType)
  )
    throw new SetupError(
      `A job of ${consumer} waits for the event ${eventType}`,
      "let waitsFor return as its eventType the exact name of an event that this service consumes",
    );
  const db = backbone.database(consumer);
  const payloads: unknown[] = [];
  for (const [service, name] of await readDatabases(backbone)) {
    // Only the database of the event's owner is searched. Without contracts the owner is "", and all services are
    // searched.
    if (registeredEvent.owner !== "" && registeredEvent.owner !== service) continue;
    const publisherDb = backbone.client.db(name);
    for await (const { version, body } of findPendingRows(
      publisherDb,
      db,
      consumer,
      eventType,
    )) {
      const parsed = registeredEvent.read(version, JSON.parse(body).payload);
      if (parsed.ok) payloads.push(parsed.payload);
    }
  }
  return payloads;
}

/**
 * Yields the outbox rows of this event type that the consumer has not finished.
 * @param publisherDb the database of the publishing service
 * @param db the database of the consuming service
 */
async function* findPendingRows(
  publisherDb: Db,
  db: Db,
  consumer: string,
  eventType: string,
): AsyncGenerator<OutboxRow> {
  for await (const stageFilter of listStageFilters(
    publisherDb,
    db,
    consumer,
    eventType,
  )) {
    const filter = { ...stageFilter, eventType, target: { $exists: false } };
    const rows = libraryCollection<OutboxRow>(publisherDb, OUTBOX).find(filter);
    for await (const page of inPages(rows, PAGE_SIZE))
      yield* await filterUnfinished(db, consumer, page);
  }
}

/**
 * Yields filters for the outbox rows that the consumer may not have handled yet, so that old rows are never read. The
 * filters follow the stages of an event: outbox, queue, dead letter. So an event that advances during the search is
 * found at its next stage.
 */
async function* listStageFilters(
  publisherDb: Db,
  db: Db,
  consumer: string,
  eventType: string,
): AsyncGenerator<Filter<OutboxRow>> {
  // Stage 1: the rows that may not have been published yet.
  const { verified } = await readPosition(publisherDb);
  yield { ...STREAMED_ROWS, arrived: { $gt: new Timestamp(verified) } };
  yield WAITING_ROWS;
  // Stage 2: the events that may be in the queue. The relay records each published batch in a receipt, which lists the
  // consumer under `expected` until the relay has verified the delivery.
  const receipts = libraryCollection<Receipt>(publisherDb, RECEIPTS).find(
    { "expected.service": consumer },
    { projection: { expected: { $elemMatch: { service: consumer } } } },
  );
  for await (const page of inPages(receipts, PAGE_SIZE))
    yield { _id: { $in: page.flatMap(({ expected }) => expected?.[0]?.eventIds ?? []) } };
  // Stage 3: the events that have become dead letters, which an operator may still replay.
  const deadLetters = libraryCollection<DeadLetter>(db, DEAD_LETTERS).find(
    { status: { $in: ["open", "replaying"] }, consumer, eventType },
    { projection: { eventId: 1 } },
  );
  for await (const page of inPages(deadLetters, PAGE_SIZE))
    yield { _id: { $in: page.flatMap(({ eventId }) => eventId ?? []) } };
}

/**
 * Returns the outbox rows whose events the consumer has not finished. An event is finished if it was handled, or if its
 * dead letter was resolved or discarded, or if the handler's `onDeadLetter` hook has dealt with it (`compensatedAt`).
 */
async function filterUnfinished(
  db: Db,
  consumer: string,
  rows: OutboxRow[],
): Promise<OutboxRow[]> {
  const ids = rows.map(({ eventId }) => eventId);
  const handledIds = await findProcessedIds(db, consumer, ids);
  if (handledIds.size === ids.length) return [];
  const closedIds = await libraryCollection<DeadLetter>(db, DEAD_LETTERS).distinct(
    "eventId",
    {
      eventId: { $in: ids },
      consumer,
      $or: [
        { status: { $in: ["discarded", "resolved"] } },
        { status: "open", compensatedAt: { $exists: true } },
      ],
    },
  );
  return rows.filter(
    ({ eventId }) => !handledIds.has(eventId) && !closedIds.includes(eventId),
  );
}
