/**
 * Pauses the consumer of a dead letter queue during an outage. It keeps one message, the probe, and requeues the other
 * messages once. It then retries the probe's failed operation until the outage is over. A ping would not be enough,
 * because it can succeed while writes still fail.
 */
import { backOff } from "../util/time/back-off.ts";
import { Pause } from "../util/time/pause.ts";
import type { Delivery, Subscription } from "./subscription.ts";

export type ConsumerState = "stopped" | "running" | "paused";

/**
 * How long one message is retried during an outage before a different message is tried, in case the fault lies in that
 * message. This is well below the 30 minutes after which RabbitMQ closes a channel with an unacknowledged message.
 */
const MAX_RETRY_PER_MESSAGE_MS = 60_000;

export interface OutageProberOptions {
  subscription: Pick<Subscription, "isLive" | "giveBack" | "pause" | "resume" | "ack">;
  prefetch: number;
  /**
   * Retries the failed operation for the probe, the one message that is kept during an outage.
   * @returns whether the outage is over, even if the message has failed for another reason
   */
  retry: (probe: Delivery) => Promise<boolean>;
  /**
   * Sends a copy of the message to the back of its queue, so that other messages can be tried. Resolves when RabbitMQ
   * has confirmed the copy.
   */
  moveToBack: (probe: Delivery) => Promise<void>;
  /** Called if `moveToBack` fails. */
  onMoveFailed: (error: unknown) => void;
  onResumed: () => void;
}

export class OutageProber {
  readonly #options: OutageProberOptions;
  readonly #pause = new Pause();
  #state: ConsumerState = "stopped";
  #probeDelivery: Delivery | undefined;
  #probeHeldSince = 0;

  constructor(options: OutageProberOptions) {
    this.#options = options;
  }

  get state(): ConsumerState {
    return this.#state;
  }

  start(): void {
    this.#state = "running";
  }

  /** Stops the retries. A running call of `run` then requeues the message that it was retrying. */
  stop(): void {
    this.#state = "stopped";
    this.#pause.wake();
  }

  /**
   * Returns true if the consumer is running, so that the caller may handle this new delivery. Otherwise this method
   * requeues the delivery, or keeps it as the one message that is retried to test whether the outage is over.
   */
  admit(delivery: Delivery): boolean {
    const { subscription } = this.#options;
    if (this.#state === "running") return true;
    if (this.#state === "stopped" || this.#probeDelivery) subscription.giveBack(delivery);
    else {
      this.#probeDelivery = delivery;
      void subscription.pause();
      this.#pause.wake();
    }
    return false;
  }

  /**
   * Pauses the consumer after an outage has made these deliveries fail. The first delivery is kept and retried to test
   * whether the outage is over. The others are requeued. If the consumer is already paused or stopped, all are
   * requeued.
   * @returns true if this call has paused the consumer, in which case the caller must call `run` to start the retries
   */
  async begin([
    firstDelivery,
    ...otherDeliveries
  ]: readonly Delivery[]): Promise<boolean> {
    const { subscription } = this.#options;
    for (const delivery of otherDeliveries) subscription.giveBack(delivery);
    if (!firstDelivery) return false;
    if (this.#state !== "running") {
      subscription.giveBack(firstDelivery);
      return false;
    }
    this.#state = "paused";
    this.#probeDelivery = firstDelivery;
    this.#probeHeldSince = performance.now();
    await subscription.pause();
    return true;
  }

  /**
   * Retries one message, the probe, until the outage is over, and then resumes the consumer. Also resolves if `stop` is
   * called.
   */
  async run(): Promise<void> {
    const { subscription, prefetch, onResumed } = this.#options;
    for (let tries = 0; this.#state === "paused"; tries++) {
      await this.#pause.wait(backOff(tries));
      if (this.#state !== "paused") break;
      if (!this.#probeDelivery || !subscription.isLive(this.#probeDelivery)) {
        // The message that was being retried has been moved to the back of its queue, or its channel has closed. Fetch
        // exactly one new message to retry instead.
        this.#probeDelivery = undefined;
        this.#probeHeldSince = performance.now();
        subscription.resume(1);
      } else if (await this.#tryProbe(this.#probeDelivery)) {
        this.#probeDelivery = undefined;
        if (this.#state !== "paused") return;
        this.#state = "running";
        onResumed();
        return subscription.resume(prefetch);
      }
    }
    if (this.#probeDelivery) subscription.giveBack(this.#probeDelivery);
    this.#probeDelivery = undefined;
  }

  async #tryProbe(probe: Delivery): Promise<boolean> {
    const { retry, moveToBack, onMoveFailed, subscription } = this.#options;
    if (await retry(probe)) return true;
    if (performance.now() - this.#probeHeldSince <= MAX_RETRY_PER_MESSAGE_MS)
      return false;
    try {
      await moveToBack(probe);
      subscription.ack(probe);
      this.#probeDelivery = undefined;
    } catch (error) {
      // The error is not rethrown, because that would leave the consumer paused for ever. The same message is retried
      // instead.
      onMoveFailed(error);
    }
    return false;
  }
}
