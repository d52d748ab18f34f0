/** The REPL commands `jobs waiting`, `jobs run` with a key, `jobs cancel` and `jobs audit`. */
import type { FailedJob } from "../../../jobs/action-schemas.ts";
import { DECISION_CODES } from "../../../jobs/waiting-jobs.ts";
import type { ClusterJobs } from "../jobs.ts";
import {
  type Arguments,
  type Ask,
  integerOption,
  type Output,
  omitUndefined,
  quoteIfNeeded,
  stringOption,
  toOutput,
  UsageError,
} from "./command.ts";
import { formatTable, formatTime, formatUnavailable } from "./table.ts";

type List<M extends "listWaiting" | "listFailed"> = Awaited<ReturnType<ClusterJobs[M]>>;

/** Reads the options with which the commands that list jobs select them. */
export const readJobFilter = (args: Arguments) =>
  omitUndefined({
    service: stringOption(args, "service"),
    kind: stringOption(args, "kind"),
    limit: integerOption(args, "limit"),
  });

export async function listWaitingJobs(ask: Ask, args: Arguments): Promise<Output> {
  const { kind, limit = 20, ...filter } = readJobFilter(args);
  if (kind === undefined || args.id !== undefined)
    throw new UsageError(
      "jobs waiting needs --kind, as `jobs` shows it, and perhaps --key.",
    );
  const key = omitUndefined({ key: stringOption(args, "key") });
  const data: List<"listWaiting"> = await ask("listWaitingJobs", {
    ...filter,
    ...key,
    kind,
    limit,
  });
  const text = formatTable(
    data.items,
    [
      { title: "key", value: (job) => job.key, whole: true },
      { title: "service", value: (job) => job.service, whole: true, wraps: true },
      {
        title: "due",
        value: (job) => (job.isRunning ? "running" : formatTime(job.dueAt)),
        whole: true,
      },
      { title: "failures", value: (job) => job.failures, right: true },
      { title: "last error", value: (job) => job.lastErrorCode },
    ],
    `No such job of the kind ${kind} is waiting.`,
  );
  const hint =
    data.items.length >= limit ? "\nThere may be more: use --limit or --key." : "";
  return { data, text: text + hint + formatUnavailable(data.unavailable) };
}

function readJob(args: Arguments) {
  const [service, kind, key, reason] = ["service", "kind", "key", "reason"].map((name) =>
    stringOption(args, name),
  );
  if (!service || !kind || !key || args.id !== undefined)
    throw new UsageError(
      `jobs ${String(args.verb)} needs --service, --kind and --key, as \`jobs waiting\` shows them.`,
    );
  return { service, kind, key, ...(reason && { reason }) };
}

export const runJob = (ask: Ask, args: Arguments): Promise<Output> =>
  toOutput(
    ask("runWaitingJob", readJob(args)),
    ({ service, kind, key }: FailedJob) => `${kind}/${key} of ${service} is due now.`,
  );

/** Cancels a job if the command has `--confirm`. Otherwise it says what that would mean, and prints that command. */
export async function cancelJob(ask: Ask, args: Arguments): Promise<Output> {
  const params = readJob(args);
  const { reason, ...job } = params;
  if (!reason) throw new UsageError('jobs cancel needs --reason "why".');
  const name = `${job.kind}/${job.key} of ${job.service}`;
  if (args.options.confirm === true)
    return toOutput(ask("cancelWaitingJob", params), () => `${name} was cancelled.`);
  const data: List<"listWaiting"> = await ask("listWaitingJobs", job);
  const found = data.items.find(({ key }) => key === job.key);
  if (!found)
    return {
      data,
      text: `The job ${name} was not found.${formatUnavailable(data.unavailable)}`,
    };
  const flags = Object.entries(params).map(
    ([option, value]) => `--${option} ${quoteIfNeeded(value)}`,
  );
  const lines = [
    `This would cancel ${name}, due at ${formatTime(found.dueAt)}.`,
    "Neither its run nor its giveUp function is called, and its data is deleted.",
    "To do it:",
    `jobs cancel ${flags.join(" ")} --confirm`,
  ];
  return { data: { items: [found], unavailable: [] }, text: lines.join("\n") };
}

const STEP_BY_CODE = new Map<string, string>([
  [DECISION_CODES.run, "run now"],
  [DECISION_CODES.cancel, "cancelled"],
]);

/** Lists who has run, cancelled, retried or discarded which job, newest first. */
export async function listDecisions(ask: Ask, args: Arguments): Promise<Output> {
  const lists: List<"listFailed">[] = await Promise.all(
    ["retried", "discarded"].map((status) =>
      ask("listFailedJobs", { ...readJobFilter(args), status }),
    ),
  );
  const items = lists
    .flatMap((list) => list.items)
    .sort((a, b) => String(b.closedAt).localeCompare(String(a.closedAt)));
  const unavailable = [...new Set(lists.flatMap((list) => list.unavailable))];
  const text = formatTable(
    items,
    [
      { title: "at", value: (job) => formatTime(job.closedAt), whole: true },
      {
        title: "step",
        value: (job) => STEP_BY_CODE.get(job.error.code) ?? job.status,
        whole: true,
      },
      { title: "by", value: (job) => job.closedBy },
      { title: "service", value: (job) => job.service, whole: true },
      {
        title: "job",
        value: (job) => `${job.kind}/${job.key}`,
        whole: true,
        wraps: true,
      },
      { title: "reason", value: (job) => job.reason },
    ],
    "No steps.",
  );
  return { data: { items, unavailable }, text: text + formatUnavailable(unavailable) };
}
