/**
 * Converts the outbox rows of the releases that marked a published row with `publishedAt`, and stored no insert time
 * (`arrived`). A published row gets a receipt instead, and expires with it.
 */
import { type Collection, type Db, type Filter, Timestamp } from "mongodb";
import { dropIndexes } from "../base/mongo/drop-indexes.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { inPages } from "../base/util/time/chunks.ts";
import { RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import { OUTBOX, type OutboxRow } from "../outbox/row.ts";
import { readClusterTime } from "../relay/scan-outbox.ts";

type OldRow = OutboxRow & { publishedAt?: Date | null };

const OLD_INDEX = "publishedAt_1";
const PAGE_SIZE = 1_000;
/** The application may have its own documents in a collection of that name. */
const LIBRARY_ROWS: Filter<OldRow> = {
  eventId: { $exists: true },
  body: { $exists: true },
  timestamp: { $type: "date" },
};

export async function convertOutboxRows(db: Db): Promise<void> {
  const outbox = libraryCollection<OldRow>(db, OUTBOX);
  if (await outbox.indexExists(OLD_INDEX)) {
    await convert(outbox, { ...LIBRARY_ROWS, publishedAt: { $type: "date" } });
    await dropIndexes(outbox, [OLD_INDEX]);
  }
  await convert(outbox, { ...LIBRARY_ROWS, arrived: { $exists: false } });
}

async function convert(
  outbox: Collection<OldRow>,
  filter: Filter<OldRow>,
): Promise<void> {
  const cursor = outbox.find(filter, { projection: { body: 0 } });
  for await (const page of inPages(cursor, PAGE_SIZE)) {
    // An event's timestamp comes from its node's clock. An insert time in MongoDB's future would hide newer rows.
    const { t: latest } = new Timestamp(await readClusterTime(outbox.db.client));
    const rows = page.map((row) => {
      const t = Math.min(latest, Math.floor(row.timestamp.getTime() / 1_000));
      return { ...row, arrived: new Timestamp({ t, i: 0 }) };
    });
    // The receipts come first, because a row without its mark and without a receipt would be sent again.
    await writeReceipts(outbox.db, rows);
    await outbox.bulkWrite(
      rows.map((row) => ({
        updateOne: {
          filter: { ...filter, _id: row._id },
          update: { ...setInsertTime(row), $unset: { publishedAt: "" } },
        },
      })),
    );
  }
}

async function writeReceipts(db: Db, rows: readonly OldRow[]): Promise<void> {
  const upserts = rows.flatMap(({ _id, publishedAt: at, arrived: upTo }) => {
    if (!at) return [];
    const update = { $setOnInsert: { at, epoch: 0, rows: [_id], upTo } };
    return { updateOne: { filter: { _id }, update, upsert: true } };
  });
  if (upserts.length > 0)
    await libraryCollection<Receipt>(db, RECEIPTS).bulkWrite(upserts);
}

/** A row that was never tried arrives now, because the relay's sweep may have passed its real time. */
const setInsertTime = ({ publishedAt, waits, failed, arrived }: OldRow): object =>
  publishedAt || waits || failed
    ? { $set: { arrived } }
    : { $currentDate: { arrived: { $type: "timestamp" } } };
