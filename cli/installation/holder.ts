/** Which process works on a data directory. Its files outlive a crash or a power cut, so they prove nothing by themselves. */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { identifyProcess } from "../system/lock.mjs";
import { isAlive } from "../system/processes.ts";

export interface Holder {
  pid: number;
  /** Such as `start` or `backup`. */
  command: string;
  since: Date;
}

/** `admin`, `backup` and `restore` may start their own MongoDB on the data directory. */
const WORKS_ON_DATA = /(?:scripts|commands)\/(start|admin|backup|restore)\.[jt]s/;

const PID_FILE = "supervisor.pid";
/** Releases up to 1.1.0 write only the pid. */
const IDENTITY_FILE = "supervisor.id";

export function recordHolder(dataDir: string): void {
  writeFileSync(join(dataDir, IDENTITY_FILE), identifyProcess(process.pid));
  writeFileSync(join(dataDir, PID_FILE), String(process.pid));
}

/** @param pid default: the recorded one @returns undefined unless that is another process, and lives */
export function findHolder(
  dataDir: string,
  pid = Number(read(join(dataDir, PID_FILE))),
): Holder | undefined {
  const identity = read(join(dataDir, IDENTITY_FILE));
  if (identity?.startsWith(`${pid}-`) && identity !== identifyProcess(pid))
    return undefined;
  const command = findCommand(pid);
  if (!command) return undefined;
  const file = statSync(join(dataDir, PID_FILE), { throwIfNoEntry: false });
  return { pid, command, since: file?.mtime ?? new Date(0) };
}

/** Which of these commands another process runs. In a restarted container, an old pid may be our own. */
export function findCommand(pid: number): string | undefined {
  if (!(pid > 0) || pid === process.pid || !isAlive(pid)) return undefined;
  // Without /proc, any living process counts.
  return WORKS_ON_DATA.exec(read(`/proc/${pid}/cmdline`) ?? "scripts/start.ts")?.[1];
}

function read(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return undefined;
  }
}
