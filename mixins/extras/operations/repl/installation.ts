/**
 * The REPL commands `event-types`, which lists the event types with their publishers and consumers, and `retire`, which
 * removes a service or a schedule permanently.
 */
import { matches } from "../../../consumer/handler.ts";
import type { Flow } from "../../../health/flow.ts";
import { type CommandDef, omitUndefined, toOutput } from "./command.ts";
import { formatTable } from "./table.ts";

export const eventTypes: CommandDef = {
  command: "event-types [pattern]",
  description: "The business events, with their publishers and consumers.",
  example: "event-types *.created",
  async run(ask, { pattern = "#" }) {
    const { events }: Flow = await ask("flow");
    const items = events.filter(({ eventType }) => matches(String(pattern), eventType));
    const text = formatTable(
      items,
      [
        { title: "event type", value: (event) => event.eventType, whole: true },
        { title: "a minute", value: (event) => Math.ceil(event.perMinute), right: true },
        {
          title: "from",
          value: (event) => event.publishers.join(" ") || "-",
          whole: true,
        },
        { title: "to", value: (event) => event.consumers.join(" ") || "-", whole: true },
      ],
      `No event type matches ${pattern}. In a pattern, * is one word and # any number.`,
    );
    return { data: { items }, text };
  },
};

export const retire: CommandDef = {
  command: "retire <service> [kind]",
  description:
    "Takes a service that is gone for good out of the installation's record, or only one of its schedules.",
  example: "retire mail",
  run: (ask, { service, kind }) =>
    toOutput(
      ask("retire", omitUndefined({ service, kind })),
      ({ retired }: { retired: boolean }) => {
        if (kind)
          return `${service} has no schedule ${kind}${retired ? " any more" : ""}.`;
        return retired
          ? `${service} is retired. Delete its queues in RabbitMQ, or they go on filling.`
          : `The record has no service named ${service}.`;
      },
    ),
};
