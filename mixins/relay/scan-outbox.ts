/**
 * Reads an outbox in the order of insertion, and finds the unfinished rows. A row is unfinished if it is neither
 * recorded as published, nor marked as failed or as waiting for a retry.
 */

import { type Db, type MongoClient, Timestamp } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { UnavailableError } from "../base/util/errors/errors.ts";
import { inPages } from "../base/util/time/chunks.ts";
import { readPublicationTimes } from "../outbox/receipts.ts";
import { OUTBOX, type OutboxRow, STREAMED_ROWS } from "../outbox/row.ts";
import type { ScanRange, ScanResult, SweepPosition } from "./sweep.ts";
import { computeFinishedUpTo } from "./sweep-range.ts";

/**
 * The collection whose single document says how far the outbox has been scanned. It is in the outbox's database, so
 * that a backup contains both.
 */
const POSITIONS_COLLECTION = "outbox_places";
const POSITION_ID = "sweep";
const PAGE_SIZE = 1_000;

interface PositionDoc {
  _id: string;
  verified?: Timestamp;
  read?: Timestamp;
}

type RowKey = Pick<OutboxRow, "_id" | "arrived">;

/**
 * Returns MongoDB's current cluster time. Call it before scanning an outbox by insert time. In a sharded cluster,
 * mongos passes this time to the shard with its next command, which advances the shard's clock. So rows that are
 * written after the scan get a later time, even if that clock was behind.
 */
export async function readClusterTime(client: MongoClient): Promise<bigint> {
  const { operationTime } = await client.db("admin").command({ ping: 1 });
  // A MongoDB server that is still starting answers pings, but does not report a cluster time yet.
  if (!operationTime) throw new UnavailableError("MongoDB is still starting.");
  return (operationTime as Timestamp).toBigInt();
}

export async function readPosition(db: Db): Promise<SweepPosition> {
  const position = await libraryCollection<PositionDoc>(db, POSITIONS_COLLECTION).findOne(
    {
      _id: POSITION_ID,
    },
  );
  return {
    verified: position?.verified?.toBigInt() ?? 0n,
    read: position?.read?.toBigInt() ?? 0n,
  };
}

/**
 * Saves how far the outbox has been scanned. Errors are ignored, because a lost position only causes extra reading, and
 * a failing database must not stop the scan of the other databases.
 */
export async function savePosition(
  db: Db,
  position: Partial<SweepPosition>,
): Promise<void> {
  const times = Object.fromEntries(
    Object.entries(position).map(([name, time]) => [name, new Timestamp(time)]),
  );
  await libraryCollection<PositionDoc>(db, POSITIONS_COLLECTION)
    .updateOne({ _id: POSITION_ID }, { $set: times }, { upsert: true })
    .catch(() => {});
}

export async function scanOutbox(
  db: Db,
  { after, until, limit }: ScanRange,
): Promise<ScanResult> {
  const arrivalRange = {
    $gt: new Timestamp(after),
    ...(until !== undefined && { $lte: new Timestamp(until) }),
  };
  const rows = libraryCollection<OutboxRow>(db, OUTBOX)
    .find<RowKey>(
      { arrived: arrivalRange },
      { projection: { arrived: 1 }, batchSize: PAGE_SIZE },
    )
    .sort({ arrived: 1 });
  const ids: string[] = [];
  let upTo = after;
  for await (const page of inPages(rows, PAGE_SIZE)) {
    const unfinishedIds = await findUnfinishedIds(db, page);
    if (ids.length === 0)
      upTo = computeFinishedUpTo(
        upTo,
        page.map(({ _id: id, arrived }) => ({
          arrived: arrived.toBigInt(),
          isFinished: !unfinishedIds.has(id),
        })),
      );
    ids.push(...unfinishedIds);
    if (ids.length >= limit) break;
  }
  return { ids, upTo };
}

/**
 * Returns the ids of the rows that are not published, not failed and not waiting for a retry, in the order of the page.
 */
async function findUnfinishedIds(
  db: Db,
  page: readonly RowKey[],
): Promise<ReadonlySet<string>> {
  const publishedAt = await readPublicationTimes(
    db,
    page.map(({ _id }) => _id),
  );
  const idsWithoutReceipt = page.flatMap(({ _id }) => (publishedAt.has(_id) ? [] : _id));
  if (idsWithoutReceipt.length === 0) return new Set();
  const filter = { _id: { $in: idsWithoutReceipt }, ...STREAMED_ROWS };
  const unfinishedIds = new Set(
    await libraryCollection<OutboxRow>(db, OUTBOX).distinct("_id", filter),
  );
  return new Set(idsWithoutReceipt.filter((id) => unfinishedIds.has(id)));
}
