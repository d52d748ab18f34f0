// Helper functions for the example shops that are written without the library.
import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";

const POLL_MS = 10;
const MAX_ROWS_PER_POLL = 500;
const MAX_BATCH_SIZE = 64;

/**
 * Polls the outbox and publishes its rows. Published rows are deleted, which is cheaper than marking them and needs no
 * index.
 * @returns a function that stops the polling
 */
export function startPollingRelay(outbox, channel, publish) {
  let isRunning = true;
  const polling = (async () => {
    while (isRunning) {
      const rows = await outbox.find().limit(MAX_ROWS_PER_POLL).toArray();
      if (rows.length > 0) {
        rows.forEach(publish);
        await channel.waitForConfirms();
        await outbox.deleteMany({ _id: { $in: rows.map(({ _id }) => _id) } });
      }
      if (rows.length < MAX_ROWS_PER_POLL) await delay(POLL_MS);
    }
  })();
  return () => {
    isRunning = false;
    return polling;
  };
}

/**
 * Returns a function that queues an item. The queued items are passed to `work` in batches of up to 64, and at most
 * `concurrency` batches run at a time.
 */
export function createBatcher(work, concurrency = 1) {
  const backlog = [];
  let running = 0;
  async function drain() {
    running++;
    await nextTurn();
    while (backlog.length > 0) await work(backlog.splice(0, MAX_BATCH_SIZE));
    running--;
  }
  return (item) => {
    backlog.push(item);
    if (running < concurrency) void drain();
  };
}
