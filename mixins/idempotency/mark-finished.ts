/**
 * Marks the stored responses of idempotent calls as final. The marks are buffered briefly and written in one
 * transaction, because each separate update would be an oplog entry that wakes the relay's change stream. A lost mark
 * does no harm: a repeated call waits 5 seconds for the first call, and then gets the same response.
 */
import type { Db } from "mongodb";
import { withTransaction } from "../base/mongo/with-transaction.ts";
import { Pause } from "../base/util/time/pause.ts";
import { responseCollection } from "./answer.ts";

const LINGER_MS = 100;

const pendingIdsByDb = new Map<Db, string[]>();
const pendingWrites = new Set<Promise<void>>();
const lingerPause = new Pause();

export function markFinished(db: Db, id: string): void {
  const ids = pendingIdsByDb.get(db);
  if (ids) return void ids.push(id);
  const write = writeMarks(db, [id]).finally(() => pendingWrites.delete(write));
  pendingWrites.add(write);
}

/** Writes all buffered "finished" marks immediately. Call it before the MongoClient is closed. */
export async function flushFinishedMarks(): Promise<void> {
  lingerPause.wake();
  await Promise.all(pendingWrites);
}

async function writeMarks(db: Db, ids: string[]): Promise<void> {
  pendingIdsByDb.set(db, ids);
  await lingerPause.wait(LINGER_MS);
  pendingIdsByDb.delete(db);
  await withTransaction(db.client, (session) =>
    responseCollection(db).updateMany(
      { _id: { $in: ids }, state: "running" },
      { $set: { state: "finished" } },
      { session },
    ),
  ).catch(() => {});
}
