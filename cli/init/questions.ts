/** The options of `init`. At a terminal, it asks for those that are missing. */
import { statSync } from "node:fs";
import { isIP } from "node:net";
import { createInterface } from "node:readline/promises";
import { parseArgs } from "node:util";
import { partOf } from "#backbone/basics";
import { SettingsError, type Source } from "#shared/settings/env";
import { readEnv } from "../../services/settings.ts";
import { StartError, warn } from "../terminal/say.ts";

const text = { type: "string" } as const;
/** The options that become settings. */
export const SETTING_OPTIONS = {
  url: text,
  admin: text,
  smtp: text,
  from: text,
  port: text,
  mongo: text,
  amqp: text,
};
/** A restore can repeat the deletion of accounts for this many days. */
const MOST_KEPT = 30;

export type Options = ReturnType<typeof parseOptions>;

/** @throws StartError */
export function parseOptions(args: string[]) {
  const { values } = parseArgs({
    args,
    options: {
      ...SETTING_OPTIONS,
      listen: text,
      certificate: text,
      key: text,
      backups: { ...text, default: "backups" },
      keep: { ...text, default: "14" },
      "keep-data": { type: "boolean", default: false },
    },
  });
  const { keep, port, listen, certificate, key } = values;
  if (!/^[1-9]\d?$/.test(keep) || Number(keep) > MOST_KEPT)
    throw new StartError(`--keep is ${keep}`, `use 1 to ${MOST_KEPT} nightly backups`);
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

/** A key is often in a folder that only the proxy may open. */
function isMissing(file: string): boolean {
  try {
    return !statSync(file).isFile();
  } catch (error) {
    return partOf(error, "code") !== "EACCES";
  }
}

function findFault(settings: Source): string | undefined {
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
        ? findFault({ PUBLIC_URL })
        : "the address must be https:// and a host name",
  },
  admin: {
    prompt: "E-mail address of the first administrator",
    check: (ADMIN_EMAIL: string) => findFault({ ADMIN_EMAIL }),
  },
  smtp: {
    prompt: "Mail server, such as smtp://user:password@mail.example.com:587, or none",
    check: (SMTP_URL: string) =>
      SMTP_URL === "none" ? undefined : findFault({ SMTP_URL }),
  },
  from: {
    prompt: "Sender of the e-mails, such as Elm Court <office@example.com>",
    check: (SMTP_FROM: string) => findFault({ SMTP_FROM }),
  },
};

/** undefined: nobody is there to answer. */
export type Ask = ((prompt: string) => Promise<string>) | undefined;

export async function askAtTerminal(prompt: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  return (await terminal.question(`${prompt}: `).finally(() => terminal.close())).trim();
}

/** A wrong answer is asked for again. @throws StartError for a wrong or missing option */
export async function getAnswer(
  name: keyof typeof QUESTIONS,
  options: Options,
  ask: Ask,
): Promise<string> {
  const { prompt, check } = QUESTIONS[name];
  const given = options[name]?.trim();
  if (given) {
    const fault = check(given);
    if (fault)
      throw new StartError(`--${name}: ${fault}`, "correct it; nothing was written");
    return given;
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
