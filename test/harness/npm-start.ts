/** Runs the command `start` in a child process, as a user's `npm start` would. Each process has its own data directory. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readRunFile } from "../../cli/installation/run-file.ts";
import { ROOT } from "./root.ts";
import { waitFor } from "./waits.ts";

export interface StartedProcess {
  child: ChildProcess;
  dataDir: string;
  /** Returns everything that the process has printed so far. */
  output: () => string;
  /** Waits until the output contains the text. Rejects if the process exits without printing it. */
  said: (text: string | RegExp, deadlineMs?: number) => Promise<void>;
  /** Waits until the process has exited, and returns its exit code. */
  exited: (deadlineMs?: number) => Promise<number | null>;
  run: () => ReturnType<typeof readRunFile>;
  /** Sends SIGTERM if the process is still running, waits for its exit, and deletes the data directory. */
  dispose: () => Promise<void>;
}

export function npmStart(
  env: Record<string, string>,
  dataDir = mkdtempSync(join(tmpdir(), "residents-start-")),
  args: readonly string[] = [],
): StartedProcess {
  const inheritedEnv = {
    PATH: process.env.PATH ?? "",
    HOME: process.env.HOME ?? "/ROOT",
  };
  const child = spawn(
    process.execPath,
    ["--disable-warning=ExperimentalWarning", "cli/commands/start.ts", ...args],
    {
      cwd: ROOT,
      env: {
        ...inheritedEnv,
        DATA_DIR: dataDir,
        SEED_DEMO: "false",
        METRICS_PORT: "3130",
        ...env,
      },
      stdio: ["ignore", "pipe", "pipe"],
    },
  );
  return watchProcess(child, dataDir);
}

/** Records the output and exit of a child process that runs the start script, however the process was spawned. */
export function watchProcess(child: ChildProcess, dataDir: string): StartedProcess {
  let text = "";
  let code: number | null | undefined;
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding("utf8").on("data", (chunk: string) => {
      text += chunk;
    });
  }
  const closePromise = new Promise<number | null>((resolve) =>
    child.on("close", resolve),
  );
  child.on("exit", (exitCode) => {
    code = exitCode;
  });
  const waitForOutput = async (
    expected: string | RegExp,
    deadlineMs = 60_000,
  ): Promise<void> => {
    const isPrinted = (): boolean =>
      typeof expected === "string" ? text.includes(expected) : expected.test(text);
    await waitFor(() => isPrinted() || code !== undefined, {
      deadlineMs,
      message: () => `${expected} in:\n${text}`,
    });
    if (!isPrinted())
      throw new Error(`It ended (${code}) without saying ${expected}:\n${text}`);
  };
  const waitForExit = async (deadlineMs = 20_000): Promise<number | null> => {
    await waitFor(() => code !== undefined, {
      deadlineMs,
      message: () => `the exit; so far:\n${text}`,
    });
    return closePromise;
  };
  const dispose = async (): Promise<void> => {
    if (code === undefined) child.kill("SIGTERM");
    await waitForExit(30_000);
    rmSync(dataDir, { recursive: true, force: true });
  };
  return {
    child,
    dataDir,
    output: () => text,
    said: waitForOutput,
    exited: waitForExit,
    run: () => readRunFile(dataDir),
    dispose,
  };
}
