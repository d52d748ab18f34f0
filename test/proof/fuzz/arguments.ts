/** Parses the command line of `npm run fuzz`. */
import { parseArgs } from "node:util";
import { StartError } from "../../../cli/terminal/say.ts";

/**
 * The fuzzers in the order in which they run, with their default number of cases. `limits` has no such number, because
 * it sends a fixed set of requests.
 */
export const DEFAULT_CASE_COUNTS = {
  decoder: 100_000,
  rest: 20_000,
  consumer: 100_000,
  limits: undefined,
} as const;
export type FuzzerName = keyof typeof DEFAULT_CASE_COUNTS;

export interface FuzzArguments {
  parts: readonly FuzzerName[];
  getCaseCount: (part: Exclude<FuzzerName, "limits">) => number;
  seed: number;
  /** If set, only the API operations whose id contains this string are tested. */
  only: string | undefined;
}

const USAGE_HINT = `name some of ${Object.keys(DEFAULT_CASE_COUNTS).join(", ")}, or nothing for all; --cases N, --seed N, --only <operation>`;
const options = {
  cases: { type: "string" },
  seed: { type: "string" },
  only: { type: "string" },
} as const;

/**
 * Returns the options that the command line gives, with defaults for the others.
 * @throws StartError if an argument is invalid
 */
export function readArguments(args = process.argv.slice(2)): FuzzArguments {
  const { values, positionals } = parseCommandLine(args);
  const unknownName = positionals.find((name) => !(name in DEFAULT_CASE_COUNTS));
  if (unknownName !== undefined)
    throw new StartError(`There is no "${unknownName}" to fuzz`, USAGE_HINT);
  const cases = parseWholeNumber("cases", values.cases);
  return {
    parts: (Object.keys(DEFAULT_CASE_COUNTS) as FuzzerName[]).filter(
      (name) => positionals.length === 0 || positionals.includes(name),
    ),
    getCaseCount: (part) => cases ?? DEFAULT_CASE_COUNTS[part],
    seed: parseWholeNumber("seed", values.seed) ?? Math.floor(Math.random() * 1e9),
    only: values.only,
  };
}

function parseCommandLine(args: string[]) {
  try {
    return parseArgs({ args, allowPositionals: true, options });
  } catch (error) {
    throw new StartError(
      (error as Error).message.split(". ", 1)[0] as string,
      USAGE_HINT,
    );
  }
}

function parseWholeNumber(name: string, text: string | undefined): number | undefined {
  if (text === undefined || /^[1-9]\d{0,8}$/.test(text))
    return text === undefined ? undefined : Number(text);
  throw new StartError(`--${name} is "${text}"`, "give a whole number");
}
