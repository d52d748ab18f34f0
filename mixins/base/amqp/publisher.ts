/**
 * Publishes messages with publisher confirms, and reports the outcome of each message exactly once. If the channel
 * closes or the confirms time out, it opens a new channel and resends all unconfirmed messages in order. This can
 * duplicate messages, but not lose them. While RabbitMQ is blocked or unavailable, messages wait without a timeout.
 */

import { setTimeout as delay } from "node:timers/promises";
import type { ConfirmChannel, Message } from "amqplib";
import { messageOfError } from "../util/errors/failure.ts";
import { runDetached } from "../util/process/async-context.ts";
import { backOff } from "../util/time/back-off.ts";
import { Pause } from "../util/time/pause.ts";
import { closeChannel } from "./close-channel.ts";
import type { EventConnection } from "./connection.ts";
import { checkHeaderSize } from "./header-size.ts";
import type { OutgoingMessage } from "./message.ts";
import { PublishPacer } from "./pace.ts";
import {
  type InFlightMessage,
  type Outcome,
  UnconfirmedMessages,
} from "./unconfirmed.ts";

export type { Outcome } from "./unconfirmed.ts";

export interface PublisherOptions {
  connection: EventConnection;
  logger: { warn(message: string): void };
  /**
   * How long to wait for the next confirm before the channel is replaced. A channel can be silent for 18 s while a
   * quorum queue elects a new leader.
   */
  confirmTimeoutMs?: number;
  /** The maximum number of unconfirmed messages. `windowBytes` limits their total size. */
  window?: number;
  windowBytes?: number;
}

const TIMEOUT_CHECK_INTERVAL_MS = 250;
/** After a nack, the channel is replaced if no confirm arrives within this fraction of the normal confirm timeout. */
const TIMEOUT_SHARE_AFTER_NACK = 0.1;
/**
 * The reply code with which RabbitMQ closes a channel because of a bad message, such as one that is too large or has a
 * wrong `user_id`. RabbitMQ does not say which message it was, so the unconfirmed messages are then resent one at a
 * time.
 */
const PRECONDITION_FAILED = 406;
/** The names of the errors that amqplib throws when it can't encode a value. */
const ENCODING_ERRORS: readonly unknown[] = ["TypeError", "RangeError", "SyntaxError"];
const FIRST_BACKOFF_MS = 50;
const MAX_BACKOFF_MS = 2_000;

export class ConfirmedPublisher {
  readonly #options: Required<PublisherOptions>;
  readonly #unconfirmed = new UnconfirmedMessages<ConfirmChannel>();
  readonly #pacer: PublishPacer;
  /**
   * The messages that are not sent yet, because there is no channel or RabbitMQ is slow. They are newer than all sent
   * messages.
   */
  #backlog: InFlightMessage[] = [];
  /** The `reject` functions of the pending calls of `publishAndWait`, which `stop` calls. */
  readonly #pendingRejections = new Set<(error: Error) => void>();
  /**
   * A channel whose quorum queue has lost its leader sends a nack and then goes silent, so every channel is replaced
   * after a nack. The states are:
   * - `nacked`: a nack has arrived. The next timeout check changes the state to `draining`.
   * - `draining`: the channel gets no new messages. It is closed once its sent messages are confirmed, so that none
   *   is sent twice.
   */
  #channelState: "none" | "nacked" | "draining" = "none";
  #isOpening = false;
  #isStopped = true;
  #timer: NodeJS.Timeout | undefined;
  #failureCount = 0;
  readonly #capacityPause = new Pause();

  constructor(options: PublisherOptions) {
    this.#options = {
      confirmTimeoutMs: 5_000,
      window: 1_000,
      windowBytes: 32 * 1024 * 1024,
      ...options,
    };
    this.#pacer = new PublishPacer(this.#options.confirmTimeoutMs);
  }

  start(): void {
    if (!this.#isStopped) return;
    this.#isStopped = false;
    void this.#open();
  }

  /**
   * Closes the channel and drops the unconfirmed messages. Their `onSettled` is never called, and pending calls of
   * `publishAndWait` reject.
   */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#stopChecks();
    this.#unconfirmed.clear();
    this.#backlog = [];
    for (const reject of this.#pendingRejections)
      reject(new Error("The publisher was stopped."));
    this.#pendingRejections.clear();
    this.wake();
    await this.#closeChannel();
  }

  get inFlight(): number {
    return this.#unconfirmed.size;
  }

  get hasCapacity(): boolean {
    const { window, windowBytes } = this.#options;
    return this.#unconfirmed.size < window && this.#unconfirmed.bytes < windowBytes;
  }

  /** Resolves when another message may be published, when the publisher is stopped, or when `wake` is called. */
  async waitForCapacity(): Promise<void> {
    if (!this.hasCapacity && !this.#isStopped) await this.#capacityPause.wait();
  }

  /** Wakes all callers of `waitForCapacity`. They must check `hasCapacity` again. */
  wake(): void {
    this.#capacityPause.wake();
  }

  /**
   * Queues a message for publishing. `onSettled` is called exactly once with the outcome, unless the publisher is
   * stopped first.
   */
  publish(message: OutgoingMessage, onSettled: (outcome: Outcome) => void): void {
    this.#backlog.push(this.#unconfirmed.add(message, onSettled));
    this.#sendBacklog();
  }

  /** Publishes one message and waits for the result. Rejects if the publisher is stopped first. */
  publishAndWait(message: OutgoingMessage): Promise<Outcome> {
    return new Promise((resolve, reject) => {
      if (this.#isStopped) return reject(new Error("The publisher is stopped."));
      this.#pendingRejections.add(reject);
      this.publish(message, (outcome) => {
        this.#pendingRejections.delete(reject);
        resolve(outcome);
      });
    });
  }

  get #sentCount(): number {
    return this.#unconfirmed.size - this.#backlog.length;
  }

  #sendBacklog(): void {
    const { channel } = this.#unconfirmed;
    if (this.#sentCount === 0) this.#pacer.restartTimeout(performance.now());
    while (
      channel &&
      channel === this.#unconfirmed.channel &&
      this.#channelState !== "draining" &&
      this.#unconfirmed.maySend &&
      this.#sentCount < this.#pacer.limit
    ) {
      const entry = this.#backlog.shift();
      if (!entry) return;
      this.#send(channel, entry);
    }
  }

  #send(channel: ConfirmChannel, entry: InFlightMessage): void {
    this.#timer ??= runDetached(() =>
      setInterval(() => this.#checkTimeouts(), TIMEOUT_CHECK_INTERVAL_MS),
    );
    this.#unconfirmed.markSent(entry);
    const { exchange, routingKey, content, options } = entry.message;
    try {
      checkHeaderSize(channel, options.headers);
      channel.publish(exchange, routingKey, content, options, (error: Error | null) => {
        // When a channel closes, amqplib calls all pending callbacks with "channel closed". The channel's `close`
        // listener handles that case.
        const confirmResult = !error
          ? "ack"
          : error.message === "channel closed"
            ? "closed"
            : "nack";
        const outcome = this.#unconfirmed.toOutcome(entry, channel, confirmResult);
        if (outcome === "ignore") return;
        if (confirmResult === "nack" && this.#channelState === "none")
          this.#channelState = "nacked";
        this.#settle(entry, outcome);
        this.#replaceIfDrained();
      });
    } catch (error) {
      // amqplib throws synchronously if it can't encode a message, which fails that message. Any other error means that
      // the channel is unusable.
      const { name, message: reason } = error as Error;
      if (ENCODING_ERRORS.includes(name)) this.#settle(entry, { kind: "failed", reason });
      else if (channel === this.#unconfirmed.channel) this.#reopen(reason);
    }
  }

  #settle(entry: InFlightMessage, outcome: Outcome): void {
    if (!this.#unconfirmed.settle(entry)) return;
    this.#failureCount = 0;
    this.#pacer.onConfirm(performance.now());
    if (this.#backlog.length > 0) this.#sendBacklog();
    entry.onSettled(outcome);
    if (this.hasCapacity) this.wake();
  }

  /**
   * Stops the timer that checks for overdue confirms. A node has two publishers for each consumer, and idle publishers
   * should not keep waking the process.
   */
  #stopChecks(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #checkTimeouts(): void {
    const { connection } = this.#options;
    const now = performance.now();
    if (this.#channelState === "nacked") this.#channelState = "draining";
    this.#replaceIfDrained();
    if (this.#unconfirmed.size === 0) return this.#stopChecks();
    // The timeout restarts while RabbitMQ is blocked or disconnected, or while no sent message is waiting for a
    // confirm.
    if (connection.blocked || !connection.connected || this.#sentCount === 0)
      return this.#pacer.restartTimeout(now);
    const afterNackMs = this.#pacer.timeoutMs * TIMEOUT_SHARE_AFTER_NACK;
    if (this.#channelState === "draining" && this.#pacer.isOverdue(now, afterNackMs))
      return this.#reopen("silence after a nack");
    if (!this.#unconfirmed.channel || !this.#pacer.isOverdue(now)) return;
    const silentMs = this.#pacer.timeoutMs;
    this.#pacer.onTimeout(this.#sentCount);
    this.#reopen(`no confirm for ${silentMs} ms`);
  }

  #replaceIfDrained(): void {
    if (
      this.#channelState !== "draining" ||
      this.#sentCount > 0 ||
      !this.#unconfirmed.channel
    )
      return;
    void this.#closeChannel();
    void this.#open();
  }

  #reopen(reason: string): void {
    if (this.#isStopped || !this.#unconfirmed.channel) return;
    this.#options.logger.warn(
      `Publishing channel is re-opened: ${reason}; ${this.#unconfirmed.size} unconfirmed messages are sent again.`,
    );
    void this.#closeChannel();
    void this.#open();
  }

  async #open(): Promise<void> {
    if (this.#isOpening) return;
    this.#isOpening = true;
    try {
      while (!this.#isStopped && !this.#unconfirmed.channel) await this.#tryOpen();
    } finally {
      this.#isOpening = false;
    }
  }

  async #tryOpen(): Promise<void> {
    if (this.#failureCount > 0)
      await delay(backOff(this.#failureCount, FIRST_BACKOFF_MS, MAX_BACKOFF_MS));
    this.#failureCount++;
    try {
      const channel = await this.#options.connection.createConfirmChannel();
      if (this.#isStopped) return void closeChannel(channel);
      this.#watch(channel);
      this.#channelState = "none";
      this.#backlog = this.#unconfirmed.onChannelOpen(channel);
      this.#sendBacklog();
    } catch (error) {
      if (!this.#isStopped)
        this.#options.logger.warn(`No publishing channel: ${messageOfError(error)}.`);
    }
  }

  #watch(channel: ConfirmChannel): void {
    channel.on("return", (message: Message) => {
      this.#unconfirmed.markReturned(
        message.fields.routingKey,
        message.properties.messageId,
      );
    });
    let reason = "closed by the broker";
    channel.on("error", (error: Error & { code?: number }) => {
      reason = error.message;
      // 404 means that the exchange was deleted. It is declared again, because otherwise the next publish would close
      // the new channel too.
      if (error.code === 404) void this.#options.connection.repair();
      if (error.code !== PRECONDITION_FAILED || channel !== this.#unconfirmed.channel)
        return;
      const faultyEntry = this.#unconfirmed.findFaultyMessage();
      this.#unconfirmed.onChannelClose();
      if (faultyEntry) this.#settle(faultyEntry, { kind: "failed", reason });
      this.#onChannelLost(reason);
    });
    channel.on("close", () => {
      if (channel !== this.#unconfirmed.channel) return;
      this.#unconfirmed.onChannelClose();
      this.#onChannelLost(reason);
    });
  }

  #onChannelLost(reason: string): void {
    if (this.#isStopped) return;
    this.#options.logger.warn(
      `Publishing channel: ${reason}; ${this.#unconfirmed.size} unconfirmed messages will be sent again.`,
    );
    void this.#open();
  }

  async #closeChannel(): Promise<void> {
    const channel = this.#unconfirmed.channel;
    this.#unconfirmed.onChannelClose();
    if (channel) await closeChannel(channel);
  }
}
