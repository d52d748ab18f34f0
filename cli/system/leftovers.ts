/**
 * Stops processes that an earlier start has left running. Every server and node gets an environment variable with its
 * data folder, which its children inherit. So they can be found even if their supervisor has crashed. This requires
 * /proc, and finds nothing on systems without it.
 */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { say } from "../terminal/say.ts";
import { stopProcess } from "./processes.ts";

const FOLDER_VARIABLE = "RESIDENTS_HOLDS";

/**
 * Returns the environment variable that marks a process as using `folder`, so that `stopLeftovers` can find the process
 * later.
 */
export const buildFolderMarker = (folder: string): Record<string, string> => ({
  [FOLDER_VARIABLE]: folder,
});

/**
 * Stops all processes that are marked as using `folder`. The parent processes get SIGTERM, and up to `stopMs` to exit.
 * All that remain then get SIGKILL.
 * @param label the name of the processes in the printed message. Without it, nothing is printed.
 */
export async function stopLeftovers(
  folder: string,
  stopMs: number,
  label?: string,
): Promise<void> {
  const processes = findProcessesUsing(folder);
  // Only the topmost processes get SIGTERM, because the Erlang VM would not shut down cleanly if its child processes
  // died first.
  const rootProcesses = processes.filter(
    ({ parent }) => !processes.some(({ pid }) => pid === parent),
  );
  if (label && rootProcesses.length > 0)
    say(
      `${label}: stopping processes of an earlier start (pid ${rootProcesses.map(({ pid }) => pid).join(", ")})`,
    );
  await Promise.all(rootProcesses.map(({ pid }) => stopProcess(pid, stopMs)));
  await Promise.all(
    findProcessesUsing(folder).map(({ pid }) => stopProcess(pid, 0, "SIGKILL")),
  );
}

/** Returns the data folders that the descendants of these processes are marked as using. */
export const findDescendantFolders = (pids: readonly number[]): string[] => [
  ...new Set(findDescendants(pids).flatMap(({ folder }) => folder ?? [])),
];

/**
 * Kills all descendants of this process, and the helpers that its servers have detached. It is synchronous, so that it
 * can run when the process exits.
 */
export function killDescendants(): void {
  const kill = ({ pid }: ProcessInfo): void => void stopProcess(pid, 0, "SIGKILL");
  // A folder that this process has inherited also marks processes that it has not started.
  const folders = findDescendantFolders([process.pid]).filter(
    (folder) => folder !== process.env[FOLDER_VARIABLE],
  );
  findDescendants([process.pid]).forEach(kill);
  folders.flatMap(findProcessesUsing).forEach(kill);
}

function findDescendants(pids: readonly number[]): ProcessInfo[] {
  const children = Map.groupBy(listProcesses(), ({ parent }) => parent);
  const listDescendants = (pid: number): ProcessInfo[] =>
    (children.get(pid) ?? []).flatMap((child) => [child, ...listDescendants(child.pid)]);
  return pids.flatMap(listDescendants);
}

/** Returns whether any process is running the program at `path`, or a program inside the folder `path`. */
export const isProgramRunning = (path: string): boolean =>
  listProcessIds().some((pid) => {
    try {
      return `${readlinkSync(`/proc/${pid}/exe`)}/`.startsWith(`${path}/`);
    } catch {
      return false;
    }
  });

interface ProcessInfo {
  pid: number;
  parent: number;
  folder: string | undefined;
}

const findProcessesUsing = (folder: string): ProcessInfo[] =>
  listProcesses().filter(
    (candidate) => candidate.folder === folder && candidate.pid !== process.pid,
  );

function listProcesses(): ProcessInfo[] {
  const prefix = `${FOLDER_VARIABLE}=`;
  return listProcessIds().flatMap((pid) => {
    try {
      const folder = readFileSync(`/proc/${pid}/environ`, "utf8")
        .split("\0")
        .find((entry) => entry.startsWith(prefix))
        ?.slice(prefix.length);
      const parent = Number(
        /^PPid:\s+(\d+)$/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1],
      );
      return [{ pid, parent, folder }];
    } catch {
      // The process has exited or belongs to another user.
      return [];
    }
  });
}

function listProcessIds(): number[] {
  try {
    return readdirSync("/proc").flatMap((name) =>
      /^\d+$/.test(name) ? Number(name) : [],
    );
  } catch {
    return [];
  }
}
