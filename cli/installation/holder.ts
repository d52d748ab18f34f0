/**
 * Finds out which process is using a data directory. That process writes its pid into the directory. The file survives
 * a crash or a power cut, so the pid is always checked against the running processes.
 */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { identifyProcess } from "../system/lock.mjs";
import { isAlive } from "../system/processes.ts";

/** The process that is currently using a data directory. */
export interface DataDirHolder {
  pid: number;
  /** The command that the process runs, such as `start` or `backup`. */
  command: string;
  since: Date;
}

/**
 * Matches the command line of a process that may use the data directory. Besides `start`, the commands `admin`,
 * `backup`, `restore` and `team` count, because they may start their own MongoDB there.
 */
const DATA_COMMAND_PATTERN =
  /(?:scripts|commands)\/(start|admin|backup|restore|team)\.[jt]s/;

const PID_FILE = "supervisor.pid";
/**
 * The file that identifies the process which uses the data directory, by its pid, the boot id and its start time. It
 * reveals if another process has since got the same pid.
 */
const IDENTITY_FILE = "supervisor.id";

export function recordHolder(dataDir: string): void {
  writeFileSync(join(dataDir, IDENTITY_FILE), identifyProcess(process.pid));
  writeFileSync(join(dataDir, PID_FILE), String(process.pid));
}

/**
 * Returns the other running process that is using the data directory, or undefined if there is none.
 * @param pid the process to check, by default the pid that is recorded in the directory
 */
export function findHolder(
  dataDir: string,
  pid = Number(tryReadFile(join(dataDir, PID_FILE))),
): DataDirHolder | undefined {
  const identity = tryReadFile(join(dataDir, IDENTITY_FILE));
  if (identity?.startsWith(`${pid}-`) && identity !== identifyProcess(pid))
    return undefined;
  const command = findCommand(pid);
  if (!command) return undefined;
  const file = statSync(join(dataDir, PID_FILE), { throwIfNoEntry: false });
  return { pid, command, since: file?.mtime ?? new Date(0) };
}

/**
 * Returns the command that the process runs, such as `backup`, or undefined if it is none that uses a data directory.
 * Our own pid also gives undefined, because a restarted container may reuse the pid of the previous run.
 */
export function findCommand(pid: number): string | undefined {
  if (!(pid > 0) || pid === process.pid || !isAlive(pid)) return undefined;
  // On a system without /proc, the command line can't be read, so any living process is assumed to run `start`.
  return DATA_COMMAND_PATTERN.exec(
    tryReadFile(`/proc/${pid}/cmdline`) ?? "commands/start.ts",
  )?.[1];
}

function tryReadFile(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return undefined;
  }
}
