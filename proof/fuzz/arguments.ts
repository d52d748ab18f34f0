/** Parses the command line. */
import { parseArgs } from "node:util";
import { StartError } from "../../cli/terminal/say.ts";

/** The fuzzers in running order, with their default number of cases. `limits` has the same requests in every run. */
export const PARTS = {
  decoder: 100_000,
  rest: 20_000,
  consumer: 100_000,
  limits: undefined,
} as const;
export type Part = keyof typeof PARTS;

export interface Wanted {
  parts: readonly Part[];
  casesOf: (part: Exclude<Part, "limits">) => number;
  seed: number;
  /** A substring that selects operations by id. */
  only: string | undefined;
}

const REMEDY = `name some of ${Object.keys(PARTS).join(", ")}, or nothing for all; --cases N, --seed N, --only <operation>`;
const options = {
  cases: { type: "string" },
  seed: { type: "string" },
  only: { type: "string" },
} as const;

/** @throws StartError listing the valid arguments */
export function readArguments(given = process.argv.slice(2)): Wanted {
  const { values, positionals } = parsed(given);
  const unknown = positionals.find((one) => !(one in PARTS));
  if (unknown !== undefined)
    throw new StartError(`There is no "${unknown}" to fuzz`, REMEDY);
  const cases = wholeNumber("cases", values.cases);
  return {
    parts: (Object.keys(PARTS) as Part[]).filter(
      (one) => positionals.length === 0 || positionals.includes(one),
    ),
    casesOf: (part) => cases ?? PARTS[part],
    seed: wholeNumber("seed", values.seed) ?? Math.floor(Math.random() * 1e9),
    only: values.only,
  };
}

function parsed(args: string[]) {
  try {
    return parseArgs({ args, allowPositionals: true, options });
  } catch (error) {
    throw new StartError((error as Error).message.split(". ", 1)[0] as string, REMEDY);
  }
}

function wholeNumber(name: string, text: string | undefined): number | undefined {
  if (text === undefined || /^[1-9]\d{0,8}$/.test(text))
    return text === undefined ? undefined : Number(text);
  throw new StartError(`--${name} is "${text}"`, "give a whole number");
}
