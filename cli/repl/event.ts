/**
 * The REPL command `event <id>`. It shows when an event was committed and published, and how each consumer has handled
 * it.
 */
import { isId } from "#backbone/basics";
import {
  formatFields,
  formatTable,
  formatTime,
  formatUnavailable,
  truncate,
  UsageError,
} from "#backbone/repl";
import type { analytics } from "../../services/analytics/contract.ts";
import { replCommand } from "./command.ts";

type EventHistory = NonNullable<
  (typeof analytics)["actions"]["showEvent"]["types"]
>["result"];

export const event = replCommand({
  command: "event <id>",
  description:
    "The complete history of an event: commit, publication, attempts per consumer, dead letters and operators' actions.",
  example: "event 0198c0de-5a3e-7c1a-9d52-3f6b8a1e7c90",
  words: async (precedingWords, ask) => {
    if (precedingWords.length > 0) return [];
    const { items }: { items: { eventId: string }[] } = await ask(
      "analytics.listEvents",
      { limit: 50 },
    );
    return items.map(({ eventId }) => eventId);
  },
  async run(ask, { id }) {
    if (!isId(id)) throw new UsageError(`${String(id)} is not an event id (a UUID).`);
    const data: EventHistory = await ask("analytics.showEvent", { eventId: id });
    const parts = [
      formatSummary(data),
      formatConsumers(data),
      formatFailures(data),
      formatHistory(data),
    ].filter((part) => part !== "");
    return { data, text: parts.join("\n\n") + formatUnavailable(data.unavailable) };
  },
});

const formatSummary = (event: EventHistory): string =>
  formatFields([
    ["event", `${event.eventId} ${event.eventType} ${event.version}`],
    [
      "happened",
      `${formatTime(event.timestamp)}${event.producer ? ` in ${event.producer}` : ""}`,
    ],
    [
      "by",
      `${event.actorId ?? "-"}, correlation ${event.correlationId ?? "-"}, cause ${event.causationId ?? "-"}`,
    ],
    [
      "about",
      `${event.aggregateId ?? "-"} version ${event.aggregateVersion ?? "-"}, building ${event.buildingId ?? "-"}`,
    ],
    [
      "committed",
      event.committed
        ? `${formatTime(event.committed.at)} by ${event.committed.service}`
        : "-",
    ],
    [
      "published",
      `${event.published.state} ${formatTime(event.published.at)} ${event.published.reason ?? ""}`.trimEnd(),
    ],
    ["payload", truncate(JSON.stringify(event.payload), 600)],
  ]);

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
        value: (consumer) =>
          consumer.deadLetter
            ? `${consumer.deadLetter.status}: ${consumer.deadLetter.code}`
            : "",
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
    { title: "code", value: (row) => row.code },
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
    { title: "detail", value: (step) => JSON.stringify(step.detail) },
  ]);
}
