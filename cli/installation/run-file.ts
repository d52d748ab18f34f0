/**
 * Reads and writes `.data/run.json`, which lists the URLs and pids of the running processes. Other programs read this
 * file, so its field names must not change.
 */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { withLock } from "../system/lock.mjs";
import { makeFolder } from "../system/make-folder.ts";
import { stopProcess } from "../system/processes.ts";
import { StartError, say, warnOnce } from "../terminal/say.ts";
import { type DataDirHolder, findHolder, recordHolder } from "./holder.ts";

export interface RunFile {
  /** The release of Residents that was started. */
  version: string;
  url: string;
  mongoUrl: string;
  amqpUrl: string;
  transporterUrl: string;
  /** The URL of RabbitMQ's management API. It is null if the user has set AMQP_URL but not RABBITMQ_MANAGEMENT_URL. */
  managementUrl: string | null;
  metricsUrl: string;
  /** The optional services that are enabled. */
  optionalServices: readonly string[];
  /** The services that the nodes run. */
  services: readonly string[];
  /** The settings that a further node needs besides the URLs and `.env`. They are written only in development. */
  nodeSettings?: NodeJS.ProcessEnv;
  /** True if the nodes restart when a file is saved. */
  reloads?: boolean;
  pids: {
    supervisor: number;
    mongod: number | null;
    rabbitmq: number | null;
    nodes: number[];
  };
}

const getRunFilePath = (dataDir: string): string => join(dataDir, "run.json");

export function readRunFile(dataDir: string): RunFile | undefined {
  try {
    return JSON.parse(readFileSync(getRunFilePath(dataDir), "utf8")) as RunFile;
  } catch {
    return undefined;
  }
}

/**
 * Returns the content of run.json if the process that wrote it is still running. A file that was left by a crash or a
 * power cut gives undefined.
 */
export function findRunning(dataDir: string): RunFile | undefined {
  const runFile = readRunFile(dataDir);
  return runFile && findHolder(dataDir, runFile.pids.supervisor) ? runFile : undefined;
}

/**
 * Returns when the running `start` command claimed the data directory, or undefined if none is running. This also works
 * while that command is still starting and has not written run.json yet.
 */
export function findStartTime(dataDir: string): Date | undefined {
  const holder = findHolder(dataDir);
  return holder?.command === "start" ? holder.since : undefined;
}

/** Writes run.json atomically. Only the file's owner can read it, because its URLs contain passwords. */
function writeRunFile(dataDir: string, runFile: RunFile): void {
  mkdirSync(dataDir, { recursive: true });
  const tempPath = `${getRunFilePath(dataDir)}.${process.pid}`;
  writeFileSync(tempPath, `${JSON.stringify(runFile, null, 2)}\n`, { mode: 0o600 });
  renameSync(tempPath, getRunFilePath(dataDir));
}

/** Writes run.json, and only prints a warning if that fails, so that a full disk doesn't stop the running services. */
export function tryWriteRunFile(dataDir: string, runFile: RunFile): void {
  try {
    writeRunFile(dataDir, runFile);
  } catch (error) {
    warnOnce(
      `${getRunFilePath(dataDir)} can't be written (${(error as NodeJS.ErrnoException).code}), so its content is outdated`,
    );
  }
}

export const removeRunFile = (dataDir: string): void =>
  rmSync(getRunFilePath(dataDir), { force: true });

/**
 * The signal that tells a running backup to cancel, to stop the MongoDB that it has started, and so to release the data
 * directory.
 */
export const CANCEL_BACKUP_SIGNAL = "SIGUSR2";
const CANCEL_BACKUP_TIMEOUT_MS = 15_000;

/**
 * Reserves the data directory for this process. Without the reservation, a second `start` command would mistake the
 * first command's servers for leftovers of a crash, and stop them.
 * @param stopsBackup whether to cancel a backup that is using the directory, because a backup can be repeated and must
 * not keep the service down
 * @throws StartError if another command is using the data directory
 */
export async function claimDataDir(
  dataDir: string,
  { stopsBackup = false } = {},
): Promise<void> {
  makeFolder(dataDir);
  await withLock(join(dataDir, "supervisor.lock"), async () => {
    const runFile = findRunning(dataDir);
    const holder = findHolder(dataDir, runFile?.pids.supervisor);
    if (holder?.command === "backup" && stopsBackup) {
      say(`stopping the backup that has opened the data (pid ${holder.pid})`);
      await stopProcess(holder.pid, CANCEL_BACKUP_TIMEOUT_MS, CANCEL_BACKUP_SIGNAL);
    } else if (holder) throw createInUseError(holder, runFile);
    removeRunFile(dataDir);
    recordHolder(dataDir);
  });
}

const createInUseError = (
  { pid, command }: DataDirHolder,
  runFile?: RunFile,
): StartError =>
  command === "start"
    ? new StartError(
        `It is already running: pid ${pid}, ${runFile?.url ?? "still starting"}`,
        "use that one, or stop it first (Ctrl-C, or kill the pid), or set another DATA_DIR",
      )
    : new StartError(
        `The command ${command} is working on the data (pid ${pid})`,
        "wait until it has ended",
      );
