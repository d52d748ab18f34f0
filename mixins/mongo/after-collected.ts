/**
 * Makes an operation with a transaction's session wait for the writes that were collected for its collection, so that it
 * sees them. This is done in the driver's collection, because programs also pass `tx.session` to it themselves.
 */
import type { Collection } from "mongodb";
import { partOf } from "../values/part-of.ts";
import { type CollectedWrites, collectedOf } from "./collected-writes.ts";

/** Position of the options in each method. */
const OPERATIONS = {
  aggregate: 1,
  bulkWrite: 1,
  countDocuments: 1,
  deleteMany: 1,
  deleteOne: 1,
  distinct: 2,
  find: 1,
  findOne: 1,
  findOneAndDelete: 1,
  findOneAndReplace: 2,
  findOneAndUpdate: 2,
  insertMany: 1,
  insertOne: 1,
  replaceOne: 2,
  updateMany: 2,
  updateOne: 2,
} as const;
/** A cursor's other ways to read use these. */
const CURSOR_READS = ["next", "tryNext", "hasNext", "toArray"] as const;

type Method = (...args: unknown[]) => unknown;

const prepared = new WeakSet<object>();

export function afterCollected<C extends Pick<Collection, "namespace">>(
  collection: C,
): C {
  if (prepared.has(collection)) return collection;
  prepared.add(collection);
  const { namespace } = collection;
  for (const [name, place] of Object.entries(OPERATIONS)) {
    const isCursor = name === "find" || name === "aggregate";
    // A pipeline can read other collections.
    const used = name === "aggregate" ? undefined : namespace;
    wrap(collection, name, (run, args) => {
      const collected = collectedOf(partOf(args[place], "session"));
      collected?.noteUse();
      if (!collected?.holdsUp(used)) return run();
      return isCursor ? waiting(run() as object, collected) : collected.send().then(run);
    });
  }
  return collection;
}

/** Only the first read waits: a loop that collects a write for each document must not send each of them. */
function waiting(cursor: object, collected: CollectedWrites): object {
  let sent: Promise<void> | undefined;
  for (const name of CURSOR_READS)
    wrap(cursor, name, (run) => {
      sent ??= collected.send();
      return sent.then(run);
    });
  return cursor;
}

function wrap(
  target: object,
  name: string,
  around: (run: () => unknown, args: unknown[]) => unknown,
): void {
  const method = Reflect.get(target, name) as Method;
  const value: Method = (...args) => around(() => method.apply(target, args), args);
  Object.defineProperty(target, name, { value, configurable: true, writable: true });
}
