/** `.data/run.json` describes the running processes for other programs, which rely on its field names. */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { withLock } from "../system/lock.mjs";
import { makeFolder } from "../system/make-folder.ts";
import { stopProcess } from "../system/processes.ts";
import { StartError, say, warnOnce } from "../terminal/say.ts";
import { findHolder, type Holder, recordHolder } from "./holder.ts";

export interface RunFile {
  url: string;
  mongoUrl: string;
  amqpUrl: string;
  transporterUrl: string;
  /** null: AMQP_URL was configured without its management URL. */
  managementUrl: string | null;
  metricsUrl: string;
  /** Those that the installation has. Absent before 1.4.0. */
  optionalServices?: readonly string[];
  pids: {
    supervisor: number;
    mongod: number | null;
    rabbitmq: number | null;
    nodes: number[];
  };
}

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
  return run && findHolder(dataDir, run.pids.supervisor) ? run : undefined;
}

/** @returns when the living supervisor began, which is before it writes run.json */
export function findStartTime(dataDir: string): Date | undefined {
  const holder = findHolder(dataDir);
  return holder?.command === "start" ? holder.since : undefined;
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

/** Asks a backup that has started its own MongoDB to give the data directory up. */
export const YIELD_SIGNAL = "SIGUSR2";
const YIELD_MS = 15_000;

/**
 * Reserves the data directory before run.json exists. Otherwise a second supervisor would stop the processes of the
 * first as leftovers.
 * @param stopsBackup a backup can be repeated, and must not keep the service down
 * @throws StartError if another command uses this data directory
 */
export async function claimDataDir(
  dataDir: string,
  { stopsBackup = false } = {},
): Promise<void> {
  makeFolder(dataDir);
  await withLock(join(dataDir, "supervisor.lock"), async () => {
    const run = findRunning(dataDir);
    const holder = findHolder(dataDir, run?.pids.supervisor);
    if (holder?.command === "backup" && stopsBackup) {
      say(`stopping the backup that has opened the data (pid ${holder.pid})`);
      await stopProcess(holder.pid, YIELD_MS, YIELD_SIGNAL);
    } else if (holder) throw describeRefusal(holder, run);
    removeRunFile(dataDir);
    recordHolder(dataDir);
  });
}

const describeRefusal = ({ pid, command }: Holder, run?: RunFile): StartError =>
  command === "start"
    ? new StartError(
        `It is already running: pid ${pid}, ${run?.url ?? "still starting"}`,
        "use that one, or stop it first (Ctrl-C, or kill the pid), or set another DATA_DIR",
      )
    : new StartError(
        `The command ${command} is working on the data (pid ${pid})`,
        "wait until it has ended",
      );
