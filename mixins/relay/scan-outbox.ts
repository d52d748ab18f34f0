/** Reads an outbox in order of arrival and finds the unfinished rows: they have no receipt, and no reason for lacking one. */

import { type Db, type MongoClient, Timestamp } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import { publicationTimes } from "../outbox/receipts.ts";
import { NEW, OUTBOX, type OutboxRow } from "../outbox/row.ts";
import { UnavailableError } from "../util/errors/errors.ts";
import { inPages } from "../util/time/turns.ts";
import type { Scan, Scanned, SweepPosition } from "./sweep.ts";
import { settledUpTo } from "./sweep-range.ts";

/** Holds one document, in the outbox's own database, so that a backup contains both. */
const POSITIONS = "outbox_places";
const ID = "sweep";
const PAGE = 1_000;

interface PositionDoc {
  _id: string;
  verified?: Timestamp;
  read?: Timestamp;
}

type Id = Pick<OutboxRow, "_id" | "arrived">;

/** Rows written after the scan get a later time than this, even on a shard that lags: the router's next command updates it. */
export async function clusterTime(client: MongoClient): Promise<bigint> {
  const { operationTime } = await client.db("admin").command({ ping: 1 });
  // A member that is starting answers pings before it has a time.
  if (!operationTime) throw new UnavailableError("MongoDB is still starting.");
  return (operationTime as Timestamp).toBigInt();
}

export async function readPosition(db: Db): Promise<SweepPosition> {
  const position = await ownCollection<PositionDoc>(db, POSITIONS).findOne({ _id: ID });
  return {
    verified: position?.verified?.toBigInt() ?? 0n,
    read: position?.read?.toBigInt() ?? 0n,
  };
}

/** Errors are ignored: the position only saves reading, and a database that refuses writes must not end the others' sweep. */
export async function savePosition(
  db: Db,
  position: Partial<SweepPosition>,
): Promise<void> {
  const times = Object.fromEntries(
    Object.entries(position).map(([name, time]) => [name, new Timestamp(time)]),
  );
  await ownCollection<PositionDoc>(db, POSITIONS)
    .updateOne({ _id: ID }, { $set: times }, { upsert: true })
    .catch(() => {});
}

export async function scanOutbox(
  db: Db,
  { after, until, limit }: Scan,
): Promise<Scanned> {
  const arrived = {
    $gt: new Timestamp(after),
    ...(until !== undefined && { $lte: new Timestamp(until) }),
  };
  const rows = ownCollection<OutboxRow>(db, OUTBOX)
    .find<Id>({ arrived }, { projection: { arrived: 1 }, batchSize: PAGE })
    .sort({ arrived: 1 });
  const ids: string[] = [];
  let upTo = after;
  for await (const page of inPages(rows, PAGE)) {
    const open = await findUnfinished(db, page);
    if (ids.length === 0)
      upTo = settledUpTo(
        upTo,
        page.map(({ _id: id, arrived }) => ({
          arrived: arrived.toBigInt(),
          isFinished: !open.has(id),
        })),
      );
    ids.push(...open);
    if (ids.length >= limit) break;
  }
  return { ids, upTo };
}

/** @returns the ids of the unfinished rows, in the order of the page */
async function findUnfinished(db: Db, page: readonly Id[]): Promise<ReadonlySet<string>> {
  const published = await publicationTimes(
    db,
    page.map(({ _id }) => _id),
  );
  const rest = page.flatMap(({ _id }) => (published.has(_id) ? [] : _id));
  if (rest.length === 0) return new Set();
  const isNew = { _id: { $in: rest }, ...NEW };
  const open = new Set(await ownCollection<OutboxRow>(db, OUTBOX).distinct("_id", isNew));
  return new Set(rest.filter((id) => open.has(id)));
}
