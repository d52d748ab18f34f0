/** Creates the demo through the REST API when a development start finds an empty database, or continues it. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { PEOPLE, PROVIDERS } from "./accounts.ts";
import { type Account, Client } from "./client.ts";
import type { Past } from "./past.ts";
import { Progress, type ProgressRecord, readProgress } from "./progress.ts";
import { repeat } from "./repeat.ts";
import { createStage, loadStage } from "./stage.ts";
import { FIRST_STEPS, HISTORY_STEPS, LAST_STEP, type Step } from "./steps.ts";

export const PROGRESS_FILE = "demo-progress.json";
/** Release 1.2.0 noted the time of its first start there, until the history was complete. */
const PENDING_FILE = "demo-pending";
/** The name of the step that `createStage` is. */
const STAGE = "stage";
/** A step may be refused because a service has not yet had an event of the step before. */
const STEP_PATIENCE_MS = 15_000;

/** Those that the portal is for. */
export const demoAccounts: readonly { role: string; email: string }[] = Object.entries({
  ...PEOPLE,
  ...PROVIDERS,
}).map(([role, { email }]) => ({ role, email }));

export interface DemoOptions {
  url: string;
  admin: { email: string; password: string };
  password: string;
  /** Keeps the progress. Without it, a demo that was interrupted can't be continued. */
  dataDir?: string;
  /** The optional ones that the installation has. Default: all. */
  services?: readonly string[];
  /** The demo gets a second building and a history. Without `past`, that history is left to a later call. */
  hasHistory?: boolean;
  past?: Past;
  /** Stops it after the request that is on its way. */
  signal?: AbortSignal;
}

const isPossible = (
  { needs = [] }: Step<never>,
  services: DemoOptions["services"],
): boolean => !services || needs.every((service) => services.includes(service));

/** Whether a demo with a history was begun, and has steps left that these services allow. */
export function isUnfinished(dataDir: string, services?: readonly string[]): boolean {
  const done = readProgress(join(dataDir, PROGRESS_FILE))?.done;
  return [...FIRST_STEPS, ...HISTORY_STEPS, LAST_STEP].some(
    (step) => done && isPossible(step, services) && !done.includes(step.name),
  );
}

/** @returns false if there was nothing to do @throws the error of the step that failed; the next call continues there */
export async function seedDemo(options: DemoOptions): Promise<boolean> {
  const { url, admin, password, services, hasHistory = false, past, signal } = options;
  const client = new Client(url, signal);
  const root = await client.login(admin.email, admin.password);
  const progress = await openProgress(root, options.dataDir);
  if (!progress) return false;
  client.progress = progress;
  const run = (name: string, work: () => Promise<void>): Promise<void> =>
    repeat(() => progress.runStep(name, work), { signal, forMs: STEP_PATIENCE_MS });

  const registrar = { client, root, password };
  if (!progress.isDone(STAGE)) await run(STAGE, () => createStage(registrar, hasHistory));
  const steps = listSteps(hasHistory, past).filter(
    (step) => isPossible(step, services) && !progress.isDone(step.name),
  );
  if (steps.length === 0) return false;
  const stage = await loadStage(registrar, progress.begunAt);
  for (const step of steps) await run(step.name, () => step.run(stage));
  return true;
}

function listSteps(hasHistory: boolean, past: Past | undefined): readonly Step[] {
  if (!hasHistory) return [...FIRST_STEPS, LAST_STEP];
  if (!past) return FIRST_STEPS;
  const history = HISTORY_STEPS.map(
    (step): Step => ({ ...step, run: (stage) => step.run({ ...stage, past }) }),
  );
  return [...FIRST_STEPS, ...history, LAST_STEP];
}

/** @returns undefined if the database has other buildings, or a demo that an earlier release has finished */
async function openProgress(
  root: Account,
  dataDir: string | undefined,
): Promise<Progress | undefined> {
  const file = dataDir && join(dataDir, PROGRESS_FILE);
  const known = readProgress(file);
  if (known?.adminId === root.id) return new Progress(known, file);
  if (file) rmSync(file, { force: true });
  const begunAt = new Date().toISOString();
  const record: ProgressRecord = { adminId: root.id, begunAt, done: [], commands: {} };
  if ((await root.call("GET", "/buildings?limit=1")).items.length === 0)
    return new Progress(record, file);
  const pending = dataDir && join(dataDir, PENDING_FILE);
  if (!pending || !existsSync(pending)) return undefined;
  record.begunAt = readFileSync(pending, "utf8");
  record.done = [STAGE, ...FIRST_STEPS.map(({ name }) => name)];
  const progress = new Progress(record, file);
  rmSync(pending);
  return progress;
}
