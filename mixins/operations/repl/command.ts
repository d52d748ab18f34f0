/** The structure of REPL commands, and what they share: options, `--json`, and clear errors. */
import { userInfo } from "node:os";
import type { ServiceBroker } from "moleculer";

export interface Arguments {
  /** Options by their long name in camel case, and positional arguments by name. */
  options: Record<string, unknown>;
  [name: string]: unknown;
}

/** The words that can follow a command's name. */
export interface Completable {
  name: string;
  /** Long options, such as `--status`. */
  options: readonly string[];
  /** Words that can follow `before`, the words after the command's name. */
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
  /** @param args `Arguments`, which Moleculer's types describe as a list of strings */
  action(broker: ServiceBroker, args: object): Promise<void>;
}

/** A command that asks a question and formats the answer. */
export interface CommandDef {
  command: string;
  description: string;
  /** A complete command, shown in the help. */
  example: string;
  options?: { option: string; description: string }[];
  /** Words for tab completion. */
  words?: Completable["words"];
  run(ask: Ask, args: Arguments): Promise<Output>;
}

export interface Output {
  /** The unformatted answer for `--json`. */
  data: unknown;
  text: string;
}

/** Calls an action, or asks a question to the whole cluster, whose name has no dot. */
export type Ask = (action: string, params?: object, meta?: object) => Promise<never>;

/** A mistake in the command line, shown without further details. */
export class UsageError extends Error {}

/** The user of the terminal, who appears in the audit log. */
export const operatorId = (): string => `operator:${userInfo().username}`;

/** @throws UsageError with the valid verbs */
export function verbOf<V>(
  verbs: Readonly<Record<string, V>>,
  command: string,
  { verb }: Arguments,
): V {
  const found = Object.hasOwn(verbs, String(verb)) ? verbs[String(verb)] : undefined;
  if (!found)
    throw new UsageError(
      `${command} has no verb ${String(verb)}; it has ${Object.keys(verbs).join(", ")}.`,
    );
  return found;
}

export const stringOption = (
  { options }: Arguments,
  name: string,
): string | undefined => {
  const value = options[name];
  if (value === undefined) return undefined;
  if (typeof value === "boolean" || value === "")
    throw new UsageError(`--${kebab(name)} needs a value.`);
  return String(value);
};

const readNumber =
  (form: RegExp, wanted: string) =>
  (args: Arguments, name: string): number | undefined => {
    const value = stringOption(args, name);
    if (value === undefined) return undefined;
    if (!form.test(value))
      throw new UsageError(`--${kebab(name)} must be ${wanted}, not ${value}.`);
    return Number(value);
  };
export const integerOption = readNumber(/^\d+$/, "a whole number");
export const numberOption = readNumber(/^\d+(\.\d+)?$/, "a number");

export const jsonOption = (args: Arguments, name: string): object | undefined => {
  const value = stringOption(args, name);
  if (value === undefined) return undefined;
  try {
    const parsed: unknown = JSON.parse(value);
    if (typeof parsed === "object" && parsed !== null) return parsed;
  } catch {
    // Reported below.
  }
  throw new UsageError(
    `--${kebab(name)} must be a JSON object in single quotes, for example '{"title":"Lift"}'.`,
  );
};

export const pagingOf = (args: Arguments) =>
  defined({ cursor: stringOption(args, "cursor"), limit: integerOption(args, "limit") });

export const kebab = (name: string): string =>
  name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** Removes undefined fields. */
export const defined = <T extends object>(fields: T): Partial<T> =>
  Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined),
  ) as Partial<T>;

export const asked = async <T>(
  question: Promise<never>,
  show: (answer: T) => string,
): Promise<Output> => {
  const data: T = await question;
  return { data, text: show(data) };
};

const JSON_OPTION = {
  option: "--json",
  description: "Print the answer as JSON",
};

const toTerminal = (text: string): void => console.log(text);

export function commandOf(
  def: CommandDef,
  askOf: (broker: ServiceBroker) => Ask,
  print: (text: string) => void = toTerminal,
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
    async action(broker, given) {
      const args = given as Arguments;
      try {
        const { data, text } = await def.run(askOf(broker), args);
        print(args.options.json ? JSON.stringify(data, null, 2) : text);
      } catch (error) {
        print(explained(error, def));
      }
    },
  };
}

const firstWord = (text: string): string => text.split(" ", 1)[0] as string;

interface Known {
  code?: unknown;
  name?: string;
  message?: string;
  data?: { errors?: { path?: string; message?: string }[] };
}

/** Formats an error as one sentence with the invalid fields, without a stack trace. */
function explained(error: unknown, { example }: Pick<CommandDef, "example">): string {
  const { code, name, message = String(error), data } = (error ?? {}) as Known;
  if (error instanceof UsageError) return `Error: ${message}\nFor example: ${example}`;
  if (name === "ServiceNotFoundError" || name === "ServiceNotAvailableError") {
    return `Error: no service in this cluster answers this (${message}). See \`nodes\` and \`services\`.`;
  }
  const fields = (data?.errors ?? [])
    .map((field) => `\n  ${field.path || "/"} ${field.message}`)
    .join("");
  const known = typeof code === "string" ? ` (${code})` : "";
  return `Error${known}: ${message}${fields}`;
}
