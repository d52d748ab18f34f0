/** Creates the contents of the `.env` file for a new installation. */
import { randomBytes } from "node:crypto";
import { parseEnv } from "node:util";
import { generateVAPIDKeys } from "web-push";
import { canonicalEmail } from "#shared/formats/email";
import { generatePassword } from "../installation/secrets.ts";
import { findFreePort } from "../system/ports.ts";
import { StartError } from "../terminal/say.ts";
import { type Ask, getAnswer, type Options } from "./questions.ts";

export async function createSettings(
  options: Options,
  ask: Ask,
): Promise<Record<string, string>> {
  const url = await getAnswer("url", options, ask);
  const admin = canonicalEmail(await getAnswer("admin", options, ask));
  const smtp = await getAnswer("smtp", options, ask);
  const vapidKeys = generateVAPIDKeys();
  return {
    NODE_ENV: "production",
    PUBLIC_URL: new URL(url).origin,
    PORT: options.port ?? String(await findFreePort(3_000)),
    TRUST_PROXY: "true",
    HSTS_SECONDS: String(365 * 86_400),
    ...(options.mongo && { MONGO_URL: options.mongo }),
    ...(options.amqp && { AMQP_URL: options.amqp }),
    ...(smtp !== "none" && {
      SMTP_URL: smtp,
      SMTP_FROM: await getAnswer("from", options, ask),
    }),
    ADMIN_EMAIL: admin,
    ADMIN_PASSWORD: generatePassword(),
    SECRETS_KEY: randomBytes(32).toString("base64"),
    VAPID_PUBLIC_KEY: vapidKeys.publicKey,
    VAPID_PRIVATE_KEY: vapidKeys.privateKey,
    VAPID_SUBJECT: `mailto:${admin}`,
  };
}

export const renderSettings = (settings: Record<string, string>): string =>
  [
    "# Backups do not contain this file, and a restore needs it: keep a copy in a safe place.",
    "# The package's .env.example explains all settings. After a change: sudo systemctl restart residents",
    ...Object.entries(settings).map(([name, value]) => renderLine(name, value)),
    "",
  ].join("\n");

/**
 * Formats one line of `.env`. The format has no escape sequences, so this tries no quotes and then each kind of quotes,
 * until the value is parsed back unchanged.
 */
function renderLine(name: string, value: string): string {
  const line = ["", "'", '"', "`"]
    .map((quote) => `${name}=${quote}${value}${quote}`)
    .find((candidate) => parseEnv(candidate)[name] === value);
  if (!line)
    throw new StartError(`${name} can't be written to .env`, "leave out its quotes");
  return line;
}
