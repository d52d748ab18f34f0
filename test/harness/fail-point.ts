/**
 * Makes MongoDB commands fail, using its `failCommand` fail point. That fail point applies to the whole server, so
 * parallel test files use it one at a time.
 */
import type { MongoClient } from "mongodb";
import { acquireServerLock } from "./turns.ts";

export interface FailCommand {
  failCommands: readonly string[];
  /** Set either `errorCode` to fail the command, or `blockConnection` to delay it. */
  errorCode?: number;
  blockConnection?: true;
  /** How long `blockConnection` delays the command, in milliseconds. */
  blockTimeMS?: number;
  /** If set, only commands on this `database.collection` are affected. */
  namespace?: string;
  /**
   * Selects the MongoDB client whose commands are affected. A broker's client uses the broker's `nodeID` as this name.
   */
  appName: string;
}

/**
 * Selects the commands of a change stream that watches the whole server. The namespace is needed because ordinary reads
 * use the same commands.
 */
export const CHANGE_STREAM_COMMANDS = {
  failCommands: ["aggregate", "getMore"],
  namespace: "admin.$cmd.aggregate",
} as const;

/**
 * Enables the fail point while `work` runs.
 * @param mode MongoDB's fail point mode: `alwaysOn`, or the number of commands to affect
 */
export async function withFailCommand<T>(
  client: MongoClient,
  mode: "alwaysOn" | { times: number },
  data: FailCommand,
  work: () => Promise<T>,
): Promise<T> {
  const releaseLock = await acquireServerLock(client, "failCommand");
  const admin = client.db("admin");
  try {
    await admin.command({ configureFailPoint: "failCommand", mode, data });
    return await work();
  } finally {
    await admin.command({ configureFailPoint: "failCommand", mode: "off" });
    await releaseLock();
  }
}
