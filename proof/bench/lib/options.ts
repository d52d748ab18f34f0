/** Parses the arguments of `npm run bench`. */
import { parseArgs } from "node:util";
import { StartError } from "../../../cli/terminal/say.ts";

export interface BenchOptions {
  readonly rounds: number;
  /** One short round is asked for. */
  readonly quick: boolean;
  /** A commit or an installed folder, whose product is measured beside this one. */
  readonly against?: string;
  /** A steady load of tickets lasts this long. */
  readonly minutes: number;
  /** `backlog` starts the relay with these numbers of waiting rows. */
  readonly backlog: readonly number[];
  /** `backlog` keeps this many published rows in the outbox. */
  readonly published: number;
  /** Debezium is optional, because it needs Java. */
  readonly debezium: boolean;
}

export interface Arguments extends BenchOptions {
  /** An empty list selects the benchmarks of docs/contributors/performance.md. */
  readonly ids: readonly string[];
  readonly save: boolean;
  /** Only the page is written, from the saved results. */
  readonly page?: true;
}

const FULL = {
  rounds: "3",
  minutes: "0.1",
  backlog: "10000,100000,1000000",
  published: "1000000",
};
/** Figures that are kept get more rounds than fit into a quarter of an hour. */
const SAVED = { ...FULL, rounds: "5" };
/** A quick run only shows that everything works; its figures mean little. */
const QUICK = { rounds: "1", minutes: "0.1", backlog: "1000,10000", published: "20000" };

/** @param formerly the present name for each earlier one @throws StartError that names the valid values */
export function readArguments(
  args: readonly string[],
  known: readonly string[],
  formerly: Readonly<Record<string, string>> = {},
): Arguments {
  const { values, positionals } = parsed(args);
  const preset = values.quick ? QUICK : values.save ? SAVED : FULL;
  const given = { ...preset, ...values } as typeof FULL;
  return {
    ids: positionals.map((name) => idOf(formerly[name.toUpperCase()] ?? name, known)),
    quick: values.quick === true,
    ...(values.against !== undefined && { against: values.against }),
    save: values.save === true,
    ...(values.page && { page: true }),
    debezium: values["no-debezium"] !== true,
    rounds: numberOf("rounds", given.rounds, 1, 100, true),
    minutes: numberOf("minutes", given.minutes, 0.05, 24 * 60, false),
    backlog: given.backlog
      .split(",")
      .map((text) => numberOf("backlog", text, 1_000, 100_000_000, true)),
    published: numberOf("published", given.published, 0, 100_000_000, true),
  };
}

function parsed(args: readonly string[]) {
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
      "see the head of proof/bench/run.ts for the options",
    );
  }
}

function idOf(name: string, known: readonly string[]): string {
  const found = known.find((id) => id.toLowerCase() === name.toLowerCase());
  if (!found)
    throw new StartError(`There is no benchmark ${name}`, `one of ${known.join(", ")}`);
  return found;
}

function numberOf(
  name: string,
  text: string,
  min: number,
  max: number,
  whole: boolean,
): number {
  const value = Number(text);
  const fits =
    text.trim() !== "" &&
    value >= min &&
    value <= max &&
    (!whole || Number.isInteger(value));
  if (fits) return value;
  const kind = whole ? "a whole number" : "a number";
  throw new StartError(
    `--${name} must be ${kind} from ${min} to ${max}`,
    `for example --${name} ${FULL[name as never]}`,
  );
}
