/**
 * The outbox rows that the relay has yet to publish. A relay in this process reports each of them; for one in another
 * process, and for rows that were deleted, the outbox is read.
 */
import type { Backbone } from "../backbone.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { publicationTimes } from "../outbox/receipts.ts";
import { NEW, OUTBOX, type OutboxRow } from "../outbox/row.ts";

/** The relay never publishes its own barrier rows. */
const EVENTS = { ...NEW, fence: { $exists: false } };
/** How long a row waits for the relay's report before its outbox is read, in milliseconds. */
const PATIENCE_MS = 250;

interface Open {
  eventType: string;
  /** Monotonic milliseconds. */
  readAt: number;
}

/** By the name of the database, then by id. All brokers of the process share it, because any of them may be the relay. */
const outboxes = new Map<string, Map<string, Open>>();
const watched = new WeakMap<Backbone, Promise<void>>();

function rowsOf(database: string): Map<string, Open> {
  const rows = outboxes.get(database) ?? new Map<string, Open>();
  outboxes.set(database, rows);
  return rows;
}

/** One sentence for each outbox with such rows. Rows that have failed or found no queue do not count. */
export async function unpublished(backbones: readonly Backbone[]): Promise<string[]> {
  await Promise.all(backbones.map(watch));
  const found = await Promise.all(
    backbones.flatMap((backbone) =>
      backbone.services().map(async ({ service }) => {
        const rows = rowsOf(backbone.database(service).databaseName);
        await forgetDone(backbone, service, rows);
        const types = new Set([...rows.values()].map(({ eventType }) => eventType));
        return types.size > 0
          ? `the outbox of ${service} has not published ${[...types].join(", ")}`
          : [];
      }),
    ),
  );
  return [...new Set(found.flat())];
}

function watch(backbone: Backbone): Promise<void> {
  const watching =
    watched.get(backbone) ??
    beginToWatch(backbone).catch((error: unknown) => {
      watched.delete(backbone);
      throw error;
    });
  watched.set(backbone, watching);
  return watching;
}

/** Reads every outbox once, for rows that were written before anybody listened. */
async function beginToWatch(backbone: Backbone): Promise<void> {
  backbone.activity.rows = {
    committed: (database, { _id, eventType }) =>
      rowsOf(database).set(_id, { eventType, readAt: performance.now() + PATIENCE_MS }),
    finished: (database, id) => rowsOf(database).delete(id),
  };
  await Promise.all(
    backbone.services().map(async ({ service }) => {
      const db = backbone.database(service);
      const earlier = ownCollection<OutboxRow>(db, OUTBOX).find(EVENTS, {
        projection: { eventType: 1 },
      });
      for await (const { _id, eventType } of earlier)
        rowsOf(db.databaseName).set(_id, { eventType, readAt: 0 });
    }),
  );
}

async function forgetDone(
  backbone: Backbone,
  service: string,
  rows: Map<string, Open>,
): Promise<void> {
  const now = performance.now();
  const overdue = [...rows].filter(([, { readAt }]) => readAt <= now);
  if (overdue.length === 0) return;
  for (const [, row] of overdue) row.readAt = now + PATIENCE_MS;
  const ids = overdue.map(([id]) => id);
  const db = backbone.database(service);
  const [published, stored] = await Promise.all([
    publicationTimes(db, ids),
    ownCollection<OutboxRow>(db, OUTBOX).distinct("_id", {
      ...EVENTS,
      _id: { $in: ids },
    }),
  ]);
  const waiting = new Set(stored.filter((id) => !published.has(id)));
  for (const id of ids) if (!waiting.has(id)) rows.delete(id);
}
