/** Where in the program's code an error arose. Unlike its message, that is never personal data. */
import { partOf } from "../values/part-of.ts";
import { messageOfError } from "./failure.ts";

const FRAME = "    at ";
const PACKAGED = "/@residents/backbone/";
/** The stack of their errors may not reach the program at all. */
const PEERS = /\/node_modules\/(mongodb|bson|mongoose|amqplib|moleculer)\//;
const MAX_LENGTH = 300;

function listLocations(error: unknown): string[] {
  const stack = partOf(error, "stack");
  if (typeof stack !== "string") return [];
  const message = messageOfError(error);
  const end = stack.includes(message) ? stack.indexOf(message) + message.length : 0;
  return stack
    .slice(end)
    .split("\n")
    .filter((line) => line.startsWith(FRAME))
    .map((line) =>
      line.endsWith(")")
        ? line.slice(line.indexOf("(") + 1, -1)
        : line.slice(FRAME.length).replace(/^async /, ""),
    )
    .map((location) => location.replace(/^file:\/\//, "").replaceAll("\\", "/"))
    .filter(
      (location) =>
        /\d$/.test(location) && location.includes("/") && !location.startsWith("node:"),
    );
}

const [HERE = ""] = listLocations(new Error());
const LIBRARY = HERE.includes("/util/errors/")
  ? HERE.slice(0, HERE.lastIndexOf("util/errors/"))
  : PACKAGED;

const countPackages = (location: string): number =>
  location.split("/node_modules/").length;

/** @returns file, line and column, such as `orders.service.js:12:7`, if the stack reaches beyond the library */
export function findSourceLocation(error: unknown): string | undefined {
  const locations = listLocations(error).filter(
    (location) => !location.includes(LIBRARY) && !PEERS.test(location),
  );
  // The program may be an installed package itself. Its dependencies lie deeper then.
  const depth = Math.min(...locations.map(countPackages));
  return locations
    .find((location) => countPackages(location) === depth)
    ?.replace(`${process.cwd().replaceAll("\\", "/")}/`, "")
    .slice(-MAX_LENGTH);
}
