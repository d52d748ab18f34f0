/** Starts, monitors and stops child processes, including those left by a killed supervisor. */

import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { closeSync, openSync, readFileSync, readSync, statSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";

export interface Command {
  file: string;
  args: readonly string[];
  env?: NodeJS.ProcessEnv;
  /** File for stdout and stderr. */
  log: string;
}

/** Starts a server in its own process group, so that Ctrl-C only reaches us and we can stop it cleanly. */
export function startServer({ file, args, env, log }: Command): ChildProcess {
  const out = openSync(log, "a", 0o600);
  const child = spawn(file, [...args], {
    env: env ?? process.env,
    stdio: ["ignore", out, out],
    detached: true,
  });
  closeSync(out);
  child.on("error", () => {});
  return child;
}

/** @throws Error if it could not be started */
export function pidOf({ pid, spawnfile }: ChildProcess): number {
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
 * Threads get their ids from the same series as processes, and answer signals.
 *
 * A zombie has died, but its parent has not collected its status. In containers without an init process, this is
 * permanent for orphans. Other threads and their ports may remain for some milliseconds.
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

/** How long to wait for a killed process, in milliseconds. Only a hanging disk can delay it further. */
const KILL_MS = 2_000;

/**
 * Sends SIGTERM, and SIGKILL after the deadline. @param pid negative: the whole process group @returns whether it
 * stopped by itself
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
      // Already exited.
    }
  };
  kill(signal);
  if (await hasEnded(pid, deadlineMs)) return true;
  kill("SIGKILL");
  await hasEnded(pid, KILL_MS);
  return false;
}

async function hasEnded(pid: number, withinMs: number): Promise<boolean> {
  const deadline = performance.now() + withinMs;
  while (isAlive(pid) && performance.now() < deadline) await delay(50);
  return !isAlive(pid);
}

/** Size of the end of a log file that is read for its last lines. */
const TAIL_BYTES = 64 * 1024;
/** Terminal colours in RabbitMQ's output. */
const COLOURS = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, "g");

/** Node's own part of a stack trace is long enough to hide the error above it. */
const isInternalFrame = (line: string): boolean =>
  line.startsWith("    at ") && line.includes("node:internal/");

/** The last lines of a log, which show why a server died. @param most maximum number of characters per line */
export function lastLines(file: string, count = 5, most = 10_000): string {
  try {
    const lines = tailOf(file).replace(COLOURS, "").trim().split("\n");
    return lines
      .filter((line) => !isInternalFrame(line))
      .slice(-count)
      .map((line) => (line.length > most ? `${line.slice(0, most)}...` : line))
      .join("\n");
  } catch {
    return "";
  }
}

function tailOf(file: string): string {
  const { size } = statSync(file);
  const from = Math.max(0, size - TAIL_BYTES);
  const buffer = Buffer.alloc(size - from);
  const handle = openSync(file, "r");
  try {
    return buffer.toString("utf8", 0, readSync(handle, buffer, 0, buffer.length, from));
  } finally {
    closeSync(handle);
  }
}

/** The path of a program, or undefined. */
export function which(program: string): string | undefined {
  const { stdout, status } = spawnSync("sh", ["-c", 'command -v "$1"', "sh", program], {
    encoding: "utf8",
  });
  return status === 0 ? stdout.trim() : undefined;
}

/** The last line of a failed program's output. */
export const lastLine = (text: string): string => text.trim().split("\n").at(-1) ?? "";

/** Why a program has failed. One that is killed says nothing. */
export const describeEnd = ({ code, signal, output }: Ended): string =>
  signal ? `killed by ${signal}` : lastLine(output) || `exit code ${code}`;

export interface Ended {
  code: number;
  /** What has killed it. */
  signal?: NodeJS.Signals | null;
  output: string;
}

/** Runs a program to its end, or until `timeout` milliseconds have passed. */
export function runToEnd(
  file: string,
  args: readonly string[],
  {
    timeout,
    ...options
  }: { env?: NodeJS.ProcessEnv; cwd?: string; timeout?: number } = {},
): Promise<Ended> {
  return new Promise((resolve) => {
    const child = spawn(file, [...args], {
      ...options,
      stdio: ["ignore", "pipe", "pipe"],
    });
    // The timer of spawn's own option keeps this process alive if the program is missing.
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
