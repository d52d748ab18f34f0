/**
 * Pauses the archiver while something it needs is unavailable. It then repeats the failed operation of one delivery, the
 * probe, because a ping can succeed too early. All other deliveries are returned to the queue once.
 */
import { backOff } from "../util/time/back-off.ts";
import { Pause } from "../util/time/pause.ts";
import type { Delivery, Subscription } from "./subscription.ts";

export type ConsumerState = "stopped" | "running" | "paused";

/**
 * A single message may fail where all others would succeed, so another one becomes the probe after this time. It is
 * well below the 30 min after which RabbitMQ closes a channel with an unacknowledged message.
 */
const ROUND_MS = 60_000;

export interface ProbingOptions {
  subscription: Pick<Subscription, "isLive" | "giveBack" | "pause" | "resume" | "ack">;
  prefetch: number;
  /** Repeats the failed operation. @returns whether the outage is over, whatever the result of the probe */
  tryAgain: (probe: Delivery) => Promise<boolean>;
  /** Moves the probe to the end of its queue so that others can be tried. Resolves with the confirm. */
  toEnd: (probe: Delivery) => Promise<void>;
  /** The probe could not be moved. */
  onFault: (error: unknown) => void;
  onResumed: () => void;
}

export class Probing {
  readonly #options: ProbingOptions;
  readonly #pause = new Pause();
  #state: ConsumerState = "stopped";
  #probe: Delivery | undefined;
  #heldSince = 0;

  constructor(options: ProbingOptions) {
    this.#options = options;
  }

  get state(): ConsumerState {
    return this.#state;
  }

  start(): void {
    this.#state = "running";
  }

  /** Ends the wait; `run` then returns the probe. */
  stop(): void {
    this.#state = "stopped";
    this.#pause.wake();
  }

  /** @returns false if the caller must not handle it: it was returned, or became the next probe */
  takes(delivery: Delivery): boolean {
    const { subscription } = this.#options;
    if (this.#state === "running") return true;
    if (this.#state === "stopped" || this.#probe) subscription.giveBack(delivery);
    else {
      this.#probe = delivery;
      void subscription.pause();
      this.#pause.wake();
    }
    return false;
  }

  /**
   * Keeps the first delivery and returns the others.
   * @returns true if this starts a pause: deliveries have stopped, and the caller must call `run`
   */
  async begin([first, ...rest]: readonly Delivery[]): Promise<boolean> {
    const { subscription } = this.#options;
    for (const delivery of rest) subscription.giveBack(delivery);
    if (!first) return false;
    if (this.#state !== "running") {
      subscription.giveBack(first);
      return false;
    }
    this.#state = "paused";
    this.#probe = first;
    this.#heldSince = performance.now();
    await subscription.pause();
    return true;
  }

  /** Resolves when the consumer has resumed or was stopped. */
  async run(): Promise<void> {
    const { subscription, prefetch, onResumed } = this.#options;
    for (let tries = 0; this.#state === "paused"; tries++) {
      await this.#pause.wait(backOff(tries));
      if (this.#state !== "paused") break;
      if (!this.#probe || !subscription.isLive(this.#probe)) {
        // The probe was moved, or lost with its channel: fetch exactly one message as the next probe.
        this.#probe = undefined;
        this.#heldSince = performance.now();
        subscription.resume(1);
      } else if (await this.#gotThrough(this.#probe)) {
        this.#probe = undefined;
        if (this.#state !== "paused") return;
        this.#state = "running";
        onResumed();
        return subscription.resume(prefetch);
      }
    }
    if (this.#probe) subscription.giveBack(this.#probe);
    this.#probe = undefined;
  }

  async #gotThrough(probe: Delivery): Promise<boolean> {
    const { tryAgain, toEnd, onFault, subscription } = this.#options;
    if (await tryAgain(probe)) return true;
    if (performance.now() - this.#heldSince <= ROUND_MS) return false;
    try {
      await toEnd(probe);
      subscription.ack(probe);
      this.#probe = undefined;
    } catch (error) {
      // Keep trying the same probe. Giving up here would leave the consumer paused for ever.
      onFault(error);
    }
    return false;
  }
}
