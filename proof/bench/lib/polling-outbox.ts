/** This peer is the usual polling outbox: it reads a batch at intervals, publishes it and marks its rows. */
import type { Db } from "mongodb";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import type { RawPublisher } from "./raw-publish.ts";
import { foreignMessage } from "./rows.ts";

const BATCH = 500;

/** The poller marks published rows, and finds the others by an index. */
type MarkedRow = OutboxRow & { sentAt?: Date | null };

export interface PollingOutbox {
  published: () => number;
  stop: () => Promise<void>;
}

/** Polls again at once after a full batch, and otherwise waits. `exchange` overrides the row's exchange. */
export function pollOutbox(
  db: Db,
  publisher: RawPublisher,
  { intervalMs, exchange }: { intervalMs: number; exchange?: string },
): PollingOutbox {
  const outbox = db.collection<MarkedRow>("outbox");
  let running = true;
  let published = 0;
  let wake = (): void => {};
  const round = async (): Promise<boolean> => {
    const rows = await outbox
      .find({ sentAt: null })
      .sort({ _id: 1 })
      .limit(BATCH)
      .toArray();
    if (rows.length === 0) return false;
    for (const row of rows)
      await publisher.publish({ ...foreignMessage(row), ...(exchange && { exchange }) });
    await publisher.drained();
    await outbox.updateMany(
      { _id: { $in: rows.map(({ _id }) => _id) } },
      { $set: { sentAt: new Date() } },
    );
    published += rows.length;
    return rows.length === BATCH;
  };
  const loop = (async () => {
    await outbox.createIndex({ sentAt: 1 });
    while (running) {
      if (await round()) continue;
      await new Promise<void>((resolve) => {
        wake = resolve;
        setTimeout(resolve, intervalMs);
      });
    }
  })();
  const stop = async (): Promise<void> => {
    running = false;
    wake();
    await loop;
  };
  return { published: () => published, stop };
}
