/** Finds the outbox rows of one event or of one request for operators, including the rows of delayed events. */
import type { Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { InvalidInputError } from "../base/util/errors/errors.ts";
import { escapeRegExp } from "../base/util/values/escape-regexp.ts";
import { getField } from "../base/util/values/get-field.ts";
import { firstIdAt, isId, parseIdTime } from "../base/util/values/ids.ts";
import { MAX_REQUEST_EVENTS, type RequestSearch } from "./action-schemas.ts";
import { DELAYED_EVENTS, type DelayedRow } from "./delayed-events.ts";
import { readPublicationTimes } from "./receipts.ts";
import { OUTBOX, type OutboxRow } from "./row.ts";

/**
 * Without a start time, the search for a request reads only this many of the newest rows. The outbox has no index for
 * request ids, because every event would pay for it.
 */
const MAX_SEARCHED_ROWS = 100_000;
const MAX_TIME_EXPIRED = 50;

export type TracedRow = Omit<OutboxRow, "arrived"> & {
  /** The time of the publication, or null if the row still waits. */
  publishedAt: Date | null;
  /** Set while the event is delayed, and so is not in the outbox yet. */
  dueAt?: Date;
};

export interface RequestRows {
  rows: Omit<TracedRow, "body">[];
  /** The start of the searched period, or null if the search began at the oldest row. */
  from: string | null;
}

const fromDelayed = ({ row: { arrived: _, ...row }, dueAt }: DelayedRow): TracedRow => ({
  ...row,
  publishedAt: null,
  dueAt,
});

async function addPublicationTimes(db: Db, rows: OutboxRow[]): Promise<TracedRow[]> {
  const times = await readPublicationTimes(
    db,
    rows.map(({ _id }) => _id),
  );
  return rows.map(({ arrived: _, ...row }) => ({
    ...row,
    // A row that waits to be sent again is shown as unpublished, even if it was published before.
    publishedAt: row.waits ? null : (times.get(row._id) ?? null),
  }));
}

/** Returns the row with which the event is published, and the rows of its replays. */
export async function findEventRows(db: Db, eventId: string): Promise<TracedRow[]> {
  const readOutbox = (): Promise<OutboxRow[]> =>
    libraryCollection<OutboxRow>(db, OUTBOX)
      .find({ $or: [{ _id: eventId }, { eventId, target: { $exists: true } }] })
      .sort({ _id: 1 })
      .limit(100)
      .toArray();
  const rows = await readOutbox();
  if (rows.length > 0 || !isId(eventId)) return addPublicationTimes(db, rows);
  // A delayed row's id ends with the event's id, so this reads the keys of the index, and only one document.
  const delayedRow = await libraryCollection<DelayedRow>(db, DELAYED_EVENTS).findOne({
    _id: { $regex: `/${escapeRegExp(eventId)}$` },
  });
  // The outbox is read again, because the event may have become due between the two reads.
  return delayedRow
    ? [fromDelayed(delayedRow)]
    : addPublicationTimes(db, await readOutbox());
}

/**
 * Returns the oldest events that a request has caused in the given period, without their payloads. A row's id is a
 * UUIDv7, so the period is a range of ids. Events that are still delayed are returned whenever they were written.
 * @throws InvalidInputError if the period is empty, or has too many rows for the time limit of a read
 */
export async function findRequestRows(
  db: Db,
  { requestId, from, to }: RequestSearch,
  maxRows = MAX_SEARCHED_ROWS,
): Promise<RequestRows> {
  if (from && to && new Date(from) >= new Date(to))
    throw new InvalidInputError("from must be before to.");
  const outbox = libraryCollection<OutboxRow>(db, OUTBOX);
  const limit = MAX_REQUEST_EVENTS + 1;
  // The delayed events are read first, so that an event which becomes due in the meantime is not missed.
  const delayedRows = await libraryCollection<DelayedRow>(db, DELAYED_EVENTS)
    .find(
      { "row.meta.correlationId": requestId },
      { projection: { "row.body": 0 }, limit },
    )
    .toArray();
  const end = { $lt: to ? firstIdAt(new Date(to)) : "~" };
  const firstUnsearched = from
    ? null
    : await outbox.findOne(
        { _id: end },
        { projection: { _id: 1 }, sort: { _id: -1 }, skip: maxRows },
      );
  const start =
    from ?? (firstUnsearched && parseIdTime(firstUnsearched._id).toISOString());
  const rows = await outbox
    .find(
      {
        _id: { ...end, $gte: start ? firstIdAt(new Date(start)) : "" },
        "meta.correlationId": requestId,
        target: { $exists: false },
      },
      { projection: { body: 0 }, sort: { _id: 1 }, limit },
    )
    .toArray()
    .catch((error: unknown) => {
      if (getField(error, "code") !== MAX_TIME_EXPIRED) throw error;
      throw new InvalidInputError(
        "The search has taken too long. Choose a shorter period with from and to.",
      );
    });
  return {
    rows: [...delayedRows.map(fromDelayed), ...(await addPublicationTimes(db, rows))],
    from: start,
  };
}
