/** Starts, monitors and stops child processes, including those left by a killed supervisor. */

import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { closeSync, openSync, readFileSync, readSync, statSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";

export interface Command {
  file: string;
  args: readonly string[];
  env?: NodeJS.ProcessEnv;
  /** The file that receives stdout and stderr. */
  log: string;
}

/** Starts a server in its own process group. Ctrl-C then reaches only this process, which can stop the server cleanly. */
export function startServer({ file, args, env, log }: Command): ChildProcess {
  const logFd = openSync(log, "a", 0o600);
  const child = spawn(file, [...args], {
    env: env ?? process.env,
    stdio: ["ignore", logFd, logFd],
    detached: true,
  });
  closeSync(logFd);
  child.on("error", () => {});
  return child;
}

/**
 * Returns the pid of a child process.
 * @throws Error if the process could not be started
 */
export function requirePid({ pid, spawnfile }: ChildProcess): number {
  if (pid === undefined) throw new Error(`${spawnfile} could not be started.`);
  return pid;
}

export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch {
    return false;
  }
  return !isZombieOrThread(pid);
}

/**
 * Returns whether `pid` belongs to a thread or a zombie. Both accept signals, so `process.kill(pid, 0)` would mistake
 * them for running processes. A thread can reuse a former process's id, and in a container without an init process,
 * orphans stay zombies forever. A zombie counts only once all its threads have ended, because they may still hold its
 * ports for some milliseconds.
 */
function isZombieOrThread(pid: number): boolean {
  try {
    const status = readFileSync(`/proc/${pid}/status`, "utf8");
    if (!status.includes(`\nTgid:\t${pid}\n`)) return true;
    return /^State:\s+Z/m.test(status) && /^Threads:\s+[01]$/m.test(status);
  } catch {
    return false;
  }
}

/** How long to wait for a process to disappear after SIGKILL. Only a hanging disk can make that take longer. */
const KILL_TIMEOUT_MS = 2_000;

/**
 * Sends `signal` to a process, and SIGKILL if it is still running after `deadlineMs`.
 * @param pid a process id, or a negative number for a whole process group
 * @returns whether the process exited without SIGKILL
 */
export async function stopProcess(
  pid: number,
  deadlineMs = 10_000,
  signal: NodeJS.Signals = "SIGTERM",
): Promise<boolean> {
  const kill = (name: NodeJS.Signals): void => {
    try {
      process.kill(pid, name);
    } catch {
      // The process has already exited.
    }
  };
  kill(signal);
  if (await waitForExit(pid, deadlineMs)) return true;
  kill("SIGKILL");
  await waitForExit(pid, KILL_TIMEOUT_MS);
  return false;
}

async function waitForExit(pid: number, timeoutMs: number): Promise<boolean> {
  const deadline = performance.now() + timeoutMs;
  while (isAlive(pid) && performance.now() < deadline) await delay(50);
  return !isAlive(pid);
}

/** How many bytes are read from the end of a log file to find its last lines. */
const TAIL_BYTES = 64 * 1024;
/** Matches ANSI colour codes, which RabbitMQ writes into its output. */
const COLOUR_CODES = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, "g");

/**
 * Returns whether a line is a stack frame of Node's internals. Such lines are left out of log excerpts, because they
 * would push out the error message.
 */
const isInternalFrame = (line: string): boolean =>
  line.startsWith("    at ") && line.includes("node:internal/");

/**
 * Returns the last lines of a log file, to show why a process died. Returns an empty string if the file can't be read.
 */
export function readLastLines(file: string, count = 5, maxLineLength = 10_000): string {
  try {
    const lines = readTail(file).replace(COLOUR_CODES, "").trim().split("\n");
    return lines
      .filter((line) => !isInternalFrame(line))
      .slice(-count)
      .map((line) =>
        line.length > maxLineLength ? `${line.slice(0, maxLineLength)}...` : line,
      )
      .join("\n");
  } catch {
    return "";
  }
}

/** Returns the end of a file, but nothing before the byte at `start`. */
export function readTail(file: string, start = 0): string {
  const { size } = statSync(file);
  const offset = Math.max(Math.min(start, size), size - TAIL_BYTES);
  const buffer = Buffer.alloc(size - offset);
  const handle = openSync(file, "r");
  try {
    return buffer.toString("utf8", 0, readSync(handle, buffer, 0, buffer.length, offset));
  } finally {
    closeSync(handle);
  }
}

/** Returns the path of a program in PATH, or undefined if it is not there. */
export function which(program: string): string | undefined {
  const { stdout, status } = spawnSync("sh", ["-c", 'command -v "$1"', "sh", program], {
    encoding: "utf8",
  });
  return status === 0 ? stdout.trim() : undefined;
}

/** Returns the last line of a program's output, which usually says why the program failed. */
export const lastLine = (text: string): string => text.trim().split("\n").at(-1) ?? "";

/**
 * Returns why a program has failed: the signal that killed it, or else its last line of output, or else its exit code.
 */
export const describeExit = ({ code, signal, output }: ProcessResult): string =>
  signal ? `killed by ${signal}` : lastLine(output) || `exit code ${code}`;

export interface ProcessResult {
  code: number;
  /** The signal that killed the program, if any. */
  signal?: NodeJS.Signals | null;
  output: string;
}

/**
 * Runs a program and returns its exit code and output. The program is killed after `timeout` milliseconds, if that
 * option is given.
 */
export function runProgram(
  file: string,
  args: readonly string[],
  {
    timeout,
    ...options
  }: { env?: NodeJS.ProcessEnv; cwd?: string; timeout?: number } = {},
): Promise<ProcessResult> {
  return new Promise((resolve) => {
    const child = spawn(file, [...args], {
      ...options,
      stdio: ["ignore", "pipe", "pipe"],
    });
    // The option `timeout` of `spawn` is not used, because its timer keeps this process alive if the program is
    // missing.
    if (timeout) setTimeout(() => child.kill("SIGKILL"), timeout).unref();
    const chunks: Buffer[] = [];
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (chunk: Buffer) => chunks.push(chunk));
    child.on("error", (error) => resolve({ code: 127, output: error.message }));
    child.on("close", (code, signal) =>
      resolve({ code: code ?? 1, signal, output: Buffer.concat(chunks).toString() }),
    );
  });
}
