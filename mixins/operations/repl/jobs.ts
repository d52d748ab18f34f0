/** `jobs`: background jobs and timers by kind, and those that were given up. */
import type { FailedJob } from "../../jobs/action-schemas.ts";
import type { ClusterJobs } from "../jobs.ts";
import {
  type Arguments,
  type Ask,
  asked,
  type CommandDef,
  defined,
  integerOption,
  type Output,
  stringOption,
  UsageError,
  verbOf,
} from "./command.ts";
import { createSteps } from "./failed-rows.ts";
import { away, table, when } from "./table.ts";

async function state(ask: Ask): Promise<Output> {
  const data: Awaited<ReturnType<ClusterJobs["states"]>> = await ask("jobs");
  const text = table(data.items, [
    { title: "service", value: ({ service }) => service, whole: true },
    { title: "kind", value: ({ kind }) => kind },
    { title: "later", value: ({ later }) => later, right: true },
    { title: "due", value: ({ due }) => due, right: true },
    { title: "running", value: ({ running }) => running, right: true },
    { title: "failing", value: ({ failing }) => failing, right: true },
    { title: "given up", value: ({ failed }) => failed, right: true },
    { title: "next", value: (one) => when(one.nextAt ?? one.schedule?.nextAt) },
    { title: "last error", value: ({ lastError }) => lastError?.code },
  ]);
  const rows = data.items.flatMap(({ service, kind, schedule }) =>
    schedule ? { service, kind, ...schedule } : [],
  );
  const schedules = table(rows, [
    { title: "schedule", value: (one) => `${one.service} ${one.kind}`, whole: true },
    { title: "repeats", value: (one) => `${one.cron} ${one.timeZone}`, whole: true },
    { title: "next run", value: (one) => when(one.nextAt), whole: true },
    { title: "last run", value: (one) => when(one.lastRun?.endedAt), whole: true },
    { title: "result", value: (one) => one.lastRun?.result, whole: true },
  ]);
  const all = rows.length > 0 ? `${text}\n\n${schedules}` : text;
  return { data, text: all + away(data.unavailable) };
}

function run(ask: Ask, args: Arguments): Promise<Output> {
  const [service, kind] = [stringOption(args, "service"), stringOption(args, "kind")];
  if (!service || !kind) throw new UsageError("jobs run needs --service and --kind.");
  return asked(
    ask("runSchedule", { service, kind }),
    () => `${kind} of ${service} runs now.`,
  );
}

async function failed(ask: Ask, args: Arguments): Promise<Output> {
  const params = defined({
    service: stringOption(args, "service"),
    kind: stringOption(args, "kind"),
    status: stringOption(args, "status"),
    limit: integerOption(args, "limit"),
  });
  const data: Awaited<ReturnType<ClusterJobs["listFailed"]>> = await ask(
    "listFailedJobs",
    params,
  );
  const text = table(
    data.items,
    [
      { title: "id", value: ({ id }) => id, whole: true },
      { title: "service", value: ({ service }) => service, whole: true },
      { title: "job", value: ({ kind, key }) => `${kind}/${key}` },
      { title: "failed", value: ({ failedAt }) => when(failedAt) },
      { title: "why", value: ({ error }) => `${error.code}: ${error.message}` },
      { title: "in the code", value: ({ error }) => error.place, whole: true },
      { title: "closed by", value: ({ closedBy }) => closedBy },
    ],
    "There are no such jobs.",
  );
  return { data, text: text + away(data.unavailable) };
}

const describeJob = ({ kind, key }: FailedJob): string => `${kind}/${key}`;

const verbs = { failed, run, ...createSteps("jobs", "Job", describeJob, "runs again") };

export const jobs: CommandDef = {
  command: "jobs [verb] [id]",
  description:
    "Background jobs, timers and schedules: waiting, running and failing. `jobs failed` lists those that were given up; " +
    "`jobs retry` runs one again, `jobs discard` closes it. `jobs run` runs a schedule now.",
  example: "jobs failed",
  options: [
    {
      option: "--service <name>",
      description: "failed: only of this service; retry, discard, run: whose job it is",
    },
    {
      option: "--kind <kind>",
      description: "failed: only of this kind; run: which schedule",
    },
    {
      option: "--status <status>",
      description: "failed: open (default), retried or discarded",
    },
    { option: "--limit <n>", description: "failed: maximum number per service" },
    { option: "--reason <text>", description: "discard: why" },
  ],
  words: async (before) => (before.length === 0 ? Object.keys(verbs) : []),
  async run(ask, args) {
    if (args.verb === undefined) return state(ask);
    return verbOf(verbs, "jobs", args)(ask, args);
  },
};
