/**
 * Stops processes left by an earlier start. Each process has the name of its data folder in its environment, and so do
 * its children. They are found there, whatever happened to their supervisor. Requires /proc; on other systems nothing
 * is found.
 */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { say } from "../terminal/say.ts";
import { stopProcess } from "./processes.ts";

const NAME = "RESIDENTS_HOLDS";

/** Environment of a process that works on this folder. */
export const holds = (folder: string): Record<string, string> => ({ [NAME]: folder });

/** Sends SIGTERM, and SIGKILL after `stopMs`. @param what name for messages; undefined: no messages */
export async function stopLeftOver(
  folder: string,
  stopMs: number,
  what?: string,
): Promise<void> {
  const found = holdersOf(folder);
  // Only signals parents. If the helpers of the Erlang VM died first, it would not shut down cleanly.
  const heads = found.filter(({ parent }) => !found.some(({ pid }) => pid === parent));
  if (what && heads.length > 0)
    say(
      `${what}: stopping processes of an earlier start (pid ${heads.map(({ pid }) => pid).join(", ")})`,
    );
  await Promise.all(heads.map(({ pid }) => stopProcess(pid, stopMs)));
  await Promise.all(holdersOf(folder).map(({ pid }) => stopProcess(pid, 0, "SIGKILL")));
}

/** The folders on which the descendants of these processes work. */
export function findFoldersBelow(pids: readonly number[]): string[] {
  const children = Map.groupBy(listProcesses(), ({ parent }) => parent);
  const below = (pid: number): Holder[] =>
    (children.get(pid) ?? []).flatMap((child) => [child, ...below(child.pid)]);
  return [...new Set(pids.flatMap(below).flatMap(({ folder }) => folder ?? []))];
}

/** Whether a process runs this program, or one in this folder. */
export const isExecuted = (path: string): boolean =>
  processIds().some((pid) => {
    try {
      return `${readlinkSync(`/proc/${pid}/exe`)}/`.startsWith(`${path}/`);
    } catch {
      return false;
    }
  });

interface Holder {
  pid: number;
  parent: number;
  folder: string | undefined;
}

const holdersOf = (folder: string): Holder[] =>
  listProcesses().filter((one) => one.folder === folder && one.pid !== process.pid);

function listProcesses(): Holder[] {
  const mark = `${NAME}=`;
  return processIds().flatMap((pid) => {
    try {
      const folder = readFileSync(`/proc/${pid}/environ`, "utf8")
        .split("\0")
        .find((entry) => entry.startsWith(mark))
        ?.slice(mark.length);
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

function processIds(): number[] {
  try {
    return readdirSync("/proc").flatMap((name) =>
      /^\d+$/.test(name) ? Number(name) : [],
    );
  } catch {
    return [];
  }
}
