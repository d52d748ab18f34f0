/**
 * The REPL command `event <id>`. It shows when an event was committed and published, and how each consumer has handled
 * it.
 */
import { canonicalIds, isId } from "../../../base/util/values/ids.ts";
import type { EventHistory } from "../event-history.ts";
import { type CommandDef, UsageError } from "./command.ts";
import {
  formatFields,
  formatTable,
  formatTime,
  formatUnavailable,
  truncate,
} from "./table.ts";

type Field = readonly [label: string, value: unknown];

/**
 * @param requestName the request that returns the history. An application with an event log can name its own action
 * @param listOwnFields returns what that action knows in addition
 */
export const createEventCommand = <H extends EventHistory>(
  requestName = "showEvent",
  listOwnFields: (history: H) => Field[] = () => [],
): CommandDef => ({
  command: "event <id>",
  description:
    "The complete history of an event: commit, publication, attempts per consumer, dead letters and operators' actions.",
  example: "event 0198c0de-5a3e-7c1a-9d52-3f6b8a1e7c90",
  async run(ask, { id }) {
    if (!isId(id)) throw new UsageError(`${String(id)} is not an event id (a UUID).`);
    const data: H = await ask(requestName, { eventId: canonicalIds(id) });
    const parts = [
      formatFields([...listFields(data), ...listOwnFields(data)]),
      formatConsumers(data),
      formatFailures(data),
      formatHistory(data),
    ].filter((part) => part !== "");
    return { data, text: parts.join("\n\n") + formatUnavailable(data.unavailable) };
  },
});

const listFields = ({ committed, published, ...event }: EventHistory): Field[] => [
  ["event", `${event.eventId} ${event.eventType} ${event.version}`],
  ["happened", formatTime(event.timestamp)],
  ["by", event.actorId],
  ["request", event.correlationId],
  ["caused by", event.causationId],
  [
    "about",
    event.aggregateId && `${event.aggregateId} version ${event.aggregateVersion ?? "-"}`,
  ],
  ["committed", committed && `${formatTime(committed.at)} by ${committed.service}`],
  [
    "published",
    published.at
      ? formatTime(published.at)
      : [published.state, published.reason].filter(Boolean).join(": "),
  ],
  ["payload", truncate(JSON.stringify(event.payload), 600)],
];

const formatConsumers = (event: EventHistory): string =>
  formatTable(
    event.consumers,
    [
      { title: "consumer", value: (consumer) => consumer.service, whole: true },
      { title: "state", value: (consumer) => consumer.state, whole: true },
      { title: "at", value: (consumer) => formatTime(consumer.handledAt), whole: true },
      { title: "attempt", value: (consumer) => consumer.attempt, right: true },
      { title: "failures", value: (consumer) => consumer.failures.length, right: true },
      {
        title: "dead letter",
        value: ({ deadLetter }) =>
          deadLetter
            ? `${deadLetter.status}: ${deadLetter.code}${deadLetter.compensatedAt ? ", compensated" : ""}`
            : "",
        wraps: true,
      },
    ],
    "No service consumes it.",
  );

function formatFailures(event: EventHistory): string {
  const rows = event.consumers.flatMap((consumer) =>
    consumer.failures.map((failure) => ({ service: consumer.service, ...failure })),
  );
  if (rows.length === 0) return "";
  return formatTable(rows, [
    { title: "failed in", value: (row) => row.service, whole: true },
    { title: "at", value: (row) => formatTime(row.at), whole: true },
    { title: "episode", value: (row) => row.episode, right: true },
    { title: "attempt", value: (row) => row.attempt, right: true },
    { title: "code", value: (row) => row.code, whole: true, wraps: true },
    { title: "message", value: (row) => row.message },
  ]);
}

function formatHistory(event: EventHistory): string {
  if (event.history.length === 0) return "";
  return formatTable(event.history, [
    { title: "at", value: (step) => formatTime(step.at), whole: true },
    { title: "service", value: (step) => step.service, whole: true },
    { title: "step", value: (step) => step.step, whole: true },
    { title: "by", value: (step) => step.actorId },
    { title: "detail", value: (step) => JSON.stringify(step.detail), wraps: true },
  ]);
}
