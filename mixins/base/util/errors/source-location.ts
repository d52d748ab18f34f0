/**
 * Finds the line of the application's code that has thrown an error. Unlike the error's message, this location contains
 * no personal data, so it can be logged.
 */
import { getField } from "../values/get-field.ts";
import { messageOfError } from "./failure.ts";

const FRAME_PREFIX = "    at ";
const PACKAGE_PATH = "/@residents/backbone/";
/**
 * Matches the stack frames of the library's peer dependencies, which must never be reported as the application's code.
 * They are excluded explicitly, because the stack of their errors may contain no application frame at all.
 */
const PEER_DEPENDENCIES = /\/node_modules\/(mongodb|bson|mongoose|amqplib|moleculer)\//;
const MAX_LENGTH = 300;

function listLocations(error: unknown): string[] {
  const stack = getField(error, "stack");
  if (typeof stack !== "string") return [];
  const message = messageOfError(error);
  const end = stack.includes(message) ? stack.indexOf(message) + message.length : 0;
  return stack
    .slice(end)
    .split("\n")
    .filter((line) => line.startsWith(FRAME_PREFIX))
    .map((line) =>
      line.endsWith(")")
        ? line.slice(line.indexOf("(") + 1, -1)
        : line.slice(FRAME_PREFIX.length).replace(/^async /, ""),
    )
    .map((location) => location.replace(/^file:\/\//, "").replaceAll("\\", "/"))
    .filter(
      (location) =>
        /\d$/.test(location) && location.includes("/") && !location.startsWith("node:"),
    );
}

const [OWN_LOCATION = ""] = listLocations(new Error());
const LIBRARY_PATH = OWN_LOCATION.includes("/util/errors/")
  ? OWN_LOCATION.slice(0, OWN_LOCATION.lastIndexOf("util/errors/"))
  : PACKAGE_PATH;

const countPackages = (location: string): number =>
  location.split("/node_modules/").length;

/**
 * Returns the file, line and column of the first stack frame in the application, such as `orders.service.js:12:7`.
 * Returns undefined if the stack has no such frame.
 */
export function findSourceLocation(error: unknown): string | undefined {
  const locations = listLocations(error).filter(
    (location) => !location.includes(LIBRARY_PATH) && !PEER_DEPENDENCIES.test(location),
  );
  // Use the frames with the fewest `node_modules` in their path. The application may itself be installed in
  // `node_modules`, and its dependencies are then nested deeper.
  const depth = Math.min(...locations.map(countPackages));
  return locations
    .find((location) => countPackages(location) === depth)
    ?.replace(`${process.cwd().replaceAll("\\", "/")}/`, "")
    .slice(-MAX_LENGTH);
}
