/**
 * Implements `tx.lock(key)`. MongoDB reports a conflict only if two transactions write the same document. So all
 * transactions that lock a key write to one lock document. Each transaction that commits has then seen the changes of
 * all earlier ones.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { toIdKey } from "../base/mongo/batching/batch.ts";
import { LOCKS, type LockCall } from "../base/mongo/held-locks.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { rejectNameCollisions, withoutField } from "../base/mongo/name-collisions.ts";
import type { CallbackRun } from "../base/mongo/run.ts";
import { type Doc, SessionCollection } from "../base/mongo/session-collection.ts";
import { isWriteConflict } from "../base/util/errors/failure.ts";

/** The databases whose lock collection has been set up. */
const preparedDatabases = new WeakSet<Db>();

export function lock(run: CallbackRun, db: Db, key: unknown): Promise<unknown> {
  const name = toIdKey(key);
  if (!name || Number.isNaN(key))
    return run.track(
      Promise.reject(
        new TypeError("tx.lock needs a text, a number or an ObjectId as its key."),
      ),
    );
  const lockCall = run.locks.hold(`"${name}" in ${db.databaseName}`);
  const keyWait = run.locks.takeTurn(lockCall.key);
  return keyWait
    ? run.track(keyWait.then(() => writeLockDocument(run, db, name, lockCall)))
    : writeLockDocument(run, db, name, lockCall);
}

function writeLockDocument(
  run: CallbackRun,
  db: Db,
  name: string,
  lockCall: LockCall,
): Promise<unknown> {
  const { queue, session } = run.attempt;
  if (!preparedDatabases.has(db)) void run.enqueue([], () => prepareLockCollection(db));
  const earlierFailure = queue.idle.then(() => queue.failure);
  // The key is hashed, because it may be long or name a person.
  const _id = createHash("sha256").update(name).digest("base64url");
  const locks = libraryCollection<Doc>(db, LOCKS);
  const lockWrite = new SessionCollection(locks, session, false, run).updateOne(
    { _id },
    { $inc: { taken: 1 }, $currentDate: { lockedAt: true } },
    { upsert: true },
  );
  // The native `then` is called, because the promise's own `then` would record that the transaction's callback has
  // awaited the lock.
  void Promise.prototype.then.call(
    lockWrite,
    () => Object.assign(lockCall, { isGranted: true }),
    async (error: Error) => {
      if (isWriteConflict(error) && !(await earlierFailure))
        error.message += ` Another transaction holds the lock ${lockCall.key}; remedy: shorten the functions that lock it, or let them share a group.`;
    },
  );
  return lockWrite;
}

/**
 * Checks that the lock collection does not belong to the application, and creates its TTL index. If that index exists,
 * the collection is known to be the library's, and its documents are not read.
 */
export async function prepareLockCollection(db: Db): Promise<void> {
  const locks = libraryCollection(db, LOCKS);
  await rejectNameCollisions(db, { [LOCKS]: withoutField("lockedAt") }, async () =>
    (await locks.indexes()).some(
      ({ key, partialFilterExpression }) =>
        key.lockedAt && partialFilterExpression?.taken,
    ),
  );
  await locks.createIndex(
    { lockedAt: 1 },
    { expireAfterSeconds: 3_600, partialFilterExpression: { taken: { $exists: true } } },
  );
  preparedDatabases.add(db);
}
