/** Parses the arguments of `npm run bench`. */
import { parseArgs } from "node:util";
import { StartError } from "../../../../cli/terminal/say.ts";

export interface BenchOptions {
  readonly rounds: number;
  /** True with `--quick`, which runs one short round. */
  readonly quick: boolean;
  /** A commit, or a folder with an installed copy of the product, that is measured too and compared with this code. */
  readonly against?: string;
  /** How long the benchmarks with a steady load report tickets, in minutes. */
  readonly minutes: number;
  /** For the benchmark `backlog`: the numbers of unpublished outbox rows with which the relay is measured. */
  readonly backlog: readonly number[];
  /** For the benchmark `backlog`: the number of already published rows that one variant has in its outbox. */
  readonly published: number;
  /** Whether Debezium Server is measured too. It can be turned off, because it needs Java. */
  readonly debezium: boolean;
}

export interface Arguments extends BenchOptions {
  /** The benchmarks to run. An empty list selects those of docs/contributors/performance.md. */
  readonly ids: readonly string[];
  readonly save: boolean;
  /** True with `--page`, which measures nothing and only writes the performance page from the saved results. */
  readonly page?: true;
}

const DEFAULT_PRESET = {
  rounds: "3",
  minutes: "0.1",
  backlog: "10000,100000,1000000",
  published: "1000000",
};
/**
 * The defaults with `--save`. Results that will be published get five rounds instead of three, although the run then
 * takes more than 15 minutes.
 */
const SAVE_PRESET = { ...DEFAULT_PRESET, rounds: "5" };
/** The defaults with `--quick`. Such a run only shows that the benchmarks work, and is too short for reliable figures. */
const QUICK_PRESET = {
  rounds: "1",
  minutes: "0.1",
  backlog: "1000,10000",
  published: "20000",
};

/**
 * Parses and validates the command-line arguments.
 * @throws StartError if an argument is invalid, with a hint at the valid values
 */
export function parseArguments(
  args: readonly string[],
  knownIds: readonly string[],
): Arguments {
  const { values, positionals } = parseOrThrow(args);
  const preset = values.quick ? QUICK_PRESET : values.save ? SAVE_PRESET : DEFAULT_PRESET;
  const settings = { ...preset, ...values } as typeof DEFAULT_PRESET;
  return {
    ids: positionals.map((name) => findBenchId(name, knownIds)),
    quick: values.quick === true,
    ...(values.against !== undefined && { against: values.against }),
    save: values.save === true,
    ...(values.page && { page: true }),
    debezium: values["no-debezium"] !== true,
    rounds: parseNumberOption("rounds", settings.rounds, 1, 100, true),
    minutes: parseNumberOption("minutes", settings.minutes, 0.05, 24 * 60, false),
    backlog: settings.backlog
      .split(",")
      .map((text) => parseNumberOption("backlog", text, 1_000, 100_000_000, true)),
    published: parseNumberOption("published", settings.published, 0, 100_000_000, true),
  };
}

function parseOrThrow(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        against: { type: "string" },
        rounds: { type: "string" },
        minutes: { type: "string" },
        backlog: { type: "string" },
        published: { type: "string" },
        quick: { type: "boolean" },
        save: { type: "boolean" },
        page: { type: "boolean" },
        "no-debezium": { type: "boolean" },
      },
    });
  } catch (error) {
    throw new StartError(
      (error as Error).message.replace(/\.$/, ""),
      "see the head of test/proof/bench/run.ts for the options",
    );
  }
}

function findBenchId(name: string, knownIds: readonly string[]): string {
  const found = knownIds.find((id) => id.toLowerCase() === name.toLowerCase());
  if (!found)
    throw new StartError(
      `There is no benchmark ${name}`,
      `one of ${knownIds.join(", ")}`,
    );
  return found;
}

function parseNumberOption(
  name: string,
  text: string,
  min: number,
  max: number,
  mustBeInteger: boolean,
): number {
  const value = Number(text);
  const isValid =
    text.trim() !== "" &&
    value >= min &&
    value <= max &&
    (!mustBeInteger || Number.isInteger(value));
  if (isValid) return value;
  const kind = mustBeInteger ? "a whole number" : "a number";
  throw new StartError(
    `--${name} must be ${kind} from ${min} to ${max}`,
    `for example --${name} ${DEFAULT_PRESET[name as never]}`,
  );
}
