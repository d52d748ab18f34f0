/** Keeps a child process running. When it exits, its last log lines are printed and it is restarted with back-off. */
import type { ChildProcess } from "node:child_process";
import { say, seconds, warn } from "../terminal/say.ts";
import { isAlive, lastLines, stopProcess } from "./processes.ts";

export interface KeptOptions {
  /** Name in messages. */
  name: string;
  launch: () => ChildProcess;
  /** Log file for its output. */
  log: string;
  /** Called when the pid has changed. */
  onChange?: () => void;
  /** Resolves when a restarted process is ready, which is then reported. */
  ready?: (pid: number) => Promise<unknown>;
}

const BACKOFF_MS = [500, 1_000, 2_000, 5_000, 10_000];
/** After this time, the back-off starts from the beginning. */
const STEADY_MS = 30_000;
/** Number of log lines shown after an exit. */
const LINES = 5;
/** mongod's lines are JSON of any length. */
const LINE_LENGTH = 240;

/** The pause before the next start after several consecutive exits. */
export const pauseBeforeStart = (ends: number): number =>
  BACKOFF_MS[Math.min(ends, BACKOFF_MS.length - 1)] as number;

export class Kept {
  readonly #options: KeptOptions;
  #child: ChildProcess | undefined;
  #timer: NodeJS.Timeout | undefined;
  #startedAt = 0;
  #ends = 0;
  #keeping = false;

  constructor(options: KeptOptions) {
    this.#options = options;
  }

  /** undefined: it is not running. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** @returns its pid, if it could be started */
  start(): number | undefined {
    const child = this.#options.launch();
    this.#child = child;
    this.#startedAt = performance.now();
    child.once("exit", (code, signal) =>
      this.#onEnd(child, signal ?? `exit code ${code}`),
    );
    child.once(
      "error",
      (error) => child.pid === undefined && this.#onEnd(child, error.message),
    );
    this.#options.onChange?.();
    return child.pid;
  }

  /** From now on it is restarted. Before that, the caller handles its exit. */
  keep(): void {
    if (this.#keeping) return;
    this.#keeping = true;
    if (!this.#child) this.#startLater("it ended");
  }

  /** @returns false if it had to be killed */
  async stop(stopMs: number): Promise<boolean> {
    this.#keeping = false;
    clearTimeout(this.#timer);
    const pid = this.pid;
    return pid === undefined || !isAlive(pid) || stopProcess(pid, stopMs);
  }

  #onEnd(child: ChildProcess, how: string): void {
    if (this.#child !== child) return;
    this.#child = undefined;
    this.#options.onChange?.();
    if (this.#keeping) this.#startLater(how);
  }

  #startLater(how: string): void {
    if (performance.now() - this.#startedAt > STEADY_MS) this.#ends = 0;
    const pause = pauseBeforeStart(this.#ends++);
    const { name, log } = this.#options;
    warn(
      `${name} exited (${how}); restarting in ${pause / 1_000} s. Its last lines:\n${lastLines(log, LINES, LINE_LENGTH)}`,
    );
    this.#timer = setTimeout(() => this.#again(), pause);
  }

  /** A failure, such as a full disk or too many open files, must not stop the other processes. */
  #tryStart(): number | undefined {
    try {
      return this.start();
    } catch (error) {
      this.#startLater(error instanceof Error ? error.message : String(error));
      return undefined;
    }
  }

  #again(): void {
    const since = performance.now();
    const pid = this.#tryStart();
    const { name, ready } = this.#options;
    if (pid === undefined || !ready) return;
    // If it dies before that, its exit is reported; if it is only slow, the nodes report what is missing.
    ready(pid).then(
      () => this.pid === pid && say(`${name}: ready again, ${seconds(since)}`),
      () => {},
    );
  }
}
