/** `outbox`: unpublished events of each service, and publishing events again. */
import type { ClusterOutboxes } from "../outboxes.ts";
import {
  type Arguments,
  type Ask,
  type CommandDef,
  type Output,
  stringOption,
  UsageError,
  verbOf,
} from "./command.ts";
import { failedRowVerbs } from "./failed-rows.ts";
import { away, table, when } from "./table.ts";

type Result<M extends "states" | "republish"> = Awaited<ReturnType<ClusterOutboxes[M]>>;

async function state(ask: Ask): Promise<Output> {
  const data: Result<"states"> = await ask("relays");
  const text = table(data.items, [
    { title: "service", value: (row) => row.service, whole: true },
    { title: "pending", value: (row) => row.pending, right: true },
    { title: "unroutable", value: (row) => row.unroutable, right: true },
    { title: "failed", value: (row) => row.failed, right: true },
    { title: "oldest pending", value: (row) => when(row.oldestPendingAt) },
    { title: "last published", value: (row) => when(row.lastPublishedAt) },
  ]);
  return { data, text: text + away(data.unavailable) };
}

/** Repeats the request until no events remain, because each service sends a limited number at a time. */
async function republish(ask: Ask, args: Arguments): Promise<Output> {
  const now = Date.now();
  const from = momentOption(args, "from", now);
  if (from === undefined)
    throw new UsageError("outbox republish needs --from, a time or how long ago.");
  const to = momentOption(args, "to", now);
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
  const first: Result<"republish"> = await ask("republish", params);
  const sent = new Map(first.items.map((one) => [one.service, one.republished]));
  for (let last = first; last.remaining > 0; ) {
    last = await ask("republish", { ...params, to: first.to });
    for (const one of last.items)
      sent.set(one.service, (sent.get(one.service) ?? 0) + one.republished);
    if (last.items.every(({ republished }) => republished === 0)) break;
  }
  const items = first.items.map((one) => ({
    ...one,
    republished: sent.get(one.service) ?? 0,
  }));
  const text = table(
    items.filter(({ found }) => found > 0),
    [
      { title: "service", value: (row) => row.service, whole: true },
      { title: "found", value: (row) => row.found, right: true },
      { title: "sent again", value: (row) => row.republished, right: true },
    ],
    "No events were published in this period.",
  );
  return { data: { ...first, items, from }, text: text + away(first.unavailable) };
}

const AGO = /^(\d+)([mhd])$/;
const UNIT_MS = { m: 60_000, h: 3_600_000, d: 24 * 3_600_000 } as const;

/** Parses `2026-11-27T10:00:00Z`, or `90m`, `2h`, `3d` ago. @returns ISO 8601 */
function momentOption(args: Arguments, name: string, now: number): string | undefined {
  const value = stringOption(args, name);
  if (value === undefined) return undefined;
  const ago = AGO.exec(value);
  const time = ago
    ? now - Number(ago[1]) * UNIT_MS[ago[2] as keyof typeof UNIT_MS]
    : Date.parse(value);
  if (Number.isNaN(time))
    throw new UsageError(
      `--${name} must be a time such as 2026-11-27T10:00:00Z, or 90m, 2h, 3d ago; not ${value}.`,
    );
  return new Date(time).toISOString();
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
    if (args.verb === undefined) return state(ask);
    return verbOf(verbs, "outbox", args)(ask, args);
  },
};
