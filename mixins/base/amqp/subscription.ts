/**
 * Consumes a queue, and subscribes again if the connection is lost, the channel is closed, or RabbitMQ cancels the
 * consumer. A queue can be missing or locked for hours, so the pauses between the tries grow until a subscription has
 * been stable for a while.
 *
 * Each delivery remembers its channel. If that channel has closed, the ack is dropped, because RabbitMQ has already
 * requeued the message.
 */
import type { Channel, ConsumeMessage } from "amqplib";
import { messageOfError } from "../util/errors/failure.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import { backOff } from "../util/time/back-off.ts";
import { AckBatcher } from "./acks.ts";
import { closeChannel } from "./close-channel.ts";
import type { EventConnection } from "./connection.ts";

export interface Delivery {
  readonly message: ConsumeMessage;
  readonly channel: Channel;
}

export interface SubscriptionOptions {
  connection: Pick<EventConnection, "createChannel">;
  /** Declares the queue again. It is called when the queue may have been deleted. */
  repair: () => Promise<void>;
  queue: string;
  logger: { warn(message: string): void };
  onDelivery: (delivery: Delivery) => void;
  /**
   * Called when the channel has closed, unless the method `close` has closed it. RabbitMQ then redelivers the channel's
   * unacknowledged messages.
   */
  onLost?: () => void;
}

/**
 * A subscription that has lasted this long counts as stable, so the backoff for resubscribing starts from the
 * beginning.
 */
const STABLE_AFTER_MS = 5_000;

export class Subscription {
  readonly #options: SubscriptionOptions;
  #channel: Channel | undefined;
  #acks: AckBatcher | undefined;
  #consumerTag: string | undefined;
  #prefetch = 1;
  #shouldConsume = false;
  #generation = 0;
  #operationQueue: Promise<void> = Promise.resolve();
  #retryTimer: NodeJS.Timeout | undefined;
  /** The number of consecutive failures, which determines the pause before the next try. */
  #failureCount = 0;
  /**
   * When the current subscription began, by `performance.now()`. It is NaN before the first subscription and after a
   * failure.
   */
  #consumingSince = Number.NaN;
  readonly #errorLog = new LogThrottle();

  constructor(options: SubscriptionOptions) {
    this.#options = options;
  }

  /**
   * Starts consuming, or resumes after `pause`. It returns immediately, and keeps trying in the background until it has
   * subscribed.
   */
  resume(prefetch: number): void {
    if (this.#shouldConsume && this.#prefetch === prefetch) return;
    this.#shouldConsume = true;
    this.#prefetch = prefetch;
    this.#enqueueSubscribe();
  }

  /** Stops new deliveries. Messages that were already received can still be acknowledged. */
  async pause(): Promise<void> {
    this.#stopSubscribing();
    await this.#cancel();
  }

  /**
   * Closes the channel. RabbitMQ then requeues all its unacknowledged messages at once, so that no other consumer gets
   * a later message first.
   */
  async close(): Promise<void> {
    this.#stopSubscribing();
    const channel = this.#channel;
    this.#channel = undefined;
    this.#consumerTag = undefined;
    if (channel) await closeChannel(channel);
  }

  /**
   * Returns the number of messages that are waiting in the queue. The request uses the consumer's channel, so the
   * messages that RabbitMQ sent before its reply have arrived when this returns.
   * @returns undefined if there is no subscription. NaN if RabbitMQ reports no consumers despite our subscription,
   * which means that the queue was too slow to answer.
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
  /**
   * Requeues a message with a nack. Use it for a message that was not processed, or that could not be processed because
   * of an outage.
   */
  giveBack(delivery: Delivery): void {
    if (this.isLive(delivery)) this.#acks?.nack(delivery.message);
  }
  /**
   * Requeues a message that failed unexpectedly. Since RabbitMQ 4.3, a reject counts towards the delivery limit, but a
   * nack does not.
   */
  reject(delivery: Delivery): void {
    if (this.isLive(delivery)) this.#acks?.reject(delivery.message);
  }

  /** Schedules an attempt to subscribe. The attempts run one after the other, so that only one channel is opened. */
  #enqueueSubscribe(): void {
    this.#cancelRetry();
    const generation = ++this.#generation;
    this.#operationQueue = this.#operationQueue.then(() => this.#subscribe(generation));
  }

  async #subscribe(generation: number): Promise<void> {
    const isCurrent = (): boolean =>
      this.#shouldConsume && generation === this.#generation;
    if (!isCurrent()) return;
    try {
      await this.#cancel();
      const channel = this.#channel ?? (await this.#openChannel());
      if (!isCurrent()) return;
      await channel.prefetch(this.#prefetch);
      const { consumerTag } = await channel.consume(this.#options.queue, (message) =>
        this.#onMessage(message, channel),
      );
      if (!isCurrent()) return void (await channel.cancel(consumerTag));
      this.#consumerTag = consumerTag;
      this.#consumingSince = performance.now();
    } catch (error) {
      this.#logFailure(`can't consume yet (${messageOfError(error)})`);
      if (isCurrent()) this.#scheduleRetry();
    }
  }

  /**
   * Schedules the next attempt to subscribe: immediately after the first failure, and after a growing pause if failures
   * repeat. It does nothing if an attempt is already scheduled, because one closed channel can cause several errors.
   */
  #scheduleRetry(): void {
    if (this.#retryTimer) return;
    if (performance.now() - this.#consumingSince > STABLE_AFTER_MS)
      this.#failureCount = 0;
    this.#consumingSince = Number.NaN;
    const waitMs = this.#failureCount === 0 ? 0 : backOff(this.#failureCount - 1);
    this.#failureCount++;
    this.#retryTimer = setTimeout(() => this.#enqueueSubscribe(), waitMs);
  }

  #stopSubscribing(): void {
    this.#shouldConsume = false;
    this.#generation++;
    this.#cancelRetry();
  }

  #cancelRetry(): void {
    clearTimeout(this.#retryTimer);
    this.#retryTimer = undefined;
  }

  #logFailure(problem: string): void {
    if (!this.#errorLog.isDue(this.#failureCount === 0)) return;
    this.#options.logger.warn(`${this.#options.queue}: ${problem}; trying again.`);
  }

  async #openChannel(): Promise<Channel> {
    const channel = await this.#options.connection.createChannel();
    channel.on("error", (error: Error & { code?: number }) => {
      this.#logFailure(`channel error (${error.message})`);
      if (error.code === 404) void this.#options.repair();
    });
    channel.on("close", () => this.#onClosed(channel));
    this.#channel = channel;
    this.#acks = new AckBatcher(channel);
    return channel;
  }

  #onClosed(channel: Channel): void {
    if (channel !== this.#channel) return;
    this.#channel = undefined;
    this.#consumerTag = undefined;
    this.#options.onLost?.();
    if (this.#shouldConsume) this.#scheduleRetry();
  }

  #onMessage(message: ConsumeMessage | null, channel: Channel): void {
    if (message) {
      if (channel === this.#channel) this.#acks?.track(message);
      return this.#options.onDelivery({ message, channel });
    }
    this.#logFailure("the broker cancelled the consumer");
    if (this.#shouldConsume) void this.#options.repair();
    // The channel is closed so that RabbitMQ requeues all its messages in order. After a consumer timeout, RabbitMQ 4.3
    // would otherwise requeue only the overdue messages. The next attempt to subscribe waits until the channel has
    // closed.
    const closing = closeChannel(channel);
    this.#operationQueue = this.#operationQueue.then(() => closing);
    this.#onClosed(channel);
  }

  async #cancel(): Promise<void> {
    const tag = this.#consumerTag;
    this.#consumerTag = undefined;
    // An error is ignored, because a closed channel has no consumer left to cancel.
    if (tag) await this.#channel?.cancel(tag).catch(() => {});
  }
}
