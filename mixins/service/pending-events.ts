/** Finds out whether an event has been committed that a service has yet to handle. Jobs with `waitsFor` ask before they run. */
import { type Db, type Filter, Timestamp } from "mongodb";
import type { Backbone } from "../backbone.ts";
import { matchesAny } from "../consumer/handler.ts";
import { DEAD_LETTERS, type DeadLetter } from "../dead-letters/dead-letter.ts";
import { doneOf } from "../idempotency/inbox.ts";
import { readDatabases } from "../installation/databases.ts";
import type { IsEventPending } from "../jobs/job.ts";
import { shareSearch } from "../jobs/shared-search.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import { LEFT_TO_SWEEP, NEW, OUTBOX, type OutboxRow } from "../outbox/row.ts";
import { readPosition } from "../relay/scan-outbox.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { inPages } from "../util/time/turns.ts";

/** Documents read at once. */
const PAGE = 100;

export function createPendingCheck(backbone: Backbone, consumer: string): IsEventPending {
  const searches = new Map<string, (dueAt: Date) => Promise<unknown[]>>();
  return async ({ eventType, where }, dueAt) => {
    // In a busy service, some event of the type is always on its way, so the job would never run.
    if (typeof where !== "function")
      throw new SetupError(
        `A job of ${consumer} does not say which event it waits for`,
        "let waitsFor return { eventType, where: (payload) => … }",
      );
    const search =
      searches.get(eventType) ??
      shareSearch(() => listPending(backbone, consumer, eventType), backbone.clock);
    searches.set(eventType, search);
    return (await search(dueAt)).some((payload) => where(payload as never));
  };
}

/** @returns the payloads, in the version that handlers get @throws SetupError if the service would never get such an event */
async function listPending(
  backbone: Backbone,
  consumer: string,
  eventType: string,
): Promise<unknown[]> {
  const known = backbone.registry.event(eventType);
  const own = backbone.services().find(({ service }) => service === consumer);
  const isName = typeof eventType === "string" && !/[*#]/.test(eventType);
  if (!known || !isName || !matchesAny(own?.consumes ?? [], eventType))
    throw new SetupError(
      `A job of ${consumer} waits for the event ${eventType}`,
      "let waitsFor return as its eventType the exact name of an event that this service consumes",
    );
  const db = backbone.database(consumer);
  const payloads: unknown[] = [];
  for (const [service, name] of await readDatabases(backbone)) {
    // Without contracts, any service may publish it.
    if (known.owner !== "" && known.owner !== service) continue;
    const source = backbone.client.db(name);
    for await (const { version, body } of findPendingRows(
      source,
      db,
      consumer,
      eventType,
    )) {
      const reading = known.read(version, JSON.parse(body).payload);
      if (reading.ok) payloads.push(reading.payload);
    }
  }
  return payloads;
}

/** @param source the publisher's database @param db the consumer's */
async function* findPendingRows(
  source: Db,
  db: Db,
  consumer: string,
  eventType: string,
): AsyncGenerator<OutboxRow> {
  for await (const stage of listStages(source, db, consumer, eventType)) {
    const filter = { ...stage, eventType, target: { $exists: false } };
    const rows = ownCollection<OutboxRow>(source, OUTBOX).find(filter);
    for await (const page of inPages(rows, PAGE))
      yield* await keepUnfinished(db, consumer, page);
  }
}

/**
 * Filters for the rows of `source` that may be on their way, so that old rows are never read. They follow the way of an event,
 * so one that moves on during the search is found at its next stage.
 */
async function* listStages(
  source: Db,
  db: Db,
  consumer: string,
  eventType: string,
): AsyncGenerator<Filter<OutboxRow>> {
  // Not published yet.
  const { verified } = await readPosition(source);
  yield { ...NEW, arrived: { $gt: new Timestamp(verified) } };
  yield LEFT_TO_SWEEP;
  // In a queue. A receipt names the service until the relay has seen that its events have arrived.
  const receipts = ownCollection<Receipt>(source, RECEIPTS).find(
    { "expected.service": consumer },
    { projection: { expected: { $elemMatch: { service: consumer } } } },
  );
  for await (const page of inPages(receipts, PAGE))
    yield { _id: { $in: page.flatMap(({ expected }) => expected?.[0]?.eventIds ?? []) } };
  // A dead letter that an operator may still replay.
  const letters = ownCollection<DeadLetter>(db, DEAD_LETTERS).find(
    { status: { $in: ["open", "replaying"] }, consumer, eventType },
    { projection: { eventId: 1 } },
  );
  for await (const page of inPages(letters, PAGE))
    yield { _id: { $in: page.flatMap(({ eventId }) => eventId ?? []) } };
}

/** Leaves out the events that were handled, or whose dead letter was closed or compensated. */
async function keepUnfinished(
  db: Db,
  consumer: string,
  rows: OutboxRow[],
): Promise<OutboxRow[]> {
  const ids = rows.map(({ eventId }) => eventId);
  const handled = await doneOf(db, consumer, ids);
  if (handled.size === ids.length) return [];
  const closed = await ownCollection<DeadLetter>(db, DEAD_LETTERS).distinct("eventId", {
    eventId: { $in: ids },
    consumer,
    $or: [
      { status: { $in: ["discarded", "resolved"] } },
      { status: "open", compensatedAt: { $exists: true } },
    ],
  });
  return rows.filter(({ eventId }) => !handled.has(eventId) && !closed.includes(eventId));
}
