/**
 * The REPL command `jobs`. It counts the background jobs of each type, runs a schedule, and handles waiting and
 * permanently failed jobs.
 */
import type { FailedJob } from "../../../jobs/action-schemas.ts";
import type { ClusterJobs } from "../jobs.ts";
import {
  type Arguments,
  type Ask,
  type CommandDef,
  type Output,
  omitUndefined,
  selectVerb,
  stringOption,
  toOutput,
  UsageError,
} from "./command.ts";
import { createRetryAndDiscard } from "./failed-rows.ts";
import { formatTable, formatTime, formatUnavailable } from "./table.ts";
import {
  cancelJob,
  listDecisions,
  listWaitingJobs,
  readJobFilter,
  runJob,
} from "./waiting-jobs.ts";

async function showJobs(ask: Ask): Promise<Output> {
  const data: Awaited<ReturnType<ClusterJobs["states"]>> = await ask("jobs");
  const text = formatTable(data.items, [
    { title: "service", value: ({ service }) => service, whole: true },
    { title: "kind", value: ({ kind }) => kind, whole: true },
    { title: "later", value: ({ later: laterCount }) => laterCount, right: true },
    { title: "due", value: ({ due: dueCount }) => dueCount, right: true },
    { title: "running", value: ({ running }) => running, right: true },
    { title: "failing", value: ({ failing }) => failing, right: true },
    { title: "given up", value: ({ failed }) => failed, right: true },
    {
      title: "next",
      value: (row) => formatTime(row.nextAt ?? row.schedule?.nextAt),
      wraps: true,
    },
    { title: "last error", value: ({ lastError }) => lastError?.code },
  ]);
  const rows = data.items.flatMap(({ service, kind, schedule }) =>
    schedule ? { service, kind, ...schedule } : [],
  );
  const schedules = formatTable(rows, [
    { title: "schedule", value: (row) => `${row.service} ${row.kind}`, whole: true },
    { title: "repeats", value: (row) => `${row.cron} ${row.timeZone}`, whole: true },
    { title: "next run", value: (row) => formatTime(row.nextAt), whole: true },
    { title: "last run", value: (row) => formatTime(row.lastRun?.endedAt), whole: true },
    { title: "result", value: (row) => row.lastRun?.result, whole: true },
  ]);
  const output = rows.length > 0 ? `${text}\n\n${schedules}` : text;
  return { data, text: output + formatUnavailable(data.unavailable) };
}

function runSchedule(ask: Ask, args: Arguments): Promise<Output> {
  const [service, kind] = [stringOption(args, "service"), stringOption(args, "kind")];
  if (!service || !kind) throw new UsageError("jobs run needs --service and --kind.");
  return toOutput(
    ask("runSchedule", { service, kind }),
    () => `${kind} of ${service} runs now.`,
  );
}

async function listFailedJobs(ask: Ask, args: Arguments): Promise<Output> {
  const params = omitUndefined({
    ...readJobFilter(args),
    status: stringOption(args, "status"),
  });
  const data: Awaited<ReturnType<ClusterJobs["listFailed"]>> = await ask(
    "listFailedJobs",
    params,
  );
  const text = formatTable(
    data.items,
    [
      { title: "id", value: ({ id }) => id, whole: true },
      { title: "service", value: ({ service }) => service, whole: true },
      { title: "job", value: ({ kind, key }) => `${kind}/${key}` },
      { title: "failed", value: ({ failedAt }) => formatTime(failedAt), whole: true },
      {
        title: "why",
        value: ({ error }) => `${error.code}: ${error.message}`,
        whole: true,
        wraps: true,
      },
      { title: "in the code", value: ({ error }) => error.place, whole: true },
      { title: "closed by", value: ({ closedBy }) => closedBy },
    ],
    "There are no such jobs.",
  );
  return { data, text: text + formatUnavailable(data.unavailable) };
}

const describeJob = ({ kind, key }: FailedJob): string => `${kind}/${key}`;

const verbs = {
  failed: listFailedJobs,
  waiting: listWaitingJobs,
  run: (ask: Ask, args: Arguments) =>
    (args.id ?? args.options.key) === undefined
      ? runSchedule(ask, args)
      : runJob(ask, args),
  cancel: cancelJob,
  audit: listDecisions,
  ...createRetryAndDiscard("jobs", "Job", describeJob, "runs again"),
};

export const jobs: CommandDef = {
  command: "jobs [verb] [id]",
  description:
    "Background jobs, timers and schedules: waiting, running and failing. `jobs failed` lists those that were given up; " +
    "`jobs retry` runs one again, `jobs discard` closes it. `jobs waiting` lists the jobs of one kind; " +
    "`jobs run` runs one of them or a schedule now, `jobs cancel` deletes one. `jobs audit` shows who did what.",
  example: "jobs failed",
  options: [
    {
      option: "--service <name>",
      description: "Only of this service; retry, discard, run, cancel: whose job it is",
    },
    {
      option: "--kind <kind>",
      description: "Only of this kind; run, cancel: which kind of job",
    },
    {
      option: "--key <key>",
      description: "waiting: only keys that begin with this; run, cancel: which job",
    },
    {
      option: "--status <status>",
      description: "failed: open (default), retried or discarded",
    },
    { option: "--limit <n>", description: "Maximum number per service" },
    { option: "--reason <text>", description: "discard, cancel, run: why" },
    { option: "--confirm", description: "cancel: do it, instead of asking" },
  ],
  words: async (before) => (before.length === 0 ? Object.keys(verbs) : []),
  async run(ask, args) {
    if (args.verb === undefined) return showJobs(ask);
    return selectVerb(verbs, "jobs", args)(ask, args);
  },
};
