/** The REPL command `relay`, which shows the relay's state and counters. */
import type { CommandDef } from "./command.ts";
import { formatFields } from "./table.ts";

export const relay: CommandDef = {
  command: "relay",
  description: "State of the outbox relay: lease, epoch, counters.",
  example: "relay --json",
  async run(ask) {
    const data: Record<string, unknown> = await ask("relay.status");
    return { data, text: formatFields(flatten(data)) };
  },
};

/**
 * Lists the fields of an object as pairs of name and value. A nested field gets a dotted name, such as
 * `tenure.published`.
 */
const flatten = (value: object, prefix = ""): [string, unknown][] =>
  Object.entries(value).flatMap(([name, fieldValue]: [string, unknown]) =>
    typeof fieldValue === "object" &&
    fieldValue !== null &&
    !Array.isArray(fieldValue) &&
    !(fieldValue instanceof Date) &&
    Object.keys(fieldValue).length > 0
      ? flatten(fieldValue, `${prefix}${name}.`)
      : [[`${prefix}${name}`, fieldValue] as [string, unknown]],
  );
