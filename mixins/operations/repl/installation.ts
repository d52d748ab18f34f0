/** `event-types` and `retire`: what the installation's record has, and how a service leaves it. */
import { matches } from "../../consumer/handler.ts";
import type { Flow } from "../../health/flow.ts";
import { asked, type CommandDef, defined } from "./command.ts";
import { table } from "./table.ts";

export const eventTypes: CommandDef = {
  command: "event-types [pattern]",
  description: "The business events, with their publishers and consumers.",
  example: "event-types *.created",
  async run(ask, { pattern = "#" }) {
    const { events }: Flow = await ask("flow");
    const items = events.filter(({ eventType }) => matches(String(pattern), eventType));
    const text = table(
      items,
      [
        { title: "event type", value: (one) => one.eventType, whole: true },
        { title: "a minute", value: (one) => Math.ceil(one.perMinute), right: true },
        { title: "from", value: (one) => one.publishers.join(" ") || "-", whole: true },
        { title: "to", value: (one) => one.consumers.join(" ") || "-", whole: true },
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
    asked(
      ask("retire", defined({ service, kind })),
      ({ retired }: { retired: boolean }) => {
        if (kind)
          return `${service} has no schedule ${kind}${retired ? " any more" : ""}.`;
        return retired
          ? `${service} is retired. Delete its queues in RabbitMQ, or they go on filling.`
          : `The record has no service named ${service}.`;
      },
    ),
};
