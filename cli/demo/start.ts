/** The demo's part of a start. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { getField } from "#backbone/basics";
import { messageOfError } from "#backbone/support";
import type { Env } from "#shared/settings/env";
import { say, warn } from "../terminal/say.ts";
import { demoPassword } from "./accounts.ts";
import { Client } from "./client.ts";
import { isUnfinished, PROGRESS_FILE, seedDemo } from "./demo.ts";
import { updateOffer } from "./offer.ts";

const OFFER_FILE = "demo-logins.json";

/** The demo accounts are verified with the stored e-mails, so there must be no mail server. */
const hasDemo = (env: Env): boolean =>
  env.NODE_ENV === "development" && env.SEED_DEMO && !env.SMTP_URL;

/** For the nodes. */
export const demoSettings = (env: Env, dataDir: string): NodeJS.ProcessEnv =>
  hasDemo(env) ? { DEMO_LOGINS_PATH: join(dataDir, OFFER_FILE) } : {};

export interface DemoStart {
  env: Env;
  url: string;
  dataDir: string;
  adminPassword: string;
  /** How a node is started; its environment names the servers. */
  node: { flags: readonly string[]; env: NodeJS.ProcessEnv | undefined };
  /** Aborted by Ctrl-C. */
  signal: AbortSignal;
}

/**
 * Makes what is missing of the demo. A failure is only reported, because the product runs without it.
 * @param onReady called before the history is made, with the accounts that work as rows to print
 */
export async function runDemo(
  start: DemoStart,
  onReady: (accounts: string[][]) => void,
): Promise<void> {
  const { env, url, dataDir, signal } = start;
  if (!hasDemo(env)) return onReady([]);
  const report = (what: string) => (error: unknown) => {
    // Ctrl-C reaches the process of the history too, and perhaps first.
    if (!signal.aborted && getField(error, "signal") !== "SIGINT")
      warn(`${what}: ${messageOfError(getField(error, "stderr") || error).trim()}`);
    return undefined;
  };
  const offer = (isChanged: boolean) =>
    offerAccounts(start, isChanged).catch(report("The demo accounts were not checked"));

  const hasStepsLeft = (): boolean => isUnfinished(dataDir, env.OPTIONAL_SERVICES);
  const wasUnfinished = hasStepsLeft();
  const isBegun = await begin(start).catch(report("The demo building is not ready"));
  const accounts = await offer(wasUnfinished || hasStepsLeft());
  if (signal.aborted) return;
  onReady(accounts ?? []);
  if (!hasStepsLeft()) return;
  await complete(start).catch(
    report(
      `The demo building is incomplete. The next start continues it, unless you delete ${join(dataDir, PROGRESS_FILE)}. The cause`,
    ),
  );
  if (hasStepsLeft()) return;
  const logins = isBegun && accounts ? accounts : await offer(true);
  if (logins !== accounts) for (const row of logins ?? []) say(row.join(": "));
  say("demo building: complete, with a second one and three months of history");
  say(`the way of a ticket's event: ${url}/console?demo#/newest/ticket.created`);
  if (logins?.some(([name]) => name === "demo admin"))
    say(`retries and a dead letter: ${url}/console?demo#/failing-event`);
}

async function begin({
  env,
  url,
  dataDir,
  adminPassword,
  signal,
}: DemoStart): Promise<true> {
  const admin = { email: env.ADMIN_EMAIL, password: adminPassword };
  const password = demoPassword(dataDir);
  const services = env.OPTIONAL_SERVICES;
  if (
    await seedDemo({ url, admin, password, dataDir, services, hasHistory: true, signal })
  )
    say("demo building: created; its history follows (SEED_DEMO=false disables it)");
  return true;
}

async function complete({ url, dataDir, node, signal }: DemoStart): Promise<void> {
  const script = fileURLToPath(new URL("./complete.ts", import.meta.url));
  await promisify(execFile)(process.execPath, [...node.flags, script, url, dataDir], {
    env: node.env,
    signal,
  });
}

async function offerAccounts(
  { url, dataDir, signal }: DemoStart,
  isChanged: boolean,
): Promise<string[][]> {
  const file = join(dataDir, OFFER_FILE);
  const password = demoPassword(dataDir);
  const logins = await updateOffer(new Client(url, signal), {
    file,
    password,
    isChanged,
  });
  return logins.map(({ role, email }) => [
    `demo ${role}`,
    `${email}  password ${password}`,
  ]);
}
