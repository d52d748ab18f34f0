/** Reads what the checker compares: outbox rows, inboxes, effects, dead letters, queues and jobs of a world. */
import type { Db, Document } from "mongodb";
import type { Contract } from "#shared/contract";
import { unpublished } from "../../world/outbox.ts";
import {
  type ConsumerFacts,
  type EffectFacts,
  type LetterFacts,
  type RowFacts,
  rowsFor,
} from "./checker.ts";
import { effectsOf } from "./effects.ts";

export type DatabaseOf = (service: string) => Db;

/** The relay's fence rows are not events. */
const EVENTS = { fence: { $ne: true } };

export async function countRows(
  database: DatabaseOf,
  contracts: readonly Contract[],
): Promise<number> {
  const counts = await Promise.all(
    contracts.map(({ service }) =>
      database(service).collection("outbox").countDocuments(EVENTS),
    ),
  );
  return counts.reduce((sum, count) => sum + count, 0);
}

/** Reads all outbox rows, including replays. */
export async function readRows(
  database: DatabaseOf,
  contracts: readonly Contract[],
): Promise<RowFacts[]> {
  const all = await Promise.all(
    contracts.map(async ({ service }) => {
      const db = database(service);
      const rows = await db.collection("outbox").find(EVENTS).toArray();
      const waiting = new Set(await unpublished(db));
      return rows.map((row) => rowFacts(row, service, !waiting.has(String(row._id))));
    }),
  );
  return all.flat();
}

function rowFacts(row: Document, owner: string, published: boolean): RowFacts {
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
    n: numberIn(payload),
    buildingId: typeof payload.buildingId === "string" ? payload.buildingId : null,
  };
}

/** A probe's `n`, or the number in a ticket's title. */
function numberIn({ n, title }: Record<string, unknown>): number | null {
  if (typeof n === "number") return n;
  const [, number] = /#(\d+)$/.exec(String(title)) ?? [];
  return number === undefined ? null : Number(number);
}

export async function readConsumer(
  database: DatabaseOf,
  { service: name, consumes: patterns }: Contract,
  rows: readonly RowFacts[],
): Promise<ConsumerFacts> {
  const db = database(name);
  const own = { consumer: name };
  const [inbox, letters, audit, attempts] = await Promise.all(
    ["inbox", "dead_letters", "dead_letter_audit", "attempts"].map((collection) =>
      db
        .collection(collection)
        .find(own, { projection: { body: 0 } })
        .toArray(),
    ),
  );
  const { effects, leaves } = await effectsOf(name, db, rows);
  const changes = (audit ?? []).filter(({ step }) => step !== "dropped");
  const audited = Map.groupBy(changes, ({ deadLetterId }) => deadLetterId as string);
  return {
    name,
    patterns,
    inbox: (inbox ?? []).map(({ _id, eventId, result }) => ({
      key: String(_id),
      eventId,
      handled: result === "handled",
    })),
    effects: effects as EffectFacts[],
    leaves,
    letters: (letters ?? []).map((letter) =>
      letterFacts(letter, audited.get(String(letter._id))?.length ?? 0),
    ),
    attempts: (attempts ?? []).flatMap(episodesOf),
  };
}

const letterFacts = (letter: Document, auditEntries: number): LetterFacts => ({
  id: String(letter._id),
  eventId: letter.eventId,
  replayedAs: letter.replayedAs,
  status: letter.status,
  code: letter.code,
  attempts: letter.attempts,
  version: letter.version,
  buildingId: letter.buildingId,
  auditEntries,
});

const episodesOf = ({ eventId, failures }: Document) =>
  [...Map.groupBy(failures as { episode: number }[], ({ episode }) => episode)].map(
    ([episode, made]) => ({
      eventId: eventId as string,
      episode,
      count: made.length,
    }),
  );

/** Counts the rows destined for a consumer that are in neither its inbox nor its dead letters yet. */
export const openFor = (consumer: ConsumerFacts, rows: readonly RowFacts[]): number => {
  const ended = new Set([
    ...consumer.inbox.map(({ eventId }) => eventId),
    ...consumer.letters.flatMap(({ eventId, replayedAs }) => [eventId, ...replayedAs]),
  ]);
  return rowsFor(consumer, rows).filter(({ eventId }) => !ended.has(eventId)).length;
};

export const areConsumed = (
  rows: readonly RowFacts[],
  consumers: readonly ConsumerFacts[],
): boolean => consumers.every((consumer) => openFor(consumer, rows) === 0);
