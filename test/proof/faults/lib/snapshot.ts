/**
 * Reads the data that the checker compares from the services' databases: outbox rows, inboxes, effects and dead
 * letters.
 */
import type { Db, Document } from "mongodb";
import { listUnpublishedIds } from "#harness/outbox";
import type { Contract } from "#shared/contract";
import {
  type ConsumerFacts,
  type DeadLetterFacts,
  type EffectFacts,
  type RowFacts,
  selectConsumerRows,
} from "./checker.ts";
import { readEffects } from "./effects.ts";

export type GetDatabase = (service: string) => Db;

/**
 * Matches the outbox rows that are events. It excludes the marker rows (`fence`) that the relay inserts for its own
 * use.
 */
const EVENT_ROW_FILTER = { fence: { $ne: true } };

export async function countRows(
  database: GetDatabase,
  contracts: readonly Contract[],
): Promise<number> {
  const counts = await Promise.all(
    contracts.map(({ service }) =>
      database(service).collection("outbox").countDocuments(EVENT_ROW_FILTER),
    ),
  );
  return counts.reduce((sum, count) => sum + count, 0);
}

/** Reads the outbox rows of all services, including the rows that replay a dead letter. */
export async function readRows(
  database: GetDatabase,
  contracts: readonly Contract[],
): Promise<RowFacts[]> {
  const rowsByService = await Promise.all(
    contracts.map(async ({ service }) => {
      const db = database(service);
      const rows = await db.collection("outbox").find(EVENT_ROW_FILTER).toArray();
      const unpublishedIds = new Set(await listUnpublishedIds(db));
      return rows.map((row) =>
        toRowFacts(row, service, !unpublishedIds.has(String(row._id))),
      );
    }),
  );
  return rowsByService.flat();
}

function toRowFacts(row: Document, owner: string, published: boolean): RowFacts {
  const payload = (JSON.parse(row.body) as { payload: Record<string, unknown> }).payload;
  return {
    id: row._id,
    eventId: row.eventId,
    eventType: row.eventType,
    owner,
    published: published && !row.failed,
    unroutable: row.unroutable !== undefined,
    failed: row.failed !== undefined,
    target: row.target?.queue ?? null,
    aggregateId: row.meta?.aggregateId ?? null,
    causationId: row.meta?.causationId ?? null,
    n: parseSequenceNumber(payload),
    buildingId: typeof payload.buildingId === "string" ? payload.buildingId : null,
  };
}

/**
 * Returns the test's sequence number from an event's payload. It is the field `n`, or the end of a ticket's title such
 * as "Leaking tap #7".
 */
function parseSequenceNumber({ n, title }: Record<string, unknown>): number | null {
  if (typeof n === "number") return n;
  const [, number] = /#(\d+)$/.exec(String(title)) ?? [];
  return number === undefined ? null : Number(number);
}

export async function readConsumer(
  database: GetDatabase,
  { service: name, consumes: patterns }: Contract,
  rows: readonly RowFacts[],
): Promise<ConsumerFacts> {
  const db = database(name);
  const filter = { consumer: name };
  const [inbox, deadLetters, audit, attempts] = await Promise.all(
    ["inbox", "dead_letters", "dead_letter_audit", "attempts"].map((collection) =>
      db
        .collection(collection)
        .find(filter, { projection: { body: 0 } })
        .toArray(),
    ),
  );
  const { effects, hasEffect } = await readEffects(name, db, rows);
  const changes = (audit ?? []).filter(({ step }) => step !== "dropped");
  const auditByDeadLetter = Map.groupBy(
    changes,
    ({ deadLetterId }) => deadLetterId as string,
  );
  return {
    name,
    patterns,
    inbox: (inbox ?? []).map(({ _id, eventId, result }) => ({
      key: String(_id),
      eventId,
      handled: result === "handled",
    })),
    effects: effects as EffectFacts[],
    hasEffect,
    deadLetters: (deadLetters ?? []).map((deadLetter) =>
      toDeadLetterFacts(
        deadLetter,
        auditByDeadLetter.get(String(deadLetter._id))?.length ?? 0,
      ),
    ),
    attempts: (attempts ?? []).flatMap(countAttemptsPerCycle),
  };
}

const toDeadLetterFacts = (
  deadLetter: Document,
  auditEntries: number,
): DeadLetterFacts => ({
  id: String(deadLetter._id),
  eventId: deadLetter.eventId,
  replayedAs: deadLetter.replayedAs,
  status: deadLetter.status,
  code: deadLetter.code,
  attempts: deadLetter.attempts,
  version: deadLetter.version,
  buildingId: deadLetter.buildingId,
  auditEntries,
});

const countAttemptsPerCycle = ({ eventId, failures }: Document) =>
  [...Map.groupBy(failures as { episode: number }[], ({ episode }) => episode)].map(
    ([episode, cycleFailures]) => ({
      eventId: eventId as string,
      episode,
      count: cycleFailures.length,
    }),
  );

/** Counts the outbox rows that a consumer must receive, but that are not yet in its inbox or among its dead letters. */
export const countUnconsumed = (
  consumer: ConsumerFacts,
  rows: readonly RowFacts[],
): number => {
  const consumedIds = new Set([
    ...consumer.inbox.map(({ eventId }) => eventId),
    ...consumer.deadLetters.flatMap(({ eventId, replayedAs }) => [
      eventId,
      ...replayedAs,
    ]),
  ]);
  return selectConsumerRows(consumer, rows).filter(
    ({ eventId }) => !consumedIds.has(eventId),
  ).length;
};

export const areConsumed = (
  rows: readonly RowFacts[],
  consumers: readonly ConsumerFacts[],
): boolean => consumers.every((consumer) => countUnconsumed(consumer, rows) === 0);
