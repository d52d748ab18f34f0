/** Where in the program's code an error arose. Unlike its message, that is never personal data. */
import { partOf } from "../values/part-of.ts";
import { messageOfError } from "./failure.ts";

const FRAME = "    at ";
const PACKAGED = "/@residents/backbone/";
/** The stack of their errors may not reach the program at all. */
const PEERS = /\/node_modules\/(mongodb|bson|mongoose|amqplib|moleculer)\//;
const MAX_LENGTH = 300;

function listPlaces(error: unknown): string[] {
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
    .map((place) => place.replace(/^file:\/\//, "").replaceAll("\\", "/"))
    .filter(
      (place) => /\d$/.test(place) && place.includes("/") && !place.startsWith("node:"),
    );
}

const [HERE = ""] = listPlaces(new Error());
const LIBRARY = HERE.includes("/util/errors/")
  ? HERE.slice(0, HERE.lastIndexOf("util/errors/"))
  : PACKAGED;

const countPackages = (place: string): number => place.split("/node_modules/").length;

/** @returns file, line and column, such as `orders.service.js:12:7`, if the stack reaches beyond the library */
export function findPlace(error: unknown): string | undefined {
  const places = listPlaces(error).filter(
    (place) => !place.includes(LIBRARY) && !PEERS.test(place),
  );
  // The program may be an installed package itself. Its dependencies lie deeper then.
  const depth = Math.min(...places.map(countPackages));
  return places
    .find((place) => countPackages(place) === depth)
    ?.replace(`${process.cwd().replaceAll("\\", "/")}/`, "")
    .slice(-MAX_LENGTH);
}
