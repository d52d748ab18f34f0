/** MongoDB's `failCommand` fail point is server-wide, so parallel test files take a lock to use it. */
import type { MongoClient } from "mongodb";
import { waitFor } from "./waits.ts";

export interface FailCommand {
  failCommands: readonly string[];
  /** Set either `errorCode` to fail the command, or `blockConnection` to delay it. */
  errorCode?: number;
  blockConnection?: true;
  /** Milliseconds. */
  blockTimeMS?: number;
  /** Only commands on this `database.collection`. */
  namespace?: string;
  /** Whose commands fail: a broker's nodeID. */
  appName: string;
}

/** The lock expires after this time, in case a test died holding it. */
const STALE_MS = 60_000;

/** Enables the fail point while `work` runs. @param mode as in MongoDB: `alwaysOn`, or a number of commands */
export async function withFailCommand<T>(
  client: MongoClient,
  mode: "alwaysOn" | { times: number },
  data: FailCommand,
  work: () => Promise<T>,
): Promise<T> {
  const turns = client.db("test_turns").collection<{ _id: string; at: Date }>("turns");
  const take = async (): Promise<boolean> => {
    await turns.deleteMany({
      _id: "failCommand",
      at: { $lt: new Date(Date.now() - STALE_MS) },
    });
    return turns.insertOne({ _id: "failCommand", at: new Date() }).then(
      () => true,
      () => false,
    );
  };
  await waitFor(take, {
    deadlineMs: STALE_MS + 10_000,
    message: "a turn at failCommand",
  });
  const admin = client.db("admin");
  try {
    await admin.command({ configureFailPoint: "failCommand", mode, data });
    return await work();
  } finally {
    await admin.command({ configureFailPoint: "failCommand", mode: "off" });
    await turns.deleteOne({ _id: "failCommand" });
  }
}
