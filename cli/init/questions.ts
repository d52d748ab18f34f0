/** Parses the options of `residents init`. In a terminal, the user is prompted for required options that are missing. */
import { statSync } from "node:fs";
import { isIP } from "node:net";
import { createInterface } from "node:readline/promises";
import { parseArgs } from "node:util";
import { getField } from "#backbone/basics";
import { SettingsError, type Source } from "#shared/settings/env";
import { readEnv } from "../../services/settings.ts";
import { StartError, warn } from "../terminal/say.ts";

const stringOption = { type: "string" } as const;
/** The options whose values are written to `.env`. */
export const SETTING_OPTIONS = {
  url: stringOption,
  admin: stringOption,
  smtp: stringOption,
  from: stringOption,
  port: stringOption,
  mongo: stringOption,
  amqp: stringOption,
};
/**
 * The upper limit for `--keep`, the number of nightly backups. A restore repeats the account deletions that happened
 * after the backup, but by default these are recorded for only 30 days. Restoring an older backup would bring deleted
 * accounts back.
 */
const MAX_KEPT_BACKUPS = 30;

export type Options = ReturnType<typeof parseOptions>;

/**
 * Parses and validates the command line of `init`.
 * @throws StartError if an option is invalid
 */
export function parseOptions(args: string[]) {
  const { values } = parseArgs({
    args,
    options: {
      ...SETTING_OPTIONS,
      listen: stringOption,
      certificate: stringOption,
      key: stringOption,
      backups: { ...stringOption, default: "backups" },
      keep: { ...stringOption, default: "14" },
      "keep-data": { type: "boolean", default: false },
    },
  });
  const { keep, port, listen, certificate, key } = values;
  if (!/^[1-9]\d?$/.test(keep) || Number(keep) > MAX_KEPT_BACKUPS)
    throw new StartError(
      `--keep is ${keep}`,
      `use 1 to ${MAX_KEPT_BACKUPS} nightly backups`,
    );
  if (port !== undefined && !(Number(port) >= 1_024))
    throw new StartError(
      `--port is ${port}`,
      "use 1024 or more; it is the port behind the proxy",
    );
  if (listen !== undefined && !isIP(listen))
    throw new StartError(`--listen is ${listen}`, "use an IP address of this machine");
  if (!certificate !== !key)
    throw new StartError(
      "--certificate and --key belong together",
      "give both or neither",
    );
  for (const file of [certificate, key])
    if (file && isMissing(file))
      throw new StartError(`There is no file ${file}`, "correct it; nothing was written");
  return values;
}

/**
 * Returns whether the file is missing. A file that we may not access counts as present, because a TLS key is often in a
 * folder that only the proxy may open.
 */
function isMissing(file: string): boolean {
  try {
    return !statSync(file).isFile();
  } catch (error) {
    return getField(error, "code") !== "EACCES";
  }
}

function validateSettings(settings: Source): string | undefined {
  try {
    readEnv(settings);
    return undefined;
  } catch (error) {
    if (error instanceof SettingsError) return error.faults.join("; ");
    throw error;
  }
}

const QUESTIONS = {
  url: {
    prompt: "Public address, such as https://residents.example.com",
    check: (PUBLIC_URL: string) =>
      /^https:\/\/[\w.:[\]-]+\/[^?#]*$/.test(URL.parse(PUBLIC_URL)?.href ?? "")
        ? validateSettings({ PUBLIC_URL })
        : "the address must be https:// and a host name",
  },
  admin: {
    prompt: "E-mail address of the first administrator",
    check: (ADMIN_EMAIL: string) => validateSettings({ ADMIN_EMAIL }),
  },
  smtp: {
    prompt: "Mail server, such as smtp://user:password@mail.example.com:587, or none",
    check: (SMTP_URL: string) =>
      SMTP_URL === "none" ? undefined : validateSettings({ SMTP_URL }),
  },
  from: {
    prompt: "Sender of the e-mails, such as Elm Court <office@example.com>",
    check: (SMTP_FROM: string) => validateSettings({ SMTP_FROM }),
  },
};

/** A function that prompts the user and returns the answer. It is undefined if the command doesn't run in a terminal. */
export type Ask = ((prompt: string) => Promise<string>) | undefined;

export async function askAtTerminal(prompt: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  return (await terminal.question(`${prompt}: `).finally(() => terminal.close())).trim();
}

/**
 * Returns an option's value from the command line, or else prompts the user until the answer is valid.
 * @throws StartError if the value on the command line is invalid, or if it is missing and there is no terminal
 */
export async function getAnswer(
  name: keyof typeof QUESTIONS,
  options: Options,
  ask: Ask,
): Promise<string> {
  const { prompt, check } = QUESTIONS[name];
  const optionValue = options[name]?.trim();
  if (optionValue) {
    const fault = check(optionValue);
    if (fault)
      throw new StartError(`--${name}: ${fault}`, "correct it; nothing was written");
    return optionValue;
  }
  if (!ask)
    throw new StartError(
      `--${name} is missing (${prompt})`,
      "give it, or run this at a terminal",
    );
  for (;;) {
    const answer = await ask(prompt);
    const fault = answer ? check(answer) : "an answer is needed";
    if (!fault) return answer;
    warn(fault);
  }
}
