/** Creates or continues the demo during `npm start`, and prints its accounts. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { getField } from "#backbone/basics";
import { messageOfError } from "#backbone/support";
import type { Env } from "#shared/settings/env";
import { say, warn } from "../terminal/say.ts";
import { ensureDemoPassword } from "./accounts.ts";
import { Client } from "./client.ts";
import { isUnfinished, PROGRESS_FILE, seedDemo } from "./demo.ts";
import { updateLoginsFile } from "./logins.ts";

const LOGINS_FILE = "demo-logins.json";

/**
 * Returns whether this start creates the demo. There must be no mail server, because the demo reads its accounts'
 * verification tokens from e-mails that are stored instead of sent.
 */
const hasDemo = (env: Env): boolean =>
  env.NODE_ENV === "development" && env.SEED_DEMO && !env.SMTP_URL;

/** Returns the environment variable that tells the gateway where the demo's accounts are listed. */
export const buildDemoSettings = (env: Env, dataDir: string): NodeJS.ProcessEnv =>
  hasDemo(env) ? { DEMO_LOGINS_PATH: join(dataDir, LOGINS_FILE) } : {};

export interface DemoStartOptions {
  env: Env;
  url: string;
  dataDir: string;
  adminPassword: string;
  /**
   * The Node.js flags and the environment with which the cluster's nodes are started. The child process that creates
   * the demo's past data gets them too, so that it reaches the same MongoDB and RabbitMQ.
   */
  node: { flags: readonly string[]; env: NodeJS.ProcessEnv | undefined };
  /** Aborted when the user presses Ctrl-C. */
  signal: AbortSignal;
}

/**
 * Creates the demo data that are still missing. A failure only prints a warning, because Residents works without the
 * demo.
 * @param onReady called with one printable row for each usable account, before the slow creation of the demo's past
 * data begins
 */
export async function runDemo(
  options: DemoStartOptions,
  onReady: (accounts: string[][]) => void,
): Promise<void> {
  const { env, url, dataDir, signal } = options;
  if (!hasDemo(env)) return onReady([]);
  const warnOnFailure = (message: string) => (error: unknown) => {
    // Ctrl-C is not reported as a failure. It may end the child process with SIGINT before `signal` is aborted here.
    if (!signal.aborted && getField(error, "signal") !== "SIGINT")
      warn(`${message}: ${messageOfError(getField(error, "stderr") || error).trim()}`);
    return undefined;
  };
  const refreshLogins = (isChanged: boolean) =>
    listUsableLogins(options, isChanged).catch(
      warnOnFailure("The demo accounts were not checked"),
    );

  const hasStepsLeft = (): boolean => isUnfinished(dataDir, env.OPTIONAL_SERVICES);
  const wasUnfinished = hasStepsLeft();
  const hasRunFirstSteps = await runFirstSteps(options).catch(
    warnOnFailure("The demo building is not ready"),
  );
  const accounts = await refreshLogins(wasUnfinished || hasStepsLeft());
  if (signal.aborted) return;
  onReady(accounts ?? []);
  if (!hasStepsLeft()) return;
  await runRemainingSteps(options).catch(
    warnOnFailure(
      `The demo building is incomplete. The next start continues it, unless you delete ${join(dataDir, PROGRESS_FILE)}. The cause`,
    ),
  );
  if (hasStepsLeft()) return;
  const logins = hasRunFirstSteps && accounts ? accounts : await refreshLogins(true);
  if (logins !== accounts) for (const row of logins ?? []) say(row.join(": "));
  say("demo building: complete, with a second one and three months of history");
  say(`the way of a ticket's event: ${url}/console?demo#/newest/ticket.created`);
  if (logins?.some(([name]) => name === "demo admin"))
    say(`retries and a dead letter: ${url}/console?demo#/failing-event`);
}

async function runFirstSteps({
  env,
  url,
  dataDir,
  adminPassword,
  signal,
}: DemoStartOptions): Promise<true> {
  const admin = { email: env.ADMIN_EMAIL, password: adminPassword };
  const password = ensureDemoPassword(dataDir);
  const services = env.OPTIONAL_SERVICES;
  if (
    await seedDemo({ url, admin, password, dataDir, services, hasHistory: true, signal })
  )
    say("demo building: created; its history follows (SEED_DEMO=false disables it)");
  return true;
}

async function runRemainingSteps({
  url,
  dataDir,
  node,
  signal,
}: DemoStartOptions): Promise<void> {
  const script = fileURLToPath(new URL("./complete.ts", import.meta.url));
  await promisify(execFile)(process.execPath, [...node.flags, script, url, dataDir], {
    env: node.env,
    signal,
  });
}

async function listUsableLogins(
  { url, dataDir, signal }: DemoStartOptions,
  isChanged: boolean,
): Promise<string[][]> {
  const file = join(dataDir, LOGINS_FILE);
  const password = ensureDemoPassword(dataDir);
  const logins = await updateLoginsFile(new Client(url, signal), {
    file,
    password,
    isChanged,
  });
  return logins.map(({ role, email }) => [
    `demo ${role}`,
    `${email}  password ${password}`,
  ]);
}
