/**
 * Loaded into a measured node with `--import`, whichever commit it runs. It counts what the driver sends to MongoDB, and
 * prints the counts on a signal. MongoDB's own counters know no collections, and its profiler changes the batches.
 */
import { createRequire } from "node:module";
import { isMainThread } from "node:worker_threads";

type Command = Record<string, unknown>;
interface Connection {
  prepareCommand(database: string, command: Command, ...rest: unknown[]): unknown;
}

/** `tickets.outbox insert`. A command without a collection, like a commit, has only its name. */
function nameOf(database: string, command: Command): string {
  const [name = ""] = Object.keys(command);
  const collection = name === "getMore" ? command.collection : command[name];
  const service = database.slice(database.lastIndexOf("_") + 1);
  return typeof collection === "string" ? `${service}.${collection} ${name}` : name;
}

if (isMainThread) {
  const ofNode = createRequire(`${process.cwd()}/`);
  const prototype: Connection = ofNode("mongodb/lib/cmap/connection.js").Connection
    .prototype;
  const { prepareCommand } = prototype;
  const counts: Record<string, number> = {};
  prototype.prepareCommand = function (database, command, ...rest) {
    const name = nameOf(database, command);
    counts[name] = (counts[name] ?? 0) + 1;
    return prepareCommand.call(this, database, command, ...rest);
  };
  process.on("SIGUSR2", () => console.log(`commands ${JSON.stringify(counts)}`));
}
