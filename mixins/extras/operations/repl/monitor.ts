/** The REPL command `monitor`, which shows each consuming service's backlog, dead letters and handling times. */
import type { ConsumerStats, HandlingStats } from "../../../health/consumer-stats.ts";
import type { Flow } from "../../../health/flow.ts";
import { type CommandDef, UsageError } from "./command.ts";
import { type Column, formatAge, formatTable } from "./table.ts";

type Queue = ConsumerStats["queues"][number];
type EventType = Queue["eventTypes"][number];

/** Idle event types fill the table only up to this many rows, so that they don't push the others off the screen. */
const MAX_ROWS_WITH_IDLE = 20;

export const monitor: CommandDef = {
  command: "monitor [service]",
  description:
    "Waiting events, open dead letters, rates and handling times of each service, or of one service's event types.",
  example: "monitor search",
  words: async (before, ask) => {
    if (before.length > 0) return [];
    const { queues }: Flow = await ask("flow");
    return queues.map(({ service }) => service);
  },
  async run(ask, { service }) {
    const stats: ConsumerStats = await ask("relay.monitor");
    const queues = stats.queues.filter(
      (queue) => service === undefined || queue.service === service,
    );
    if (service !== undefined && queues.length === 0)
      throw new UsageError(
        `${service} consumes no events. These services do: ${stats.queues.map((queue) => queue.service).join(", ")}.`,
      );
    const eventTypes = service !== undefined && queues[0]?.eventTypes;
    const text = [
      formatTable(queues, SERVICE_COLUMNS, "No service consumes events."),
      ...(eventTypes ? [formatEventTypes(eventTypes)] : []),
      listNotes({ ...stats, queues }).join("\n"),
    ].join("\n\n");
    return { data: { ...stats, queues }, text };
  },
};

/** Formats the types with dead letters or failures first, and then the busiest ones. */
function formatEventTypes(types: readonly EventType[]): string {
  const rows = [...types]
    .sort(
      (a, b) =>
        b.deadLetters - a.deadLetters ||
        b.failuresPerMinute - a.failuresPerMinute ||
        b.perMinute - a.perMinute,
    )
    .filter(
      (type, index) =>
        index < MAX_ROWS_WITH_IDLE ||
        type.deadLetters + type.failuresPerMinute + type.perMinute > 0,
    );
  const idleCount = types.length - rows.length;
  const hint =
    idleCount > 0 ? `\nMore types without events: ${idleCount}. --json lists them.` : "";
  return formatTable(rows, TYPE_COLUMNS) + hint;
}

function formatDuration(ms: number | null | undefined): string {
  if (!ms) return "-";
  return ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`;
}

const figure = <T>(title: string, value: Column<T>["value"]): Column<T> => ({
  title,
  value,
  whole: true,
  right: true,
});

const HANDLING_COLUMNS: Column<HandlingStats>[] = [
  figure("dead letters", (row) => row.deadLetters),
  figure("oldest", (row) => row.oldestDeadLetterAt && formatAge(row.oldestDeadLetterAt)),
  figure("events/min", (row) => Math.ceil(row.perMinute)),
  figure("median", (row) => formatDuration(row.medianMs)),
  figure("p95", (row) => formatDuration(row.p95Ms)),
];

const SERVICE_COLUMNS: Column<Queue>[] = [
  { title: "service", value: (queue) => queue.service, whole: true },
  figure("waiting", (queue) => queue.waiting),
  figure("retrying", (queue) => queue.retrying),
  ...HANDLING_COLUMNS,
  { title: "remark", value: describeQueue },
];

const TYPE_COLUMNS: Column<EventType>[] = [
  { title: "event type", value: (type) => type.eventType ?? "(unknown)" },
  figure("failures/min", (type) => Math.ceil(type.failuresPerMinute)),
  ...HANDLING_COLUMNS,
];

function describeQueue({ pause, consumers, failuresPerMinute }: Queue): string {
  if (pause) return "paused";
  if (consumers === 0) return "no consumer";
  return failuresPerMinute > 0 ? `${Math.ceil(failuresPerMinute)} failures/min` : "";
}

function listNotes({ queues, waitingInOutboxes }: ConsumerStats): string[] {
  const notes = ["Rates and handling times cover the last minute, on all nodes."];
  if (queues.some(({ deadLetters }) => deadLetters > 0))
    notes.push("`dlq groups` shows the causes of the dead letters.");
  if (waitingInOutboxes)
    notes.push(`Events that wait to be published: ${waitingInOutboxes}. See \`outbox\`.`);
  return notes;
}
