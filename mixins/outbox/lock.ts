/**
 * `tx.lock(key)`. MongoDB repeats a transaction only if another one has written the same document since its snapshot. So
 * transactions that lock the same key write the same document, and each that commits has seen those before it.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { toKey } from "../mongo/batch.ts";
import { lacking, refuseForeignCollections } from "../mongo/foreign-collections.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Run } from "../mongo/run.ts";
import { type Doc, SessionCollection } from "../mongo/session-collection.ts";

export const LOCKS = "backbone.locks";

/** The databases whose collection is ready. It is made at the first lock, so other programs may use its name. */
const prepared = new WeakSet<Db>();

export function lock(run: Run, db: Db, key: unknown): Promise<unknown> {
  const name = toKey(key);
  if (!name)
    return run.track(
      Promise.reject(
        new TypeError("tx.lock needs a text, a number or an ObjectId as its key."),
      ),
    );
  if (!prepared.has(db)) void run.enqueue([], () => prepare(db));
  // A key may be long, or name a person.
  const _id = createHash("sha256").update(name).digest("base64url");
  const locks = ownCollection<Doc>(db, LOCKS);
  return new SessionCollection(locks, run.attempt.session, false, run).updateOne(
    { _id },
    { $inc: { taken: 1 }, $currentDate: { lockedAt: true } },
    { upsert: true },
  );
}

async function prepare(db: Db): Promise<void> {
  await refuseForeignCollections(db, { [LOCKS]: lacking("lockedAt") }, () => false);
  await ownCollection(db, LOCKS).createIndex(
    { lockedAt: 1 },
    { expireAfterSeconds: 3_600, partialFilterExpression: { taken: { $exists: true } } },
  );
  prepared.add(db);
}
