/** Inserts outbox rows in a worker thread, so that inserting doesn't block the event loop of the measured relay. */
import { once } from "node:events";
import { parentPort, Worker, workerData } from "node:worker_threads";
import { MongoClient } from "mongodb";
import { createOutboxRows, type RowOptions } from "./rows.ts";

interface Task {
  insertInto: string;
  mongoUrl: string;
  count: number;
  rows: RowOptions;
}
const BATCH_SIZE = 1_000;

export interface InsertJob {
  /** Resolves when the worker has inserted all rows. */
  inserted: Promise<void>;
}

/**
 * Starts a worker thread that inserts `count` outbox rows. Resolves just before the worker's first insert, so that the
 * caller's timing doesn't include connecting to MongoDB.
 */
export async function insertRows(
  mongoUrl: string,
  database: string,
  count: number,
  rows: RowOptions = {},
): Promise<InsertJob> {
  const task: Task = { insertInto: database, mongoUrl, count, rows };
  const worker = new Worker(new URL(import.meta.url), { workerData: task });
  const inserted = new Promise<void>((resolve, reject) => {
    worker.on("error", reject);
    worker.on("exit", (code) =>
      code === 0
        ? resolve()
        : reject(new Error(`The inserting worker ended with ${code}.`)),
    );
  });
  await Promise.race([once(worker, "message"), inserted]);
  return { inserted };
}

async function insertAll({ mongoUrl, insertInto, count, rows }: Task): Promise<void> {
  const client = new MongoClient(mongoUrl, {
    writeConcern: { w: "majority", journal: true },
  });
  const outbox = client.db(insertInto).collection("outbox");
  await outbox.findOne({ _id: "connected" as never });
  parentPort?.postMessage("ready");
  for (let insertedCount = 0; insertedCount < count; insertedCount += BATCH_SIZE)
    await outbox.insertMany(
      createOutboxRows(Math.min(BATCH_SIZE, count - insertedCount), rows) as never[],
      {
        ordered: false,
      },
    );
  await client.close();
}

if ((workerData as Task | null)?.insertInto) void insertAll(workerData as Task);
