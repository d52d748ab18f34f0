/**
 * Restarts a server that is alive but serves nobody. After a full disk, for example, RabbitMQ can hang in its boot, or
 * keep a vhost down, without ever exiting.
 */
import { readFileSync, statfsSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { warn } from "../terminal/say.ts";
import { stopProcess } from "./processes.ts";

export const CHECK_INTERVAL_MS = 10_000;
/** The checks are counted instead of timed, so that the sleep of a laptop doesn't look like a stall. */
const CHECKS_BEFORE_RESTART = 12;
const MAX_CHECKS_BEFORE_RESTART = 16 * CHECKS_BEFORE_RESTART;
/** A server whose data may be damaged is restarted sooner, because only its next starts can show the damage. */
const CHECKS_BEFORE_SUSPECT_RESTART = 6;
const STOP_TIMEOUT_MS = 10_000;
/** The free disk space that the servers need. RabbitMQ raises its alarm at 200 MB. */
const MIN_FREE_BYTES = 300 * 2 ** 20;

/** The work that a process has done since it started. */
export interface Work {
  /** The processor time, in Linux's ticks of 10 ms. */
  ticks: number;
  /** The bytes read and written. */
  bytes: number;
}

/** A server that does this much work between two checks is recovering its data. An idle server does a tenth of it. */
const RECOVERY_WORK: Work = { ticks: 250, bytes: 4 * 2 ** 20 };

export interface Observation {
  pid: number;
  isSuspect: boolean;
  isServing: boolean;
  hasRoom: boolean;
  /** It is undefined on a system without /proc, where a stall can't be told from a recovery. */
  work: Work | undefined;
}

/** Decides from a series of checks when to restart. Each restart that doesn't help doubles the wait for the next. */
export class StallDetector {
  #stalledChecks = 0;
  #limit = CHECKS_BEFORE_RESTART;
  #previous: Observation | undefined;

  isRestartDue(observation: Observation): boolean {
    const { pid, isSuspect, isServing, hasRoom, work } = observation;
    const last = this.#previous ?? observation;
    this.#previous = observation;
    const previous = last.pid === pid && last.work;
    const isIdle =
      work &&
      previous &&
      work.ticks - previous.ticks < RECOVERY_WORK.ticks &&
      work.bytes - previous.bytes < RECOVERY_WORK.bytes;
    if (isServing) this.#limit = CHECKS_BEFORE_RESTART;
    this.#stalledChecks = !isServing && hasRoom && isIdle ? this.#stalledChecks + 1 : 0;
    const limit = isSuspect ? CHECKS_BEFORE_SUSPECT_RESTART : this.#limit;
    if (this.#stalledChecks < limit) return false;
    this.#stalledChecks = 0;
    this.#limit = Math.min(2 * limit, MAX_CHECKS_BEFORE_RESTART);
    return true;
  }
}

export function readWork(pid: number): Work | undefined {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
      .split(") ")
      .at(-1)
      ?.split(" ");
    const [, read, written] =
      /rchar: (\d+)\nwchar: (\d+)/.exec(readFileSync(`/proc/${pid}/io`, "utf8")) ?? [];
    return {
      ticks: Number(fields?.[11]) + Number(fields?.[12]),
      bytes: Number(read) + Number(written),
    };
  } catch {
    return undefined;
  }
}

export function readFreeBytes(folder: string): number {
  const { bavail, bsize } = statfsSync(folder);
  return bavail * bsize;
}

/** Returns false only if the disk is known to be full. Whoever uses an unreadable folder gets the error for it. */
export function hasRoom(folder: string): boolean {
  try {
    return readFreeBytes(folder) >= MIN_FREE_BYTES;
  } catch {
    return true;
  }
}

export interface WatchedServer {
  name: string;
  /** The folder of the server's data. */
  folder: string;
  getPid: () => number | null;
  /** Resolves if the server accepts a client. It must also resolve during an alarm. */
  probe: () => Promise<unknown>;
  /** Returns whether the server's data may be damaged. */
  isSuspect?: () => boolean | undefined;
}

/** Ends the server's process whenever it has stalled, until `signal` is aborted. Its supervisor then starts it again. */
export async function watchForStall(
  server: WatchedServer,
  signal: AbortSignal,
): Promise<void> {
  const { name, folder, getPid, probe } = server;
  const detector = new StallDetector();
  const check = async (): Promise<void> => {
    const answer = probe().then(
      () => true,
      () => false,
    );
    await delay(CHECK_INTERVAL_MS, undefined, { signal, ref: false });
    const isServing = await Promise.race([answer, false]);
    const pid = getPid();
    if (pid === null) return;
    const isSuspect = server.isSuspect?.() ?? false;
    const state = { isSuspect, isServing, hasRoom: hasRoom(folder), work: readWork(pid) };
    if (!detector.isRestartDue({ pid, ...state })) return;
    warn(`${name} is running, but has served nobody for a minute or more; restarting it`);
    await stopProcess(pid, STOP_TIMEOUT_MS);
  };
  // A check rejects when `signal` is aborted.
  while (!signal.aborted) await check().catch(() => {});
}
