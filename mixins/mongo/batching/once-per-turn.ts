import { setImmediate as nextTurn } from "node:timers/promises";
import type { Db } from "mongodb";

/** Makes the calls for a database within one turn of the event loop share one command, and its result. */
export function oncePerTurn<I, R>(
  command: (db: Db, items: I[]) => Promise<R>,
): (db: Db, item: I) => Promise<R> {
  const batches = new WeakMap<Db, { items: I[]; result: Promise<R> }>();
  return (db, item) => {
    const open = batches.get(db);
    if (open) {
      open.items.push(item);
      return open.result;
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
