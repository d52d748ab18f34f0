/**
 * Carries out the decisions of `Pausing`. During an outage it repeats the failed operation of one delivery, because a
 * ping can succeed too early. All other deliveries are returned to the queue once.
 */
import { Pause } from "../util/time/pause.ts";
import { type ConsumerState, Pausing } from "./pausing.ts";
import type { Delivery, Subscription } from "./subscription.ts";

export interface ProbingOptions<W> {
  subscription: Pick<Subscription, "isLive" | "giveBack" | "pause" | "resume" | "ack">;
  prefetch: () => number;
  /**
   * Repeats the failed operation. @returns false if the outage continues, true if it is over, whatever the result of
   * the probe
   */
  tryAgain: (probe: W) => Promise<boolean>;
  /** Moves the probe to the end of its queue so that others can be tried. Resolves with the confirm. */
  toEnd: (probe: W) => Promise<void>;
  /** The probe could not be moved. */
  onFault: (error: unknown) => void;
  /** The consumer has resumed. */
  onResumed: () => void;
}

export class Probing<W extends { readonly delivery: Delivery }> {
  readonly #options: ProbingOptions<W>;
  readonly #pausing = new Pausing<W>();
  readonly #pause = new Pause();

  constructor(options: ProbingOptions<W>) {
    this.#options = options;
  }

  get state(): ConsumerState {
    return this.#pausing.state;
  }

  start(): void {
    this.#pausing.start();
  }
  /** Ends the wait; `run` then returns the probe. */
  stop(): void {
    this.#pausing.stop();
    this.#pause.wake();
  }

  /** @returns false if the caller must not handle it: it was returned, or became the next probe */
  takes(work: W): boolean {
    const { subscription } = this.#options;
    const place = this.#pausing.receive(work);
    if (place === "work on") return true;
    if (place === "give back") subscription.giveBack(work.delivery);
    else {
      void subscription.pause();
      this.#pause.wake();
    }
    return false;
  }

  /**
   * Keeps the first delivery and returns the others.
   * @returns true if this starts a pause: deliveries have stopped, and the caller must call `run`
   */
  async begin([first, ...rest]: readonly W[]): Promise<boolean> {
    const { subscription } = this.#options;
    for (const work of rest) subscription.giveBack(work.delivery);
    if (!first) return false;
    if (!this.#pausing.fail(first, performance.now())) {
      subscription.giveBack(first.delivery);
      return false;
    }
    await subscription.pause();
    return true;
  }

  /** Resolves when the consumer has resumed or was stopped. */
  async run(): Promise<void> {
    const { subscription, prefetch, onResumed } = this.#options;
    while (this.state === "paused") {
      await this.#pause.wait(this.#pausing.waitMs());
      const next = this.#pausing.next(
        ({ delivery }) => subscription.isLive(delivery),
        performance.now(),
      );
      if (next === "leave") break;
      // The probe was lost with its channel: fetch exactly one message as the next probe.
      if (next === "fetch") subscription.resume(1);
      else if (await this.#gotThrough(this.#pausing.probe as W)) {
        if (!this.#pausing.recover()) return;
        onResumed();
        return subscription.resume(prefetch());
      }
    }
    const probe = this.#pausing.letGo();
    if (probe) subscription.giveBack(probe.delivery);
  }

  async #gotThrough(probe: W): Promise<boolean> {
    const { tryAgain, toEnd, onFault, subscription } = this.#options;
    if (await tryAgain(probe)) return true;
    if (!this.#pausing.isHeldTooLong(performance.now())) return false;
    try {
      await toEnd(probe);
      subscription.ack(probe.delivery);
      this.#pausing.letGo();
    } catch (error) {
      // Keep trying the same probe. Giving up here would leave the consumer paused for ever.
      onFault(error);
    }
    return false;
  }
}
