// What the hand-written shops share.
import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";

const POLL_MS = 10;
const POLL_BATCH = 500;
const BATCH = 64;

/** A relay. Deleting published rows is cheaper than marking them, and needs no index. @returns how to end it */
export function poll(outbox, channel, publish) {
  let isRunning = true;
  const polling = (async () => {
    while (isRunning) {
      const rows = await outbox.find().limit(POLL_BATCH).toArray();
      if (rows.length > 0) {
        rows.forEach(publish);
        await channel.waitForConfirms();
        await outbox.deleteMany({ _id: { $in: rows.map(({ _id }) => _id) } });
      }
      if (rows.length < POLL_BATCH) await delay(POLL_MS);
    }
  })();
  return () => {
    isRunning = false;
    return polling;
  };
}

/** @returns a function that collects items. `work` gets what has arrived, up to 64 at a time */
export function inBatches(work) {
  const backlog = [];
  let _draining;
  async function drain() {
    await nextTurn();
    while (backlog.length > 0) await work(backlog.splice(0, BATCH));
    _draining = undefined;
  }
  return (item) => {
    backlog.push(item);
    _draining ??= drain();
  };
}
