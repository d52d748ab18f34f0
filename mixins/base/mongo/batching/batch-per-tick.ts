import { setImmediate as nextTurn } from "node:timers/promises";
import type { Db } from "mongodb";

/**
 * Returns a function that batches its calls. All calls for the same database within one iteration of the event loop are
 * passed to one call of `command`, and get the same result.
 */
export function batchPerTick<I, R>(
  command: (db: Db, items: I[]) => Promise<R>,
): (db: Db, item: I) => Promise<R> {
  const batches = new WeakMap<Db, { items: I[]; result: Promise<R> }>();
  return (db, item) => {
    const pendingBatch = batches.get(db);
    if (pendingBatch) {
      pendingBatch.items.push(item);
      return pendingBatch.result;
    }
    const items = [item];
    const result = nextTurn().then(() => {
      batches.delete(db);
      return command(db, items);
    });
    batches.set(db, { items, result });
    return result;
  };
}
