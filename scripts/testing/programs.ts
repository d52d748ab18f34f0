/** Runs the programs of a test run, and ends all of them at Ctrl-C. */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { findFoldersBelow, stopLeftOver } from "../../cli/system/left-over.ts";
import { stopProcess } from "../../cli/system/processes.ts";
import { onInterrupt } from "../../cli/terminal/interrupt.ts";
import { say } from "../../cli/terminal/say.ts";

/** Pids of the running programs, each the leader of a process group. */
const running = new Set<number>();
const cleanUps = new Set<() => unknown>();
let isListening = false;
let interrupted = false;
/** The short fault runs stop their own servers. */
const END_MS = 20_000;

function stopAllOnInterrupt(): void {
  if (isListening) return;
  isListening = true;
  onInterrupt(async () => {
    interrupted = true;
    say("interrupted: stopping the running programs");
    // A test's own servers have their own process groups, and jest ends without running its hooks.
    const folders = findFoldersBelow([...running]);
    await Promise.all([...running].map((pid) => stopProcess(-pid, END_MS)));
    await Promise.all(folders.map((folder) => stopLeftOver(folder, 0)));
    await Promise.allSettled([...cleanUps].map((cleanUp) => cleanUp()));
  });
}

/** Runs `cleanUp` after `work`, or at an interruption. */
export async function withCleanUp<T>(
  work: () => Promise<T>,
  cleanUp: () => unknown,
): Promise<T> {
  stopAllOnInterrupt();
  cleanUps.add(cleanUp);
  try {
    return await work();
  } finally {
    await cleanUp();
    cleanUps.delete(cleanUp);
  }
}

/** @param write runs a program that writes JSON to this path @returns that JSON, or undefined if it wrote none */
export function withReport<T>(
  write: (path: string) => Promise<unknown>,
): Promise<T | undefined> {
  const scratch = mkdtempSync(join(tmpdir(), "residents-test-"));
  const path = join(scratch, "report.json");
  return withCleanUp(
    async () => {
      await write(path);
      return existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : undefined;
    },
    () => rmSync(scratch, { recursive: true, force: true }),
  );
}

/** Output goes to our own stderr and stdout, except for jest's JSON. After an interruption nothing new is started. */
export function execute(
  file: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
  cwd = ROOT,
): Promise<number> {
  stopAllOnInterrupt();
  return new Promise((resolve) => {
    if (interrupted) return;
    const child = spawn(file, args, {
      cwd,
      env,
      stdio: ["ignore", args.includes("--json") ? "ignore" : "inherit", "inherit"],
      detached: true,
    });
    const { pid } = child;
    if (pid !== undefined) running.add(pid);
    child.on("error", () => resolve(127));
    child.on("close", (code) => {
      if (pid !== undefined) running.delete(pid);
      if (!interrupted) resolve(code ?? 1);
    });
  });
}
