/** Runs the child processes of a test run, and stops all of them on Ctrl-C. */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { findDescendantFolders, stopLeftovers } from "../../cli/system/leftovers.ts";
import { stopProcess } from "../../cli/system/processes.ts";
import { onInterrupt } from "../../cli/terminal/interrupt.ts";
import { say } from "../../cli/terminal/say.ts";

/**
 * The process ids of the running programs. Each program leads its own process group, so that it can be stopped together
 * with its children.
 */
const runningPids = new Set<number>();
const cleanUps = new Set<() => unknown>();
let isListening = false;
let interrupted = false;
/**
 * How long an interrupted program gets to exit. It is this long because the fault scenarios must first stop their own
 * servers.
 */
const STOP_TIMEOUT_MS = 20_000;

function stopAllOnInterrupt(): void {
  if (isListening) return;
  isListening = true;
  onInterrupt(async () => {
    interrupted = true;
    say("interrupted: stopping the running programs");
    // Finds the folders of servers that the tests have started themselves, to stop those servers separately. They run
    // in their own process groups, and an interrupted Jest doesn't run its clean-up hooks.
    const folders = findDescendantFolders([...runningPids]);
    await Promise.all([...runningPids].map((pid) => stopProcess(-pid, STOP_TIMEOUT_MS)));
    await Promise.all(folders.map((folder) => stopLeftovers(folder, 0)));
    await Promise.allSettled([...cleanUps].map((cleanUp) => cleanUp()));
  });
}

/** Runs `work` and then `cleanUp`. If the test run is interrupted meanwhile, `cleanUp` runs too. */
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

/**
 * Lets a program write a JSON report to a temporary file, and returns the parsed report. Returns undefined if the
 * program has written none.
 * @param write runs the program, and passes it the path for the report
 */
export function withReport<T>(
  write: (path: string) => Promise<unknown>,
): Promise<T | undefined> {
  const scratchDir = mkdtempSync(join(tmpdir(), "residents-test-"));
  const path = join(scratchDir, "report.json");
  return withCleanUp(
    async () => {
      await write(path);
      return existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : undefined;
    },
    () => rmSync(scratchDir, { recursive: true, force: true }),
  );
}

/**
 * Runs a program, and resolves with its exit code. Its output goes to our stdout and stderr, except that stdout is
 * discarded for Jest's `--json`. After an interruption, no program is started and the promise never settles.
 */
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
    if (pid !== undefined) runningPids.add(pid);
    child.on("error", () => resolve(127));
    child.on("close", (code) => {
      if (pid !== undefined) runningPids.delete(pid);
      if (!interrupted) resolve(code ?? 1);
    });
  });
}
