/**
 * The REPL's `dlq replay`, `dlq discard` and `dlq restore` for all dead letters that match a filter. Without
 * `--confirm`, the command only counts the dead letters, and prints a second command that starts the operation. That
 * command contains the count and its time, so that dead letters which arrive later are left out.
 */
import { setTimeout as delay } from "node:timers/promises";
import { isId } from "../../../base/util/values/ids.ts";
import {
  type Bulk,
  type BulkDetail,
  type Count,
  formatBulk,
  formatBulkList,
  formatBulkOutcomes,
  formatCount,
  type Verb,
} from "./bulk-views.ts";
import {
  type Arguments,
  type Ask,
  integerOption,
  numberOption,
  type Output,
  omitUndefined,
  quoteIfNeeded,
  readPagingOptions,
  stringOption,
  toKebabCase,
  toOutput,
  UsageError,
} from "./command.ts";
import type { BulkCommands, Many } from "./dlq.ts";

/**
 * How long the command waits for the operation to end. If the operation takes longer, the command shows its progress
 * and returns.
 */
const WAIT_FOR_END_MS = 5_000;
const POLL_INTERVAL_MS = 200;
const START_ACTIONS: Record<Verb, string> = {
  replay: "startReplay",
  discard: "startDiscard",
  restore: "startRestore",
};

/**
 * Counts the matching dead letters, and starts the operation if `--confirm` has the same number. A dry run starts
 * without confirmation.
 * @throws UsageError if there is no filter, or if `--confirm` has another number
 */
async function countOrStart(
  ask: Ask,
  args: Arguments,
  { verb, filter, options }: Many,
): Promise<Output> {
  const { status, ...criteria } = filter;
  if (Object.keys(criteria).length === 0)
    throw new UsageError(
      `dlq ${verb} needs an id, or a filter such as --fingerprint, --event-type or --consumer.`,
    );
  const limit = integerOption(args, "limit");
  const bounds = omitUndefined({ limit, until: stringOption(args, "until") });
  if (args.options.dryRun === true)
    return startAndWait(ask, verb, { filter, ...bounds, ...options, dryRun: true });
  const selectedStatus = status ?? (verb === "restore" ? "discarded" : "open");
  const countResult: Count = await ask("countDeadLetters", {
    ...criteria,
    status: selectedStatus,
    ...omitUndefined({ until: bounds.until }),
  });
  const count = Math.min(countResult.count, limit ?? countResult.count);
  const confirmCommand = buildConfirmCommand(args, verb, count, countResult.until);
  const countText = formatCount(verb, { ...countResult, count }, confirmCommand);
  const confirmedCount = integerOption(args, "confirm");
  if (confirmedCount === undefined || count === 0)
    return { data: countResult, text: countText };
  if (confirmedCount !== count)
    throw new UsageError(`--confirm says ${confirmedCount}. ${countText}`);
  return startAndWait(ask, verb, {
    filter,
    ...bounds,
    ...options,
    until: countResult.until,
  });
}

/**
 * Returns the command that the operator must type to start the operation: the same options, with `--until` and
 * `--confirm` added.
 */
function buildConfirmCommand(
  { options }: Arguments,
  verb: Verb,
  count: number,
  until: string,
): string {
  const repeatedOptions = [
    "consumer",
    "eventType",
    "fingerprint",
    "status",
    "limit",
    "reason",
    "newEventId",
    "force",
    "rate",
    "canary",
    "stopAfterFailures",
  ];
  const flags = repeatedOptions.flatMap((name) => {
    const value = options[name];
    const flag = `--${toKebabCase(name)}`;
    if (value === undefined || value === false) return [];
    return value === true ? [flag] : [`${flag} ${quoteIfNeeded(String(value))}`];
  });
  return ["dlq", verb, ...flags, `--until ${until}`, `--confirm ${count}`].join(" ");
}

async function startAndWait(ask: Ask, verb: Verb, params: object): Promise<Output> {
  const { id }: Bulk = await ask(START_ACTIONS[verb], params);
  const deadline = performance.now() + WAIT_FOR_END_MS;
  for (;;) {
    const data: BulkDetail = await ask("showBulk", { id });
    if (data.endedAt !== null || data.status === "paused")
      return { data, text: formatBulk(data) };
    if (performance.now() > deadline)
      return { data, text: `${formatBulk(data)}\n\n${describeStillRunning(id)}` };
    await delay(POLL_INTERVAL_MS);
  }
}

const describeStillRunning = (id: string): string =>
  `The operation continues, even if you close this terminal. dlq bulk ${id} shows the progress, dlq stop ${id} stops it.`;

function readBulkId({ id, verb }: Arguments): string {
  if (isId(id)) return id;
  throw new UsageError(
    `dlq ${String(verb)} needs the id of a bulk operation (a UUID); \`dlq bulk\` shows them.`,
  );
}

const bulkVerbs: Record<string, (ask: Ask, args: Arguments) => Promise<Output>> = {
  bulk: (ask, args) =>
    args.id === undefined
      ? toOutput(ask("listBulk", readPagingOptions(args)), formatBulkList)
      : toOutput(ask("showBulk", { id: readBulkId(args) }), formatBulk),
  letters: (ask, args) => {
    const outcome = omitUndefined({ outcome: stringOption(args, "outcome") });
    return toOutput(
      ask("listBulkLetters", {
        id: readBulkId(args),
        ...outcome,
        ...readPagingOptions(args),
      }),
      formatBulkOutcomes,
    );
  },
  pause: (ask, args) => toOutput(ask("pauseBulk", { id: readBulkId(args) }), formatBulk),
  resume: (ask, args) =>
    toOutput(ask("resumeBulk", { id: readBulkId(args) }), formatBulk),
  stop: (ask, args) => toOutput(ask("stopBulk", { id: readBulkId(args) }), formatBulk),
};

const readCautiousOptions = (args: Arguments) =>
  omitUndefined({
    rate: numberOption(args, "rate"),
    canary: integerOption(args, "canary"),
    stopAfterFailures: integerOption(args, "stopAfterFailures"),
  });

export const bulkCommands: BulkCommands = {
  start: (ask, args, request) =>
    countOrStart(
      ask,
      args,
      request.verb === "replay"
        ? { ...request, options: { ...request.options, ...readCautiousOptions(args) } }
        : request,
    ),
  verbs: bulkVerbs,
  async ids(ask) {
    const { items }: { items: { id: string }[] } = await ask("listBulk", {});
    return items.map(({ id }) => id);
  },
  description:
    "Without an id, replay, discard and restore apply to all matching letters: they count first and run with " +
    "--confirm. bulk, letters, pause, resume and stop control them.",
  options: [
    {
      option: "--until <moment>",
      description: "bulk: only letters that were dead at this time (shown by the count)",
    },
    {
      option: "--confirm <n>",
      description: "bulk: run it; use the number shown by the count",
    },
    {
      option: "--dry-run",
      description: "bulk: change nothing, show what would happen",
    },
    {
      option: "--canary <n>",
      description:
        "bulk replay: replay this many first, the others after these were handled",
    },
    {
      option: "--rate <n>",
      description: "bulk replay: maximum number of letters per second",
    },
    {
      option: "--stop-after-failures <n>",
      description: "bulk replay: pause after this many have failed again",
    },
    { option: "--outcome <outcome>", description: "letters: waiting, done or refused" },
  ],
};
