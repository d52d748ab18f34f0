/**
 * `tx.lock(key)`. MongoDB repeats a transaction only if another one has written the same document since its snapshot. So
 * transactions that lock the same key write the same document, and each that commits has seen those before it.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { toKey } from "../mongo/batching/batch.ts";
import { lacking, refuseForeignCollections } from "../mongo/foreign-collections.ts";
import { type Hold, LOCKS } from "../mongo/held-locks.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Run } from "../mongo/run.ts";
import { type Doc, SessionCollection } from "../mongo/session-collection.ts";
import { isWriteConflict } from "../util/errors/failure.ts";

/** These databases have the lock collection. It is made at the first lock, so an application without locks may use its name. */
const prepared = new WeakSet<Db>();

export function lock(run: Run, db: Db, key: unknown): Promise<unknown> {
  const name = toKey(key);
  if (!name)
    return run.track(
      Promise.reject(
        new TypeError("tx.lock needs a text, a number or an ObjectId as its key."),
      ),
    );
  const hold = run.locks.hold(`"${name}" in ${db.databaseName}`);
  const turn = run.locks.takeTurn(hold.key);
  return turn
    ? run.track(turn.then(() => take(run, db, name, hold)))
    : take(run, db, name, hold);
}

function take(run: Run, db: Db, name: string, hold: Hold): Promise<unknown> {
  const { queue, session } = run.attempt;
  if (!prepared.has(db)) void run.enqueue([], () => prepare(db));
  const earlierFailure = queue.idle.then(() => queue.failure);
  // The key is hashed, because it may be long or name a person.
  const _id = createHash("sha256").update(name).digest("base64url");
  const locks = ownCollection<Doc>(db, LOCKS);
  const taking = new SessionCollection(locks, session, false, run).updateOne(
    { _id },
    { $inc: { taken: 1 }, $currentDate: { lockedAt: true } },
    { upsert: true },
  );
  // This bypasses `Operation.then`, which would record that the transaction's function awaits the lock.
  void Promise.prototype.then.call(
    taking,
    () => Object.assign(hold, { isGranted: true }),
    async (error: Error) => {
      if (isWriteConflict(error) && !(await earlierFailure))
        error.message += ` Another transaction holds the lock ${hold.key}; remedy: shorten the functions that lock it, or let them share a group.`;
    },
  );
  return taking;
}

/** The index shows that the collection is ours, without a look at its documents. */
async function prepare(db: Db): Promise<void> {
  const locks = ownCollection(db, LOCKS);
  await refuseForeignCollections(db, { [LOCKS]: lacking("lockedAt") }, async () =>
    (await locks.indexes()).some(
      ({ key, partialFilterExpression }) =>
        key.lockedAt && partialFilterExpression?.taken,
    ),
  );
  await locks.createIndex(
    { lockedAt: 1 },
    { expireAfterSeconds: 3_600, partialFilterExpression: { taken: { $exists: true } } },
  );
  prepared.add(db);
}
