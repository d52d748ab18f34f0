/**
 * The types of REPL commands, and the code that all commands share: reading options, the option `--json`, and printing
 * errors.
 */
import { userInfo } from "node:os";
import type { ServiceBroker } from "moleculer";
import { getField } from "../../../base/util/values/get-field.ts";

export interface Arguments {
  /**
   * The options by their long name in camel case, such as `eventType`. Positional arguments are properties next to
   * `options`.
   */
  options: Record<string, unknown>;
  [name: string]: unknown;
}

/** What tab completion needs to know about a command. */
export interface Completable {
  name: string;
  /** The command's long options, such as `--status`. */
  options: readonly string[];
  /**
   * Returns the candidates for the next word. `before` has the words that were already typed after the command's name.
   */
  words?: (
    before: readonly string[],
    ask: Ask,
  ) => Promise<readonly string[]> | readonly string[];
}

/** A custom command of moleculer-repl. */
export interface ReplCommand {
  command: string;
  description: string;
  options: { option: string; description: string }[];
  completable: Completable;
  /**
   * Runs the command.
   * @param args an `Arguments` object. It is declared as `object`, because Moleculer's types describe it as a list of
   * strings.
   */
  action(broker: ServiceBroker, args: object): Promise<void>;
}

/** The definition of a REPL command, which sends a request to the cluster and formats the response. */
export interface CommandDef {
  command: string;
  description: string;
  /** A complete example of the command, which is shown in the help. */
  example: string;
  options?: { option: string; description: string }[];
  /** Returns the candidates for tab completion. */
  words?: Completable["words"];
  run(ask: Ask, args: Arguments): Promise<Output>;
}

export interface Output {
  /** The unformatted response, which is printed with `--json`. */
  data: unknown;
  text: string;
}

/**
 * Sends a request to the cluster. A name with a dot is an action, such as `relay.status`. A name without a dot, such as
 * `listDeadLetters`, may call several services.
 */
export type Ask = (action: string, params?: object, meta?: object) => Promise<never>;

/** A mistake in the typed command. The REPL prints its message and an example of the command. */
export class UsageError extends Error {}

/** Returns the name under which the audit log records the user of this terminal, such as `operator:ana`. */
export const operatorId = (): string => `operator:${userInfo().username}`;

/**
 * Returns the entry of `verbs` for the verb that was typed, such as `list` in `dlq list`.
 * @throws UsageError for an unknown verb. Its message lists the valid verbs.
 */
export function selectVerb<V>(
  verbs: Readonly<Record<string, V>>,
  command: string,
  { verb }: Arguments,
): V {
  const handler = Object.hasOwn(verbs, String(verb)) ? verbs[String(verb)] : undefined;
  if (!handler)
    throw new UsageError(
      `${command} has no verb ${String(verb)}; it has ${Object.keys(verbs).join(", ")}.`,
    );
  return handler;
}

export const stringOption = (
  { options }: Arguments,
  name: string,
): string | undefined => {
  const value = options[name];
  if (value === undefined) return undefined;
  if (typeof value === "boolean" || value === "")
    throw new UsageError(`--${toKebabCase(name)} needs a value.`);
  return String(value);
};

const createNumberReader =
  (pattern: RegExp, expectedForm: string) =>
  (args: Arguments, name: string): number | undefined => {
    const value = stringOption(args, name);
    if (value === undefined) return undefined;
    if (!pattern.test(value))
      throw new UsageError(
        `--${toKebabCase(name)} must be ${expectedForm}, not ${value}.`,
      );
    return Number(value);
  };
export const integerOption = createNumberReader(/^\d+$/, "a whole number");
export const numberOption = createNumberReader(/^\d+(\.\d+)?$/, "a number");

export const jsonOption = (args: Arguments, name: string): object | undefined => {
  const value = stringOption(args, name);
  if (value === undefined) return undefined;
  try {
    const parsed: unknown = JSON.parse(value);
    if (typeof parsed === "object" && parsed !== null) return parsed;
  } catch {
    // Invalid JSON gets the same UsageError below as JSON that is not an object.
  }
  throw new UsageError(
    `--${toKebabCase(name)} must be a JSON object in single quotes, for example '{"title":"Lift"}'.`,
  );
};

const RELATIVE_TIME = /^(\d+)([mhd])$/;
const UNIT_MS = { m: 60_000, h: 3_600_000, d: 24 * 3_600_000 } as const;

/**
 * Reads an option that is either a time, such as `2026-11-27T10:00:00Z`, or a duration before now, such as `90m`, `2h`
 * or `3d`.
 * @returns the time in ISO 8601, or undefined if the option is not given
 */
export function readTimeOption(
  args: Arguments,
  name: string,
  now: number,
): string | undefined {
  const value = stringOption(args, name);
  if (value === undefined) return undefined;
  const relative = RELATIVE_TIME.exec(value);
  const time = relative
    ? now - Number(relative[1]) * UNIT_MS[relative[2] as keyof typeof UNIT_MS]
    : Date.parse(value);
  if (Number.isNaN(time))
    throw new UsageError(
      `--${name} must be a time such as 2026-11-27T10:00:00Z, or 90m, 2h, 3d ago; not ${value}.`,
    );
  return new Date(time).toISOString();
}

/** Quotes a value for a command that the operator is asked to type. */
export const quoteIfNeeded = (value: string): string =>
  /^[\w.:-]+$/.test(value) ? value : value.includes("'") ? `"${value}"` : `'${value}'`;

export const readPagingOptions = (args: Arguments) =>
  omitUndefined({
    cursor: stringOption(args, "cursor"),
    limit: integerOption(args, "limit"),
  });

export const toKebabCase = (name: string): string =>
  name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** Returns a copy of an object without the fields whose value is undefined. */
export const omitUndefined = <T extends object>(fields: T): Partial<T> =>
  Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined),
  ) as Partial<T>;

export const toOutput = async <T>(
  request: Promise<never>,
  format: (response: T) => string,
): Promise<Output> => {
  const data: T = await request;
  return { data, text: format(data) };
};

const JSON_OPTION = {
  option: "--json",
  description: "Print the answer as JSON",
};

const printToTerminal = (text: string): void => console.log(text);

export function createReplCommand(
  def: CommandDef,
  createAsk: (broker: ServiceBroker) => Ask,
  print: (text: string) => void = printToTerminal,
): ReplCommand {
  const options = [...(def.options ?? []), JSON_OPTION];
  return {
    command: def.command,
    description: `${def.description} For example: ${def.example}`,
    options,
    completable: {
      name: firstWord(def.command),
      options: ["--help", ...options.map(({ option }) => firstWord(option))],
      ...(def.words && { words: def.words }),
    },
    async action(broker, rawArgs) {
      const args = rawArgs as Arguments;
      try {
        const { data, text } = await def.run(createAsk(broker), args);
        print(args.options.json ? JSON.stringify(data, null, 2) : text);
      } catch (error) {
        print(formatError(error, def));
      }
    },
  };
}

const firstWord = (text: string): string => text.split(" ", 1)[0] as string;

interface ErrorFields {
  code?: unknown;
  message?: string;
  data?: { errors?: { path?: string; message?: string }[] };
}

/** Returns whether a call has failed because no running node has the action. */
const isActionMissing = (error: unknown): boolean =>
  /^ServiceNot(Found|Available)Error$/.test(String(getField(error, "name")));

/** Formats an error for the terminal: its message, followed by any invalid fields, but without a stack trace. */
function formatError(error: unknown, { example }: Pick<CommandDef, "example">): string {
  const { code, message = String(error), data } = (error ?? {}) as ErrorFields;
  if (error instanceof UsageError) return `Error: ${message}\nFor example: ${example}`;
  if (isActionMissing(error)) {
    return `Error: no service in this cluster answers this (${message}). See \`nodes\` and \`services\`.`;
  }
  const fields = (data?.errors ?? [])
    .map((field) => `\n  ${field.path || "/"} ${field.message}`)
    .join("");
  const codeSuffix = typeof code === "string" ? ` (${code})` : "";
  return `Error${codeSuffix}: ${message}${fields}`;
}
