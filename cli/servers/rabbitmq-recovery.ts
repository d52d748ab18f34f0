/**
 * Gets the private RabbitMQ running again after a full disk. If its data are damaged, they are set aside, and the relay
 * sends the missing events again from the outboxes. What must outlast the supervisor is kept in RabbitMQ's folder.
 */
import {
  existsSync,
  globSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { getDamageFile, type RabbitDamage } from "#shared/node/health";
import type { Env } from "#shared/settings/env";
import { commandLine } from "../installation/command-line.ts";
import { stopLeftovers } from "../system/leftovers.ts";
import { isPortFree } from "../system/ports.ts";
import { readTail } from "../system/processes.ts";
import { hasRoom } from "../system/stall-watch.ts";
import { describeFailure, StartError, warn, warnOnce } from "../terminal/say.ts";
import {
  FAILED_STARTS_LIMIT,
  type FailedStart,
  type Inventory,
  isDamaged,
  listLosses,
} from "./rabbitmq-damage.ts";
import type { RabbitNodeSpec } from "./rabbitmq-node.ts";
import { areQueuesUp, fetchInventory, loadUsage } from "./rabbitmq-usage.ts";

export interface RecoveryOptions {
  env: Env;
  /** Aborted when the supervisor stops. */
  signal: AbortSignal;
  mongoUrl: () => Promise<string>;
}

/** These two files are empty, because a full disk still takes an empty file. */
const DISK_FULL_FILE = "disk-was-full";
export const RESET_REQUEST_FILE = "reset-requested";
const INVENTORY_FILE = "inventory.json";
/** The time of this file says when the data were last set aside. */
const SET_ASIDE_FILE = "set-aside";
const DISK_CHECK_INTERVAL_MS = 1_000;
/** A start is good once RabbitMQ has passed this many checks, because damage may end it soon after its boot. */
const CHECKS_OF_GOOD_START = 3;

export const listSetAsideFolders = (dir: string): string[] =>
  globSync("mnesia.damaged-*", { cwd: dir }).map((name) => join(dir, name));

export const readSetAsideTime = (dir: string): number | undefined =>
  statSync(join(dir, SET_ASIDE_FILE), { throwIfNoEntry: false })?.mtimeMs;

export const describeSetAside = (folders: readonly string[]): string =>
  `A full disk has damaged RabbitMQ's data, so they were moved to ${folders.join(", ")}, and the events are sent again from the outboxes`;

export class RabbitRecovery {
  readonly #spec: RabbitNodeSpec;
  readonly #options: RecoveryOptions;
  #wasDiskFull: boolean;
  #failedStarts: FailedStart[] = [];
  /** The latest start, until it has turned out good or has failed. */
  #start: { logOffset: number; hadRoom: boolean; passedChecks: number } | undefined;
  #damage: RabbitDamage | undefined;

  constructor(spec: RabbitNodeSpec, options: RecoveryOptions) {
    this.#spec = spec;
    this.#options = options;
    this.#wasDiskFull = existsSync(join(spec.dir, DISK_FULL_FILE));
    const timer = setInterval(() => this.#checkDisk(), DISK_CHECK_INTERVAL_MS).unref();
    options.signal.addEventListener("abort", () => clearInterval(timer));
  }

  /** Whether a full disk may have damaged the data, and another start can still show it. */
  get isSuspect(): boolean {
    const startsWithRoom = this.#failedStarts.filter(({ hadRoom }) => hadRoom);
    return this.#wasDiskFull && startsWithRoom.length < FAILED_STARTS_LIMIT;
  }

  /** Checks the queues after a full disk, because RabbitMQ boots even if a queue's damaged segment keeps it down. */
  readonly isUsable = async (): Promise<boolean> =>
    !this.#wasDiskFull || areQueuesUp(this.#spec);

  noteLaunch(): void {
    const logOffset = statSync(this.#spec.log, { throwIfNoEntry: false })?.size ?? 0;
    this.#start = { logOffset, hadRoom: true, passedChecks: 0 };
  }

  /** Call it whenever RabbitMQ has served a client. It records the inventory, which a damaged RabbitMQ can't tell. */
  async noteServing(): Promise<void> {
    const { dir } = this.#spec;
    if (this.#start && ++this.#start.passedChecks >= CHECKS_OF_GOOD_START) {
      const { hadRoom } = this.#start;
      this.#start = undefined;
      this.#forgetFullDisk();
      this.#wasDiskFull = !hadRoom;
    }
    const inventory = JSON.stringify(await fetchInventory(this.#spec));
    if (inventory === JSON.stringify(this.#readInventory())) return;
    writeFileSync(join(dir, `${INVENTORY_FILE}.new`), inventory, { flush: true });
    renameSync(join(dir, `${INVENTORY_FILE}.new`), join(dir, INVENTORY_FILE));
  }

  /**
   * Call it before each launch. It sets damaged data aside, if that loses nothing or an operator has asked for it.
   * @returns false while the disk has no room
   */
  async prepareLaunch(): Promise<boolean> {
    if (!this.#checkDisk()) {
      warnOnce("RabbitMQ: waiting for 300 MB of free disk space");
      return false;
    }
    await this.#recover().catch((error: unknown) =>
      warnOnce(`RabbitMQ's data can't be checked for damage: ${describeFailure(error)}`),
    );
    return true;
  }

  /**
   * Call it after a launch has failed while no supervisor restarts RabbitMQ. It prepares another launch.
   * @throws the error, if another launch can't help, or a StartError if an operator must decide
   */
  async prepareRetry(error: unknown): Promise<void> {
    const { signal } = this.#options;
    if (!this.#wasDiskFull || signal.aborted || !(await this.prepareLaunch()))
      throw error;
    if (this.#damage) throw new StartError(this.#damage.message, this.#damage.remedy);
    if (signal.aborted || this.#failedStarts.length >= FAILED_STARTS_LIMIT) throw error;
  }

  async #recover(): Promise<void> {
    const { dir } = this.#spec;
    await this.#recordFailedStart();
    if (existsSync(join(dir, RESET_REQUEST_FILE))) return this.#setAside();
    if (!isDamaged(this.#wasDiskFull, this.#failedStarts)) return;
    const { env, mongoUrl } = this.#options;
    const diskFullAt = statSync(join(dir, DISK_FULL_FILE)).mtime;
    const usage = {
      ...(await loadUsage(await mongoUrl(), env.DB_PREFIX, diskFullAt)),
      inventory: this.#readInventory(),
      retention: {
        outboxDays: env.OUTBOX_RETENTION_DAYS,
        inboxDays: env.INBOX_RETENTION_DAYS,
      },
      setAsideAt: readSetAsideTime(dir),
    };
    const losses = listLosses(usage, Date.now());
    if (losses.length === 0) return this.#setAside();
    this.#damage = {
      message: "RabbitMQ does not work, because a full disk has damaged its data",
      remedy: `\`${commandLine("reset-rabbitmq")}\` starts it empty, which loses ${losses.join(", ")}`,
    };
    writeFileSync(getDamageFile(dirname(dir)), JSON.stringify(this.#damage));
    warnOnce(`${this.#damage.message}; remedy: ${this.#damage.remedy}.`);
  }

  async #recordFailedStart(): Promise<void> {
    const { dir, log, ports } = this.#spec;
    const start = this.#start;
    this.#start = undefined;
    if (!start || !this.#wasDiskFull) return;
    // Erlang's port mapper outlives RabbitMQ, and would look like another program on its port.
    await stopLeftovers(dir, 0);
    const areFree = await Promise.all(
      Object.values(ports).map((port) => isPortFree(port)),
    );
    this.#failedStarts.push({
      hadRoom: start.hadRoom,
      isPortTaken: areFree.includes(false),
      output: readTail(log, start.logOffset),
    });
    this.#failedStarts = this.#failedStarts.slice(-FAILED_STARTS_LIMIT);
  }

  #setAside(): void {
    const { dir } = this.#spec;
    const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "");
    const folder = join(dir, `mnesia.damaged-${time}`);
    renameSync(join(dir, "mnesia"), folder);
    this.#forgetFullDisk();
    writeFileSync(join(dir, SET_ASIDE_FILE), time);
    warn(describeSetAside([folder]));
  }

  #forgetFullDisk(): void {
    const { dir } = this.#spec;
    this.#wasDiskFull = false;
    this.#failedStarts = [];
    this.#damage = undefined;
    for (const name of [DISK_FULL_FILE, RESET_REQUEST_FILE])
      rmSync(join(dir, name), { force: true });
    rmSync(getDamageFile(dirname(dir)), { force: true });
  }

  /** Returns whether the disk has room, and records a full disk. */
  #checkDisk(): boolean {
    const { dir } = this.#spec;
    const isFull = !hasRoom(dir);
    this.#wasDiskFull ||= isFull;
    if (isFull && this.#start) this.#start.hadRoom = false;
    if (this.#wasDiskFull) markDiskFull(dir);
    return !isFull;
  }

  #readInventory(): Inventory | undefined {
    const file = join(this.#spec.dir, INVENTORY_FILE);
    return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : undefined;
  }
}

export function markDiskFull(dir: string): void {
  try {
    writeFileSync(join(dir, DISK_FULL_FILE), "", { flag: "a" });
  } catch {
    // There is no private RabbitMQ, or the disk takes no file until a later check.
  }
}
