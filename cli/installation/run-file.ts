/** `.data/run.json` describes the running processes for other programs, which rely on its field names. */
import {
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { makeFolder } from "../system/make-folder.ts";
import { isAlive } from "../system/processes.ts";
import { StartError, warnOnce } from "../terminal/say.ts";

export interface RunFile {
  url: string;
  mongoUrl: string;
  amqpUrl: string;
  transporterUrl: string;
  /** null: AMQP_URL was configured without its management URL. */
  managementUrl: string | null;
  metricsUrl: string;
  pids: {
    supervisor: number;
    mongod: number | null;
    rabbitmq: number | null;
    nodes: number[];
  };
}

/** `admin`, `backup` and `restore` may start their own MongoDB on the data directory. */
const WORKS_ON_DATA = /(scripts|commands)\/(start|admin|backup|restore)\.[jt]s/;

const pathOf = (dataDir: string): string => join(dataDir, "run.json");

export function readRunFile(dataDir: string): RunFile | undefined {
  try {
    return JSON.parse(readFileSync(pathOf(dataDir), "utf8")) as RunFile;
  } catch {
    return undefined;
  }
}

/** Like `readRunFile`, but ignores what a killed start or a power cut has left. */
export function findRunning(dataDir: string): RunFile | undefined {
  const run = readRunFile(dataDir);
  return run && isSupervisor(run.pids.supervisor) ? run : undefined;
}

/** @returns when the living supervisor began, which is before it writes run.json */
export function findStartTime(dataDir: string): Date | undefined {
  const file = join(dataDir, "supervisor.pid");
  const pid = numberIn(file);
  return pid && isSupervisor(pid) ? statSync(file).mtime : undefined;
}

/** Written atomically. Only its owner can read it, because it contains passwords. */
function writeRunFile(dataDir: string, run: RunFile): void {
  mkdirSync(dataDir, { recursive: true });
  const temporary = `${pathOf(dataDir)}.${process.pid}`;
  writeFileSync(temporary, `${JSON.stringify(run, null, 2)}\n`, { mode: 0o600 });
  renameSync(temporary, pathOf(dataDir));
}

/** During operation, a full disk only causes a warning. */
export function keepRunFile(dataDir: string, run: RunFile): void {
  try {
    writeRunFile(dataDir, run);
  } catch (error) {
    warnOnce(
      `${pathOf(dataDir)} can't be written (${(error as NodeJS.ErrnoException).code}), so its content is outdated`,
    );
  }
}

export const removeRunFile = (dataDir: string): void =>
  rmSync(pathOf(dataDir), { force: true });

/**
 * Reserves the data directory before run.json exists. Otherwise a second supervisor would stop the processes of the
 * first as leftovers.
 * @throws StartError if another supervisor uses this data directory
 */
export function refuseSecondStart(dataDir: string): void {
  makeFolder(dataDir);
  const file = join(dataDir, "supervisor.pid");
  const run = readRunFile(dataDir);
  const others = [run?.pids.supervisor, numberIn(file)].filter(
    (pid) => pid !== undefined && isSupervisor(pid),
  );
  if (others.length > 0) {
    throw new StartError(
      `It is already running: pid ${others[0]}, ${run?.url ?? "still starting"}`,
      "use that one, or stop it first (Ctrl-C, or kill the pid), or set another DATA_DIR",
    );
  }
  writeFileSync(file, String(process.pid));
}

function numberIn(file: string): number | undefined {
  try {
    return Number(readFileSync(file, "utf8")) || undefined;
  } catch {
    return undefined;
  }
}

/** After a crash, another program may have the same pid; in a restarted container it may be our own. */
function isSupervisor(pid: number): boolean {
  if (pid === process.pid || !isAlive(pid)) return false;
  try {
    return WORKS_ON_DATA.test(readFileSync(`/proc/${pid}/cmdline`, "utf8"));
  } catch {
    return true;
  }
}
