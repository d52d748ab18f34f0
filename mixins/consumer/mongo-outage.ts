/**
 * Detects whether MongoDB is unavailable for this node, and when it is back. A handler's error does not prove an
 * outage, because it may concern only one document, one collection or another client. So this class makes a test write
 * that involves no event.
 */
import { backOff } from "../base/util/time/back-off.ts";
import { Pause } from "../base/util/time/pause.ts";

export interface MongoOutageOptions {
  /**
   * Makes the test write, and rejects if it fails. It must commit a write, because MongoDB can answer pings and reads
   * while writes fail.
   */
  probe: () => Promise<void>;
  onBegin: (error: unknown) => void;
  /**
   * Called when the outage has lasted longer than a replica set election. The node should then leave its messages to
   * other nodes.
   */
  onLongOutage: () => void;
  onEnd: () => void;
}

const LONG_OUTAGE_MS = 10_000;
const LONGEST_PAUSE_MS = 2_000;

/** Tracks MongoDB outages for one consumer. An instance can't be reused after `stop`. */
export class MongoOutage {
  readonly #options: MongoOutageOptions;
  readonly #pause = new Pause();
  #runningProbe: Promise<void> | undefined;
  #longOutageTimer: NodeJS.Timeout | undefined;
  #isOngoing = false;
  #isStopped = false;

  constructor(options: MongoOutageOptions) {
    this.#options = options;
  }

  get isOngoing(): boolean {
    return this.#isOngoing;
  }

  /** Returns whether MongoDB is unavailable, by making a test write. Concurrent callers share that write. */
  async check(): Promise<boolean> {
    if (this.#isOngoing) return true;
    this.#runningProbe ??= this.#options
      .probe()
      .catch((error: unknown) => void this.#waitForRecovery(error))
      .finally(() => {
        this.#runningProbe = undefined;
      });
    await this.#runningProbe;
    return this.#isOngoing;
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#longOutageTimer);
    this.#pause.wake();
  }

  async #waitForRecovery(error: unknown): Promise<void> {
    const { probe, onBegin, onLongOutage, onEnd } = this.#options;
    this.#isOngoing = true;
    if (this.#isStopped) return;
    onBegin(error);
    this.#longOutageTimer = setTimeout(onLongOutage, LONG_OUTAGE_MS);
    for (let tries = 0; this.#isOngoing && !this.#isStopped; tries++) {
      await this.#pause.wait(Math.min(backOff(tries), LONGEST_PAUSE_MS));
      if (this.#isStopped) return;
      this.#isOngoing = await probe().then(
        () => false,
        () => true,
      );
    }
    clearTimeout(this.#longOutageTimer);
    if (!this.#isStopped) onEnd();
  }
}
