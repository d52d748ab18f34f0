/**
 * A consumer that resubscribes after a lost connection, a closed channel (406), or a `null` delivery (queue deleted,
 * consumer cancelled). A queue can be missing or locked for hours, so the pauses grow until a subscription has been
 * stable for a while. Each delivery refers to its own channel: if that is gone, the ack is dropped, because the broker
 * has already returned the message to the queue.
 */
import type { Channel, ConsumeMessage } from "amqplib";
import { messageOfError } from "../util/errors/failure.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import { backOff } from "../util/time/back-off.ts";
import { Acks } from "./acks.ts";
import { closeChannel } from "./close-channel.ts";
import type { EventConnection } from "./connection.ts";

export interface Delivery {
  readonly message: ConsumeMessage;
  readonly channel: Channel;
}

export interface SubscriptionOptions {
  connection: Pick<EventConnection, "createChannel">;
  /** Declares a missing queue again. */
  repair: () => Promise<void>;
  queue: string;
  logger: { warn(message: string): void };
  onDelivery: (delivery: Delivery) => void;
  /** The channel was lost. The broker delivers its unacknowledged messages again. */
  onLost?: () => void;
}

/** A subscription that lasted this long was stable, so the pauses start from the beginning. Milliseconds. */
const STEADY_MS = 5_000;

export class Subscription {
  readonly #options: SubscriptionOptions;
  #channel: Channel | undefined;
  #acks: Acks | undefined;
  #consumerTag: string | undefined;
  #prefetch = 1;
  #wanted = false;
  #generation = 0;
  #chain: Promise<void> = Promise.resolve();
  #retry: NodeJS.Timeout | undefined;
  /** Consecutive failures. */
  #failures = 0;
  /** Monotonic milliseconds. NaN: not consuming. */
  #consumingSince = Number.NaN;
  readonly #errorLog = new LogThrottle();

  constructor(options: SubscriptionOptions) {
    this.#options = options;
  }

  /** Starts, or resumes after `pause`. Resolves immediately, and retries in the background until it consumes. */
  resume(prefetch: number): void {
    if (this.#wanted && this.#prefetch === prefetch) return;
    this.#wanted = true;
    this.#prefetch = prefetch;
    this.#enqueue();
  }

  /** Stops new deliveries. Those already received can still be acked. */
  async pause(): Promise<void> {
    this.#leave();
    await this.#cancel();
  }

  /** Closes the channel. All unacknowledged messages return to the queue before another consumer gets the next one. */
  async close(): Promise<void> {
    this.#leave();
    const channel = this.#channel;
    this.#channel = undefined;
    this.#consumerTag = undefined;
    if (channel) await closeChannel(channel);
  }

  /**
   * Counts the messages that wait in the queue; undefined: it is not consuming. The answer comes on the same channel, so
   * whatever the broker has handed out before has arrived by then.
   * @returns NaN if the queue was slow. RabbitMQ then reports no messages, and not even this consumer.
   */
  async depth(): Promise<number | undefined> {
    if (this.#consumerTag === undefined) return undefined;
    const queue = await this.#channel?.checkQueue(this.#options.queue).catch(() => {});
    return queue?.consumerCount === 0 ? Number.NaN : queue?.messageCount;
  }

  isLive(delivery: Delivery): boolean {
    return delivery.channel === this.#channel;
  }
  ack(delivery: Delivery): void {
    if (this.isLive(delivery)) this.#acks?.ack(delivery.message);
  }
  /** Returns a message that was not tried, or that met an outage. */
  giveBack(delivery: Delivery): void {
    if (this.isLive(delivery)) this.#acks?.nack(delivery.message);
  }
  /**
   * Returns a message that failed in an unexpected way. Since RabbitMQ 4.3 only this counts towards the delivery limit.
   */
  reject(delivery: Delivery): void {
    if (this.isLive(delivery)) this.#acks?.reject(delivery.message);
  }

  /** One at a time, so that only one channel is opened. */
  #enqueue(): void {
    this.#forgetRetry();
    const generation = ++this.#generation;
    this.#chain = this.#chain.then(() => this.#subscribe(generation));
  }

  async #subscribe(generation: number): Promise<void> {
    const current = (): boolean => this.#wanted && generation === this.#generation;
    if (!current()) return;
    try {
      await this.#cancel();
      const channel = this.#channel ?? (await this.#openChannel());
      if (!current()) return;
      await channel.prefetch(this.#prefetch);
      const { consumerTag } = await channel.consume(this.#options.queue, (message) =>
        this.#onMessage(message, channel),
      );
      if (!current()) return void (await channel.cancel(consumerTag));
      this.#consumerTag = consumerTag;
      this.#consumingSince = performance.now();
    } catch (error) {
      this.#tell(`can't consume yet (${messageOfError(error)})`);
      if (current()) this.#again();
    }
  }

  /**
   * Resubscribes immediately after a stable subscription, otherwise after a pause. A closing channel also fails pending
   * operations, which count only once.
   */
  #again(): void {
    if (this.#retry) return;
    if (performance.now() - this.#consumingSince > STEADY_MS) this.#failures = 0;
    this.#consumingSince = Number.NaN;
    const waitMs = this.#failures === 0 ? 0 : backOff(this.#failures - 1);
    this.#failures++;
    this.#retry = setTimeout(() => this.#enqueue(), waitMs);
  }

  #leave(): void {
    this.#wanted = false;
    this.#generation++;
    this.#forgetRetry();
  }

  #forgetRetry(): void {
    clearTimeout(this.#retry);
    this.#retry = undefined;
  }

  #tell(what: string): void {
    if (!this.#errorLog.isDue(this.#failures === 0)) return;
    this.#options.logger.warn(`${this.#options.queue}: ${what}; trying again.`);
  }

  async #openChannel(): Promise<Channel> {
    const channel = await this.#options.connection.createChannel();
    channel.on("error", (error: Error & { code?: number }) => {
      this.#tell(`channel error (${error.message})`);
      if (error.code === 404) void this.#options.repair();
    });
    channel.on("close", () => this.#onClosed(channel));
    this.#channel = channel;
    this.#acks = new Acks(channel);
    return channel;
  }

  #onClosed(channel: Channel): void {
    if (channel !== this.#channel) return;
    this.#channel = undefined;
    this.#consumerTag = undefined;
    this.#options.onLost?.();
    if (this.#wanted) this.#again();
  }

  #onMessage(message: ConsumeMessage | null, channel: Channel): void {
    if (message) {
      if (channel === this.#channel) this.#acks?.received(message);
      return this.#options.onDelivery({ message, channel });
    }
    this.#tell("the broker cancelled the consumer");
    if (this.#wanted) void this.#options.repair();
    // At its consumer timeout, RabbitMQ 4.3 takes back only the overdue messages. Closing the channel returns the others too,
    // which keeps their order. The next subscription waits for that.
    const closing = closeChannel(channel);
    this.#chain = this.#chain.then(() => closing);
    this.#onClosed(channel);
  }

  async #cancel(): Promise<void> {
    const tag = this.#consumerTag;
    this.#consumerTag = undefined;
    // If the channel is gone, so is its consumer.
    if (tag) await this.#channel?.cancel(tag).catch(() => {});
  }
}
