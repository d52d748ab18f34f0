/**
 * Counts the commands that the driver sends to MongoDB, and prints the counts on SIGUSR2. It is loaded into a measured
 * node with `--import`, so it works for any commit. MongoDB's own counters can't be used because they don't count by
 * collection, and its profiler would change how the work is batched.
 */
import { createRequire } from "node:module";
import { isMainThread } from "node:worker_threads";

type Command = Record<string, unknown>;
interface Connection {
  prepareCommand(database: string, command: Command, ...rest: unknown[]): unknown;
}

/**
 * Returns the name under which a command is counted, such as `tickets.outbox insert`. For a command without a
 * collection, such as `commitTransaction`, it is only the command's name.
 */
function formatCommandName(database: string, command: Command): string {
  const [name = ""] = Object.keys(command);
  const collection = name === "getMore" ? command.collection : command[name];
  const service = database.slice(database.lastIndexOf("_") + 1);
  return typeof collection === "string" ? `${service}.${collection} ${name}` : name;
}

if (isMainThread) {
  const requireFromNode = createRequire(`${process.cwd()}/`);
  const prototype: Connection = requireFromNode("mongodb/lib/cmap/connection.js")
    .Connection.prototype;
  const { prepareCommand } = prototype;
  const counts: Record<string, number> = {};
  prototype.prepareCommand = function (database, command, ...rest) {
    const name = formatCommandName(database, command);
    counts[name] = (counts[name] ?? 0) + 1;
    return prepareCommand.call(this, database, command, ...rest);
  };
  process.on("SIGUSR2", () => console.log(`commands ${JSON.stringify(counts)}`));
}
