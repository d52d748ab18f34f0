/**
 * Creates the demo data through the REST API when a development start finds an empty database. It also continues a demo
 * that was interrupted.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { PEOPLE, PROVIDERS } from "./accounts.ts";
import type { Backdater } from "./backdater.ts";
import { type Account, Client } from "./client.ts";
import { createPeopleAndBuildings, loadDemoContext } from "./context.ts";
import { Progress, type ProgressRecord, readProgress } from "./progress.ts";
import { retry } from "./retry.ts";
import { FIRST_STEPS, HISTORY_STEPS, LAST_STEP, type Step } from "./steps.ts";

export const PROGRESS_FILE = "demo-progress.json";
/** The name under which the progress file records the first step, which creates the demo's accounts and buildings. */
const SETUP_STEP = "stage";
/**
 * How long a failing step is retried. A step can fail at first because a service has not yet handled an event from the
 * previous step.
 */
const STEP_RETRY_MS = 15_000;

/** The demo accounts that use the portal. The accounts of the operators' console are not included. */
export const demoAccounts: readonly { role: string; email: string }[] = Object.entries({
  ...PEOPLE,
  ...PROVIDERS,
}).map(([role, { email }]) => ({ role, email }));

export interface DemoOptions {
  url: string;
  admin: { email: string; password: string };
  password: string;
  /** The folder for the progress file. Without it, an interrupted demo can't be continued. */
  dataDir?: string;
  /** The optional services that the installation runs. By default, all of them are assumed to run. */
  services?: readonly string[];
  /**
   * Whether the demo gets a second building and three months of past data (its history). The past data can only be
   * created with a `backdater`. If none is given, a later call of `seedDemo` with a `backdater` creates them.
   */
  hasHistory?: boolean;
  backdater?: Backdater;
  /** Stops the seeding once the request in progress has finished. */
  signal?: AbortSignal;
}

const hasRequiredServices = (
  { needs = [] }: Step<never>,
  services: DemoOptions["services"],
): boolean => !services || needs.every((service) => services.includes(service));

/**
 * Returns whether the demo has been started and still has steps to run, including those of its history. Steps that need
 * an optional service outside `services` don't count.
 */
export function isUnfinished(dataDir: string, services?: readonly string[]): boolean {
  const doneSteps = readProgress(join(dataDir, PROGRESS_FILE))?.done;
  return [...FIRST_STEPS, ...HISTORY_STEPS, LAST_STEP].some(
    (step) =>
      doneSteps && hasRequiredServices(step, services) && !doneSteps.includes(step.name),
  );
}

/**
 * Runs the demo's steps that have not been completed yet.
 * @returns false if there was nothing to do
 * @throws the error of the step that failed. The next call continues with that step.
 */
export async function seedDemo(options: DemoOptions): Promise<boolean> {
  const {
    url,
    admin,
    password,
    services,
    hasHistory = false,
    backdater,
    signal,
  } = options;
  const client = new Client(url, signal);
  const root = await client.login(admin.email, admin.password);
  const progress = await openProgress(root, options.dataDir);
  if (!progress) return false;
  client.progress = progress;
  const run = (name: string, work: () => Promise<void>): Promise<void> =>
    retry(() => progress.runStep(name, work), { signal, timeoutMs: STEP_RETRY_MS });

  const registration = { client, root, password };
  if (!progress.isDone(SETUP_STEP))
    await run(SETUP_STEP, () => createPeopleAndBuildings(registration, hasHistory));
  const steps = listSteps(hasHistory, backdater).filter(
    (step) => hasRequiredServices(step, services) && !progress.isDone(step.name),
  );
  if (steps.length === 0) return false;
  const demo = await loadDemoContext(registration, progress.begunAt);
  for (const step of steps) await run(step.name, () => step.run(demo));
  return true;
}

function listSteps(
  hasHistory: boolean,
  backdater: Backdater | undefined,
): readonly Step[] {
  if (!hasHistory) return [...FIRST_STEPS, LAST_STEP];
  if (!backdater) return FIRST_STEPS;
  const history = HISTORY_STEPS.map(
    (step): Step => ({ ...step, run: (demo) => step.run({ ...demo, backdater }) }),
  );
  return [...FIRST_STEPS, ...history, LAST_STEP];
}

/**
 * Loads the progress of this database's demo, or starts a new record if the database has no buildings.
 * @returns undefined if nothing must be seeded, because the database holds other buildings
 */
async function openProgress(
  root: Account,
  dataDir: string | undefined,
): Promise<Progress | undefined> {
  const file = dataDir && join(dataDir, PROGRESS_FILE);
  const savedRecord = readProgress(file);
  if (savedRecord?.adminId === root.id) return new Progress(savedRecord, file);
  if (file) rmSync(file, { force: true });
  const begunAt = new Date().toISOString();
  const record: ProgressRecord = { adminId: root.id, begunAt, done: [], commands: {} };
  const { items } = await root.call("GET", "/buildings?limit=1");
  return items.length === 0 ? new Progress(record, file) : undefined;
}
