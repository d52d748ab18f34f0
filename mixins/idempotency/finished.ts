/**
 * Marks provisional answers as final. Marks wait for each other and share a transaction, because outside one each update
 * is an entry of the oplog that wakes the change stream. If a mark is lost, a repeat waits for the heartbeats and then
 * gets the same answer.
 */
import type { Db } from "mongodb";
import { withTransaction } from "../mongo/with-transaction.ts";
import { Pause } from "../util/time/pause.ts";
import { answers } from "./answer.ts";

const LINGER_MS = 100;

const waiting = new Map<Db, string[]>();
const writes = new Set<Promise<void>>();
const linger = new Pause();

export function markFinished(db: Db, id: string): void {
  const ids = waiting.get(db);
  if (ids) return void ids.push(id);
  const write = writeMarks(db, [id]).finally(() => writes.delete(write));
  writes.add(write);
}

/** Writes the marks that wait in this process. Call it before a client is closed. */
export async function flushFinished(): Promise<void> {
  linger.wake();
  await Promise.all(writes);
}

async function writeMarks(db: Db, ids: string[]): Promise<void> {
  waiting.set(db, ids);
  await linger.wait(LINGER_MS);
  waiting.delete(db);
  await withTransaction(db.client, (session) =>
    answers(db).updateMany(
      { _id: { $in: ids }, state: "running" },
      { $set: { state: "finished" } },
      { session },
    ),
  ).catch(() => {});
}
