/** Parallel test files share one mongod, so they take turns at what is server-wide. */
import type { MongoClient } from "mongodb";
import { waitFor } from "./waits.ts";

/** A turn expires after this time, in case a test died holding it. */
const STALE_MS = 180_000;

/** Waits until nobody else uses `what`. @returns a function that ends the turn */
export async function takeTurn(
  client: MongoClient,
  what: "failCommand" | "backups",
): Promise<() => Promise<unknown>> {
  const turns = client.db("test_turns").collection<{ _id: string; at: Date }>("turns");
  const take = async (): Promise<boolean> => {
    await turns.deleteMany({ _id: what, at: { $lt: new Date(Date.now() - STALE_MS) } });
    return turns.insertOne({ _id: what, at: new Date() }).then(
      () => true,
      () => false,
    );
  };
  await waitFor(take, {
    deadlineMs: STALE_MS + 10_000,
    message: `a turn at ${what}`,
    everyMs: 100,
  });
  return () => turns.deleteOne({ _id: what });
}
