/**
 * Bulk `dlq replay|discard|restore`. Without `--confirm` it counts, and prints the command to confirm, including the
 * number and the time of the count. The operation then processes exactly the letters that were counted.
 */
import { setTimeout as delay } from "node:timers/promises";
import { isId } from "../../util/values/ids.ts";
import {
  type Bulk,
  type BulkDetail,
  type Count,
  shownBulk,
  shownBulkLetters,
  shownBulks,
  shownCount,
  type Verb,
} from "./bulk-views.ts";
import {
  type Arguments,
  type Ask,
  asked,
  defined,
  integerOption,
  kebab,
  numberOption,
  type Output,
  pagingOf,
  stringOption,
  UsageError,
} from "./command.ts";
import type { BulkCommands, Many } from "./dlq.ts";

/** Short operations are shown with their result, longer ones with their progress after this time. Milliseconds. */
const WATCHED_MS = 5_000;
const LOOK_MS = 200;
const START: Record<Verb, string> = {
  replay: "startReplay",
  discard: "startDiscard",
  restore: "startRestore",
};

/** @throws UsageError if nothing is selected */
async function bulk(
  ask: Ask,
  args: Arguments,
  { verb, filter, options }: Many,
): Promise<Output> {
  const { status, ...named } = filter;
  if (Object.keys(named).length === 0)
    throw new UsageError(
      `dlq ${verb} needs an id, or a filter such as --fingerprint, --event-type or --consumer.`,
    );
  const limit = integerOption(args, "limit");
  const given = defined({ limit, until: stringOption(args, "until") });
  if (args.options.dryRun === true)
    return watched(ask, verb, { filter, ...given, ...options, dryRun: true });
  const wanted = status ?? (verb === "restore" ? "discarded" : "open");
  const counted: Count = await ask("countDeadLetters", {
    ...named,
    status: wanted,
    ...defined({ until: given.until }),
  });
  const count = Math.min(counted.count, limit ?? counted.count);
  const line = lineOf(args, verb, count, counted.until);
  const told = shownCount(verb, { ...counted, count }, line);
  const confirmed = integerOption(args, "confirm");
  if (confirmed === undefined || count === 0) return { data: counted, text: told };
  if (confirmed !== count) throw new UsageError(`--confirm says ${confirmed}. ${told}`);
  return watched(ask, verb, { filter, ...given, ...options, until: counted.until });
}

/** Repeats the command as it must be typed. */
function lineOf(
  { options }: Arguments,
  verb: Verb,
  count: number,
  until: string,
): string {
  const kept = [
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
  const shown = kept.flatMap((name) => {
    const value = options[name];
    const long = `--${kebab(name)}`;
    if (value === undefined || value === false) return [];
    return value === true ? [long] : [`${long} ${quoted(String(value))}`];
  });
  return ["dlq", verb, ...shown, `--until ${until}`, `--confirm ${count}`].join(" ");
}

const quoted = (value: string): string =>
  /^[\w.:-]+$/.test(value) ? value : value.includes("'") ? `"${value}"` : `'${value}'`;

async function watched(ask: Ask, verb: Verb, params: object): Promise<Output> {
  const { id }: Bulk = await ask(START[verb], params);
  const until = performance.now() + WATCHED_MS;
  for (;;) {
    const data: BulkDetail = await ask("showBulk", { id });
    if (data.endedAt !== null || data.status === "paused")
      return { data, text: shownBulk(data) };
    if (performance.now() > until)
      return { data, text: `${shownBulk(data)}\n\n${goesOn(id)}` };
    await delay(LOOK_MS);
  }
}

const goesOn = (id: string): string =>
  `The operation continues, even if you close this terminal. dlq bulk ${id} shows the progress, dlq stop ${id} stops it.`;

function bulkIdOf({ id, verb }: Arguments): string {
  if (isId(id)) return id;
  throw new UsageError(
    `dlq ${String(verb)} needs the id of a bulk operation (a UUID); \`dlq bulk\` shows them.`,
  );
}

const bulkVerbs: Record<string, (ask: Ask, args: Arguments) => Promise<Output>> = {
  bulk: (ask, args) =>
    args.id === undefined
      ? asked(ask("listBulk", pagingOf(args)), shownBulks)
      : asked(ask("showBulk", { id: bulkIdOf(args) }), shownBulk),
  letters: (ask, args) => {
    const outcome = defined({ outcome: stringOption(args, "outcome") });
    return asked(
      ask("listBulkLetters", { id: bulkIdOf(args), ...outcome, ...pagingOf(args) }),
      shownBulkLetters,
    );
  },
  pause: (ask, args) => asked(ask("pauseBulk", { id: bulkIdOf(args) }), shownBulk),
  resume: (ask, args) => asked(ask("resumeBulk", { id: bulkIdOf(args) }), shownBulk),
  stop: (ask, args) => asked(ask("stopBulk", { id: bulkIdOf(args) }), shownBulk),
};

const stageOf = (args: Arguments) =>
  defined({
    rate: numberOption(args, "rate"),
    canary: integerOption(args, "canary"),
    stopAfterFailures: integerOption(args, "stopAfterFailures"),
  });

export const bulkCommands: BulkCommands = {
  start: (ask, args, many) =>
    bulk(
      ask,
      args,
      many.verb === "replay"
        ? { ...many, options: { ...many.options, ...stageOf(args) } }
        : many,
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
