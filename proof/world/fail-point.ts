/** MongoDB's `failCommand` fail point is server-wide, so parallel test files take turns at it. */
import type { MongoClient } from "mongodb";
import { takeTurn } from "./turns.ts";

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

/** The commands of a change stream over the whole server. Without the namespace, ordinary reads would fail too. */
export const CHANGE_STREAM = {
  failCommands: ["aggregate", "getMore"],
  namespace: "admin.$cmd.aggregate",
} as const;

/** Enables the fail point while `work` runs. @param mode as in MongoDB: `alwaysOn`, or a number of commands */
export async function withFailCommand<T>(
  client: MongoClient,
  mode: "alwaysOn" | { times: number },
  data: FailCommand,
  work: () => Promise<T>,
): Promise<T> {
  const endTurn = await takeTurn(client, "failCommand");
  const admin = client.db("admin");
  try {
    await admin.command({ configureFailPoint: "failCommand", mode, data });
    return await work();
  } finally {
    await admin.command({ configureFailPoint: "failCommand", mode: "off" });
    await endTurn();
  }
}
