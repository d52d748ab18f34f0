/** A lock for features that affect the whole MongoDB server, which parallel test files share. */
import type { MongoClient } from "mongodb";
import { waitFor } from "./waits.ts";

/** A lock expires after this time, in case a test has died while holding it. */
const LOCK_EXPIRY_MS = 180_000;

/**
 * Waits until no other test holds the named lock, and acquires it.
 * @returns a function that releases the lock
 */
export async function acquireServerLock(
  client: MongoClient,
  lockName: "failCommand" | "backups",
): Promise<() => Promise<unknown>> {
  const locks = client.db("test_turns").collection<{ _id: string; at: Date }>("turns");
  const tryAcquire = async (): Promise<boolean> => {
    await locks.deleteMany({
      _id: lockName,
      at: { $lt: new Date(Date.now() - LOCK_EXPIRY_MS) },
    });
    return locks.insertOne({ _id: lockName, at: new Date() }).then(
      () => true,
      () => false,
    );
  };
  await waitFor(tryAcquire, {
    deadlineMs: LOCK_EXPIRY_MS + 10_000,
    message: `a turn at ${lockName}`,
    everyMs: 100,
  });
  return () => locks.deleteOne({ _id: lockName });
}
