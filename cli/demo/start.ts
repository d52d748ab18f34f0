/** The demo's part of a start. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { partOf } from "#backbone/basics";
import type { Env } from "#shared/settings/env";
import { say, warn } from "../terminal/say.ts";
import { demoAccounts, demoPassword, OBSERVER, seedDemo } from "./demo.ts";
import { PENDING_FILE, scheduleHistory } from "./pending.ts";

/** The demo accounts are verified with the stored e-mails, so there must be no mail server. */
const hasDemo = (env: Env): boolean =>
  env.NODE_ENV === "development" && env.SEED_DEMO && !env.SMTP_URL;

export function demoLoginsOf(env: Env, dataDir: string): NodeJS.ProcessEnv {
  if (!hasDemo(env)) return {};
  const password = demoPassword(dataDir);
  const logins = [...demoAccounts, OBSERVER].map(
    ({ role, email }) => `${role}:${email}:${password}`,
  );
  return { DEMO_LOGINS: logins.join(",") };
}

export async function demoOf(
  env: Env,
  url: string,
  dataDir: string,
  adminPassword: string,
): Promise<string[][]> {
  if (!hasDemo(env)) return [];
  const password = demoPassword(dataDir);
  try {
    const made = await seedDemo({
      url,
      admin: { email: env.ADMIN_EMAIL, password: adminPassword },
      password,
      hasHistory: true,
    });
    if (made) {
      scheduleHistory(dataDir);
      say(
        "demo building: created; more flats, tickets and fees follow (SEED_DEMO=false disables it)",
      );
    }
  } catch (error) {
    warn(
      `The demo building could not be created: ${error instanceof Error ? error.message : String(error)}`,
    );
    return [];
  }
  return [...demoAccounts, OBSERVER].map(({ role, email }) => [
    `demo ${role}`,
    `${email}  password ${password}`,
  ]);
}

/** @param node how a node is started; its environment names the servers */
export async function completeDemo(
  env: Env,
  url: string,
  dataDir: string,
  node: { flags: readonly string[]; env: NodeJS.ProcessEnv | undefined },
  stopped: Promise<void>,
): Promise<void> {
  const pending = join(dataDir, PENDING_FILE);
  if (!hasDemo(env) || !existsSync(pending)) return;
  const stop = new AbortController();
  void stopped.then(() => stop.abort());
  const script = fileURLToPath(new URL("./complete.ts", import.meta.url));
  try {
    await promisify(execFile)(process.execPath, [...node.flags, script, url, dataDir], {
      env: node.env,
      signal: stop.signal,
    });
    say(
      "demo building: complete, with a second one and three months of tickets, fees and payments",
    );
    say(`the way of a ticket's event: ${url}/console?demo#/newest/ticket.created`);
  } catch (error) {
    // Ctrl-C reaches that process too, and perhaps first.
    if (stop.signal.aborted || partOf(error, "signal") === "SIGINT") return;
    warn(
      `The demo building is incomplete. The next start continues it, unless you delete ${pending}. ${String(partOf(error, "stderr") || error).trim()}`,
    );
  }
}
