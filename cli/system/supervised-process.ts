/** Keeps a child process running. When it exits, its last log lines are printed and it is restarted with back-off. */

import type { ChildProcess } from "node:child_process";
import { messageOfError } from "#backbone/support";
import { formatElapsed, say, warn } from "../terminal/say.ts";
import { isAlive, readLastLines, stopProcess } from "./processes.ts";

export interface SupervisedProcessOptions {
  /** The name of the process in messages, such as `mongod`. */
  name: string;
  launch: () => ChildProcess;
  /** The log file to which the process writes its output. */
  log: string;
  /** Called when the process has started or exited. */
  onChange?: () => void;
  /** A restart waits until this resolves to true. It is asked again every second, and must not reject. */
  mayRestart?: (() => Promise<boolean>) | undefined;
  /** Resolves when a restarted process is ready. A "ready again" message is then printed. */
  waitUntilReady?: (pid: number) => Promise<unknown>;
}

const BACKOFF_MS = [500, 1_000, 2_000, 5_000, 10_000];
/** If a process has run for this long before it exits, the back-off starts again with the shortest delay. */
const BACKOFF_RESET_MS = 30_000;
/** The number of log lines that are printed when the process exits. */
const SHOWN_LOG_LINES = 5;
/** Printed log lines are cut to this length, because mongod logs JSON lines of any length. */
const MAX_LINE_LENGTH = 240;

/** Returns the delay in milliseconds before a restart, given the number of earlier exits in a row. */
export const getRestartDelay = (exitCount: number): number =>
  BACKOFF_MS[Math.min(exitCount, BACKOFF_MS.length - 1)] as number;

export class SupervisedProcess {
  readonly #options: SupervisedProcessOptions;
  #child: ChildProcess | undefined;
  #timer: NodeJS.Timeout | undefined;
  #startedAt = 0;
  #exitCount = 0;
  #restartsEnabled = false;

  constructor(options: SupervisedProcessOptions) {
    this.#options = options;
  }

  /** The process id, or undefined while the process is not running. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Starts the process, and returns its pid, or undefined if it could not be started. */
  start(): number | undefined {
    const child = this.#options.launch();
    this.#child = child;
    this.#startedAt = performance.now();
    child.once("exit", (code, signal) =>
      this.#onExit(child, signal ?? `exit code ${code}`),
    );
    child.once(
      "error",
      (error) => child.pid === undefined && this.#onExit(child, error.message),
    );
    this.#options.onChange?.();
    return child.pid;
  }

  /** After this call, the process is restarted whenever it exits. Until then, the caller must handle an exit. */
  enableRestarts(): void {
    if (this.#restartsEnabled) return;
    this.#restartsEnabled = true;
    if (!this.#child) this.#scheduleRestart("it ended");
  }

  /** Stops the process without restarting it. Returns false if it did not exit within `stopMs` and had to be killed. */
  async stop(stopMs: number): Promise<boolean> {
    this.#restartsEnabled = false;
    clearTimeout(this.#timer);
    const pid = this.pid;
    return pid === undefined || !isAlive(pid) || stopProcess(pid, stopMs);
  }

  #onExit(child: ChildProcess, reason: string): void {
    if (this.#child !== child) return;
    this.#child = undefined;
    this.#options.onChange?.();
    if (this.#restartsEnabled) this.#scheduleRestart(reason);
  }

  #scheduleRestart(reason: string): void {
    if (performance.now() - this.#startedAt > BACKOFF_RESET_MS) this.#exitCount = 0;
    const delayMs = getRestartDelay(this.#exitCount++);
    const { name, log } = this.#options;
    warn(
      `${name} exited (${reason}); restarting in ${delayMs / 1_000} s. Its last lines:\n${readLastLines(log, SHOWN_LOG_LINES, MAX_LINE_LENGTH)}`,
    );
    this.#timer = setTimeout(() => this.#restart(), delayMs);
  }

  /**
   * Starts the process, and schedules another attempt if that throws. An error such as a full disk or too many open
   * files must not crash the supervisor, which also runs the other processes.
   */
  #tryStart(): number | undefined {
    try {
      return this.start();
    } catch (error) {
      this.#scheduleRestart(messageOfError(error));
      return undefined;
    }
  }

  async #restart(): Promise<void> {
    const { name, mayRestart, waitUntilReady } = this.#options;
    const isAllowed = (await mayRestart?.()) ?? true;
    if (!this.#restartsEnabled) return;
    if (!isAllowed) {
      this.#timer = setTimeout(() => this.#restart(), 1_000);
      return;
    }
    const startedAt = performance.now();
    const pid = this.#tryStart();
    if (pid === undefined || !waitUntilReady) return;
    // A rejection is ignored. If the process has died, its exit is reported anyway, and if it is only slow, the nodes
    // report that it is unavailable.
    waitUntilReady(pid).then(
      () => this.pid === pid && say(`${name}: ready again, ${formatElapsed(startedAt)}`),
      () => {},
    );
  }
}
