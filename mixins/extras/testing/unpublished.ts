/**
 * Tracks the outbox rows that the relay has not published yet, for the test helper `settled`. A relay in this process
 * reports each row that it has dealt with. If no report arrives, the outbox is read, because the relay may run in
 * another process, or the row may have been deleted.
 */
import type { Backbone } from "../../backbone.ts";
import { libraryCollection } from "../../base/mongo/library-collection.ts";
import { readPublicationTimes } from "../../outbox/receipts.ts";
import { OUTBOX, type OutboxRow, STREAMED_ROWS } from "../../outbox/row.ts";

/**
 * Matches the rows that are real events. Rows with `fence` are markers that the relay writes for itself, and never
 * publishes.
 */
const EVENT_ROWS = { ...STREAMED_ROWS, fence: { $exists: false } };
/** If the relay has not reported a row after this time, the row's state is read from MongoDB. */
const RECHECK_AFTER_MS = 250;

interface PendingRow {
  eventType: string;
  /** When the row's state is next read from MongoDB, as a value of `performance.now()`. */
  recheckAt: number;
}

/**
 * The unpublished rows, by database name and row id. All brokers of the process share this map, because any of them may
 * run the relay.
 */
const pendingRowsByDatabase = new Map<string, Map<string, PendingRow>>();
const watchPromises = new WeakMap<Backbone, Promise<void>>();

const getPendingRows = (database: string): Map<string, PendingRow> =>
  pendingRowsByDatabase.getOrInsertComputed(database, () => new Map());

/**
 * Returns one sentence for each outbox that has unpublished rows. Rows that have failed, or for which no queue is
 * bound, don't count.
 */
export async function describeUnpublishedRows(
  backbones: readonly Backbone[],
): Promise<string[]> {
  await Promise.all(backbones.map(watch));
  const descriptions = await Promise.all(
    backbones.flatMap((backbone) =>
      backbone.services().map(async ({ service }) => {
        const rows = getPendingRows(backbone.database(service).databaseName);
        await removeFinishedRows(backbone, service, rows);
        const types = new Set([...rows.values()].map(({ eventType }) => eventType));
        return types.size > 0
          ? `the outbox of ${service} has not published ${[...types].join(", ")}`
          : [];
      }),
    ),
  );
  return [...new Set(descriptions.flat())];
}

function watch(backbone: Backbone): Promise<void> {
  return watchPromises.getOrInsertComputed(backbone, () =>
    startWatching(backbone).catch((error: unknown) => {
      watchPromises.delete(backbone);
      throw error;
    }),
  );
}

/**
 * Starts tracking a node's outbox rows. It also reads every outbox once, to find the rows that were written before the
 * tracking began.
 */
async function startWatching(backbone: Backbone): Promise<void> {
  backbone.activity.rows = {
    committed: (database, { _id, eventType }) =>
      getPendingRows(database).set(_id, {
        eventType,
        recheckAt: performance.now() + RECHECK_AFTER_MS,
      }),
    finished: (database, id) => getPendingRows(database).delete(id),
  };
  await Promise.all(
    backbone.services().map(async ({ service }) => {
      const db = backbone.database(service);
      const existingRows = libraryCollection<OutboxRow>(db, OUTBOX).find(EVENT_ROWS, {
        projection: { eventType: 1 },
      });
      for await (const { _id, eventType } of existingRows)
        getPendingRows(db.databaseName).set(_id, { eventType, recheckAt: 0 });
    }),
  );
}

async function removeFinishedRows(
  backbone: Backbone,
  service: string,
  rows: Map<string, PendingRow>,
): Promise<void> {
  const now = performance.now();
  const overdueRows = [...rows].filter(([, { recheckAt: readAt }]) => readAt <= now);
  if (overdueRows.length === 0) return;
  for (const [, row] of overdueRows) row.recheckAt = now + RECHECK_AFTER_MS;
  const ids = overdueRows.map(([id]) => id);
  const db = backbone.database(service);
  const [publicationTimes, storedIds] = await Promise.all([
    readPublicationTimes(db, ids),
    libraryCollection<OutboxRow>(db, OUTBOX).distinct("_id", {
      ...EVENT_ROWS,
      _id: { $in: ids },
    }),
  ]);
  const pendingIds = new Set(storedIds.filter((id) => !publicationTimes.has(id)));
  for (const id of ids) if (!pendingIds.has(id)) rows.delete(id);
}
