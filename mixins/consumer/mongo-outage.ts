/**
 * Finds out whether MongoDB is unavailable for this node, and when it is back. An event's error can't tell, because it may
 * come from one document, one collection or another client. A write that involves no event can.
 */
import { backOff } from "../util/time/back-off.ts";
import { Pause } from "../util/time/pause.ts";

export interface MongoOutageOptions {
  /** Must commit a write, because MongoDB answers pings and reads while it refuses writes. */
  probe: () => Promise<void>;
  onBegin: (error: unknown) => void;
  /** The outage has lasted longer than an election, so other nodes should get this node's messages. */
  onLasting: () => void;
  onEnd: () => void;
}

const LASTING_MS = 10_000;
const LONGEST_PAUSE_MS = 2_000;

/** Serves one run of a consumer, from its start to its stop. */
export class MongoOutage {
  readonly #options: MongoOutageOptions;
  readonly #pause = new Pause();
  #checking: Promise<void> | undefined;
  #lasting: NodeJS.Timeout | undefined;
  #isOngoing = false;
  #isStopped = false;

  constructor(options: MongoOutageOptions) {
    this.#options = options;
  }

  get isOngoing(): boolean {
    return this.#isOngoing;
  }

  /** Simultaneous callers share one probe. @returns whether there is an outage */
  async check(): Promise<boolean> {
    if (this.#isOngoing) return true;
    this.#checking ??= this.#options
      .probe()
      .catch((error: unknown) => void this.#waitOut(error))
      .finally(() => {
        this.#checking = undefined;
      });
    await this.#checking;
    return this.#isOngoing;
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#lasting);
    this.#pause.wake();
  }

  async #waitOut(error: unknown): Promise<void> {
    const { probe, onBegin, onLasting, onEnd } = this.#options;
    this.#isOngoing = true;
    if (this.#isStopped) return;
    onBegin(error);
    this.#lasting = setTimeout(onLasting, LASTING_MS);
    for (let tries = 0; this.#isOngoing && !this.#isStopped; tries++) {
      await this.#pause.wait(Math.min(backOff(tries), LONGEST_PAUSE_MS));
      if (this.#isStopped) return;
      this.#isOngoing = await probe().then(
        () => false,
        () => true,
      );
    }
    clearTimeout(this.#lasting);
    if (!this.#isStopped) onEnd();
  }
}
