/** The REPL command `outbox`. It shows each service's unpublished events, and publishes the events of a period again. */
import type { ClusterOutboxes } from "../outboxes.ts";
import {
  type Arguments,
  type Ask,
  type CommandDef,
  type Output,
  readTimeOption,
  selectVerb,
  stringOption,
  UsageError,
} from "./command.ts";
import { failedRowVerbs } from "./failed-rows.ts";
import { formatTable, formatTime, formatUnavailable } from "./table.ts";

type Result<M extends "states" | "republish"> = Awaited<ReturnType<ClusterOutboxes[M]>>;

async function showOutboxes(ask: Ask): Promise<Output> {
  const data: Result<"states"> = await ask("relays");
  const text = formatTable(data.items, [
    { title: "service", value: (row) => row.service, whole: true },
    { title: "pending", value: (row) => row.pending, right: true },
    { title: "unroutable", value: (row) => row.unroutable, right: true },
    { title: "failed", value: (row) => row.failed, right: true },
    { title: "oldest pending", value: (row) => formatTime(row.oldestPendingAt) },
    { title: "last published", value: (row) => formatTime(row.lastPublishedAt) },
  ]);
  return { data, text: text + formatUnavailable(data.unavailable) };
}

/**
 * Publishes the events of a period again. It repeats the request until none remain, because each service handles a
 * limited number of events per request.
 */
async function republish(ask: Ask, args: Arguments): Promise<Output> {
  const now = Date.now();
  const from = readTimeOption(args, "from", now);
  if (from === undefined)
    throw new UsageError("outbox republish needs --from, a time or how long ago.");
  const to = readTimeOption(args, "to", now);
  const service = stringOption(args, "service");
  const eventType = stringOption(args, "eventType");
  const dryRun = args.options.dryRun === true;
  const params = {
    from,
    dryRun,
    ...(to && { to }),
    ...(service && { service }),
    ...(eventType && { eventType }),
  };
  const firstResult: Result<"republish"> = await ask("republish", params);
  const sentByService = new Map(
    firstResult.items.map((item) => [item.service, item.republished]),
  );
  for (let latestResult = firstResult; latestResult.remaining > 0;) {
    latestResult = await ask("republish", { ...params, to: firstResult.to });
    for (const item of latestResult.items)
      sentByService.set(
        item.service,
        (sentByService.get(item.service) ?? 0) + item.republished,
      );
    if (latestResult.items.every(({ republished }) => republished === 0)) break;
  }
  const items = firstResult.items.map((item) => ({
    ...item,
    republished: sentByService.get(item.service) ?? 0,
  }));
  const text = formatTable(
    items.filter(({ found }) => found > 0),
    [
      { title: "service", value: (row) => row.service, whole: true },
      { title: "found", value: (row) => row.found, right: true },
      { title: "sent again", value: (row) => row.republished, right: true },
    ],
    "No events were published in this period.",
  );
  return {
    data: { ...firstResult, items, from },
    text: text + formatUnavailable(firstResult.unavailable),
  };
}

const verbs: Record<string, (ask: Ask, args: Arguments) => Promise<Output>> = {
  republish,
  ...failedRowVerbs,
};

export const outbox: CommandDef = {
  command: "outbox [verb] [id]",
  description:
    "Unpublished events and replays per service. `outbox republish` publishes the events of a period again, after " +
    "the broker has lost its data or a service was restored from a backup. `outbox failed` lists events that can't be " +
    "published; `outbox retry` sends them again, `outbox discard` gives them up.",
  example: "outbox republish --from 2h --dry-run",
  options: [
    {
      option: "--from <moment>",
      description:
        "republish: published since then (2026-11-27T10:00:00Z, or 90m, 2h, 3d ago)",
    },
    {
      option: "--to <moment>",
      description: "republish: published before this time; default: now",
    },
    {
      option: "--service <name>",
      description: "Only of this service; retry, discard: whose row it is",
    },
    { option: "--reason <text>", description: "discard: why" },
    { option: "--discarded", description: "failed: show discarded events" },
    { option: "--limit <n>", description: "failed: maximum number per service" },
    { option: "--event-type <type>", description: "republish: only this event type" },
    { option: "--dry-run", description: "republish: only count" },
  ],
  words: async (before) => (before.length === 0 ? Object.keys(verbs) : []),
  async run(ask, args) {
    if (args.verb === undefined) return showOutboxes(ask);
    return selectVerb(verbs, "outbox", args)(ask, args);
  },
};
