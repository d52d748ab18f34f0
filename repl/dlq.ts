/** The library's `dlq`, with the bulk operations of ops. */
import {
  type Arguments,
  defined,
  dlqWith,
  integerOption,
  numberOption,
} from "#backbone/repl";
import { bulk, bulkVerbs } from "./bulk.ts";
import { replCommand } from "./command.ts";

const stageOf = (args: Arguments) =>
  defined({
    rate: numberOption(args, "rate"),
    canary: integerOption(args, "canary"),
    stopAfterFailures: integerOption(args, "stopAfterFailures"),
  });

export const dlq = replCommand(
  dlqWith({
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
      const { items }: { items: { id: string }[] } = await ask("ops.listBulk", {});
      return items.map(({ id }) => id);
    },
    description:
      "Without an id, replay, discard and restore apply to all matching letters: they count first and run with " +
      "--confirm. bulk, letters, pause, resume and stop control them.",
    options: [
      {
        option: "--until <moment>",
        description:
          "bulk: only letters that were dead at this time (shown by the count)",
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
  }),
);
