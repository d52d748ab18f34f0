/**
 * Whether the archiver is running, or paused because something it needs is unavailable. While paused, it keeps retrying
 * one delivery (the probe) and returns all others once. This class only decides; `Probing` acts.
 */
import { backOff } from "../util/time/back-off.ts";

export type ConsumerState = "stopped" | "running" | "paused";

/**
 * A single message may fail where all others would succeed, so another one becomes the probe after this time. It is
 * well below the 30 min after which RabbitMQ closes a channel with an unacknowledged message.
 */
const ROUND_MS = 60_000;

/** `W` represents a delivery. */
export class Pausing<W> {
  #state: ConsumerState = "stopped";
  #probe: W | undefined;
  #heldSince = 0;
  #tries = 0;

  get state(): ConsumerState {
    return this.#state;
  }
  get probe(): W | undefined {
    return this.#probe;
  }

  start(): void {
    this.#state = "running";
  }
  stop(): void {
    this.#state = "stopped";
  }

  /** A delivery has arrived. While paused, a single one is accepted as the next probe. */
  receive(work: W): "work on" | "probe" | "give back" {
    if (this.#state === "running") return "work on";
    if (this.#state === "stopped" || this.#probe) return "give back";
    this.#probe = work;
    return "probe";
  }

  /** The delivery failed because of the infrastructure. @returns false if it must be returned like all others */
  fail(work: W, now: number): boolean {
    if (this.#state !== "running") return false;
    this.#state = "paused";
    this.#probe = work;
    this.#heldSince = now;
    this.#tries = 0;
    return true;
  }

  /** Delay before the next attempt, in milliseconds. */
  waitMs(): number {
    return backOff(this.#tries++);
  }

  /**
   * Called after the delay. `isLive`: the probe can still be acked. `fetch`: its channel was lost, so take one new
   * delivery.
   */
  next(isLive: (probe: W) => boolean, now: number): "try" | "fetch" | "leave" {
    if (this.#state !== "paused") return "leave";
    if (this.#probe && isLive(this.#probe)) return "try";
    this.#probe = undefined;
    this.#heldSince = now;
    return "fetch";
  }

  /** The probe has failed again. @returns true if it must go to the end of its queue so that another one can be tried */
  isHeldTooLong(now: number): boolean {
    return now - this.#heldSince > ROUND_MS;
  }

  /** Releases the probe. */
  letGo(): W | undefined {
    const probe = this.#probe;
    this.#probe = undefined;
    return probe;
  }

  /** The probe succeeded. @returns true if the consumer can resume */
  recover(): boolean {
    this.#probe = undefined;
    if (this.#state !== "paused") return false;
    this.#state = "running";
    return true;
  }
}
