/**
 * Publishes messages with confirms, and reports the result of each exactly once. After a lost channel or a long
 * silence it opens a new channel and sends everything unconfirmed again in order: this can duplicate messages, but not
 * lose them. While the broker is blocked or unavailable, callers wait; nothing times out or is dropped.
 */

import { setTimeout as delay } from "node:timers/promises";
import type { ConfirmChannel, Message } from "amqplib";
import { messageOfError } from "../util/errors/failure.ts";
import { detach } from "../util/process/async-context.ts";
import { backOff } from "../util/time/back-off.ts";
import { Pause } from "../util/time/pause.ts";
import { closeChannel } from "./close-channel.ts";
import type { EventConnection } from "./connection.ts";
import type { OutgoingMessage } from "./message.ts";
import { Pace } from "./pace.ts";
import { type InFlight, type Outcome, Unconfirmed } from "./unconfirmed.ts";
import { checkSize } from "./unsendable.ts";

export type { Outcome } from "./unconfirmed.ts";

export interface PublisherOptions {
  connection: EventConnection;
  logger: { warn(message: string): void };
  /**
   * Maximum silence while confirms are due, in milliseconds. A channel that has lost its quorum leader can be silent
   * for 18 s.
   */
  confirmTimeoutMs?: number;
  /** Maximum number and bytes of unconfirmed messages. */
  window?: number;
  windowBytes?: number;
}

const CHECK_MS = 250;
/** Share of the confirm timeout for which a channel may be silent after a nack. */
const AFTER_NACK = 0.1;
/**
 * The broker objects to a message itself, such as its size or its `user_id`. It does not say to which one, so the unconfirmed
 * messages are sent again one at a time.
 */
const PRECONDITION_FAILED = 406;
/** What amqplib throws for values that it can't encode. */
const ENCODING_ERRORS: readonly unknown[] = ["TypeError", "RangeError", "SyntaxError"];
const FIRST_BACKOFF_MS = 50;
const MAX_BACKOFF_MS = 2_000;

export class ConfirmedPublisher {
  readonly #options: Required<PublisherOptions>;
  readonly #unconfirmed = new Unconfirmed<ConfirmChannel>();
  readonly #pace: Pace;
  /**
   * Messages waiting to be sent because there is no channel or the broker is slow. They are newer than all messages in
   * flight.
   */
  #backlog: InFlight[] = [];
  /** Rejections for callers of `published`. */
  readonly #abandon = new Set<(error: Error) => void>();
  /**
   * A channel that has lost a quorum leader gives a nack and then falls silent. So after a nack it is replaced: at the
   * next check it gets no more messages, and it is closed once it has answered the others, so that none is sent twice.
   */
  #wear: "none" | "nacked" | "draining" = "none";
  #opening = false;
  #stopped = true;
  #timer: NodeJS.Timeout | undefined;
  #failures = 0;
  readonly #waiting = new Pause();

  constructor(options: PublisherOptions) {
    this.#options = {
      confirmTimeoutMs: 5_000,
      window: 1_000,
      windowBytes: 32 * 1024 * 1024,
      ...options,
    };
    this.#pace = new Pace(this.#options.confirmTimeoutMs);
  }

  start(): void {
    if (!this.#stopped) return;
    this.#stopped = false;
    void this.#open();
  }

  /** Abandons unconfirmed messages: their `onSettled` is never called, and `published` rejects. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#stopChecks();
    this.#unconfirmed.clear();
    this.#backlog = [];
    for (const abandon of this.#abandon) abandon(new Error("The publisher was stopped."));
    this.#abandon.clear();
    this.wake();
    await this.#closeChannel();
  }

  get inFlight(): number {
    return this.#unconfirmed.size;
  }

  get hasRoom(): boolean {
    const { window, windowBytes } = this.#options;
    return this.#unconfirmed.size < window && this.#unconfirmed.bytes < windowBytes;
  }

  /** Resolves when there is room, when stopped, or after `wake`. */
  async room(): Promise<void> {
    if (!this.hasRoom && !this.#stopped) await this.#waiting.wait();
  }

  /** Wakes everybody who waits for room. They must check again whether there is any. */
  wake(): void {
    this.#waiting.wake();
  }

  /** Accepts a message. `onSettled` is called exactly once, unless the publisher is stopped first. */
  publish(message: OutgoingMessage, onSettled: (outcome: Outcome) => void): void {
    this.#backlog.push(this.#unconfirmed.add(message, onSettled));
    this.#sendBacklog();
  }

  /** Publishes one message and waits for the result. Rejects if the publisher is stopped first. */
  published(message: OutgoingMessage): Promise<Outcome> {
    return new Promise((resolve, reject) => {
      if (this.#stopped) return reject(new Error("The publisher is stopped."));
      this.#abandon.add(reject);
      this.publish(message, (outcome) => {
        this.#abandon.delete(reject);
        resolve(outcome);
      });
    });
  }

  get #onTheWire(): number {
    return this.#unconfirmed.size - this.#backlog.length;
  }

  #sendBacklog(): void {
    const { channel } = this.#unconfirmed;
    if (this.#onTheWire === 0) this.#pace.begin(performance.now());
    while (
      channel &&
      channel === this.#unconfirmed.channel &&
      this.#wear !== "draining" &&
      this.#unconfirmed.maySend &&
      this.#onTheWire < this.#pace.limit
    ) {
      const entry = this.#backlog.shift();
      if (!entry) return;
      this.#send(channel, entry);
    }
  }

  #send(channel: ConfirmChannel, entry: InFlight): void {
    this.#timer ??= detach(() => setInterval(() => this.#checkTimeouts(), CHECK_MS));
    this.#unconfirmed.sent(entry);
    const { exchange, routingKey, content, options } = entry.message;
    try {
      checkSize(channel, options.headers);
      channel.publish(exchange, routingKey, content, options, (error: Error | null) => {
        // A closed channel answers everything at once; its 'close' event follows with the reason.
        const answer = !error
          ? "ack"
          : error.message === "channel closed"
            ? "closed"
            : "nack";
        const meaning = this.#unconfirmed.answered(entry, channel, answer);
        if (meaning === "ignore") return;
        if (answer === "nack" && this.#wear === "none") this.#wear = "nacked";
        this.#settle(entry, meaning);
        this.#replaceIfDrained();
      });
    } catch (error) {
      // amqplib throws synchronously if it can't encode a message. A closed channel is handled by its 'close' event.
      const { name, message: reason } = error as Error;
      if (ENCODING_ERRORS.includes(name)) this.#settle(entry, { kind: "failed", reason });
      else if (channel === this.#unconfirmed.channel) this.#reopen(reason);
    }
  }

  #settle(entry: InFlight, outcome: Outcome): void {
    if (!this.#unconfirmed.settle(entry)) return;
    this.#failures = 0;
    this.#pace.confirmed(performance.now());
    if (this.#backlog.length > 0) this.#sendBacklog();
    entry.onSettled(outcome);
    if (this.hasRoom) this.wake();
  }

  /** A node has two publishers for each consumer, so those that wait for no confirm must not wake it. */
  #stopChecks(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #checkTimeouts(): void {
    const { connection } = this.#options;
    const now = performance.now();
    if (this.#wear === "nacked") this.#wear = "draining";
    this.#replaceIfDrained();
    if (this.#unconfirmed.size === 0) return this.#stopChecks();
    // The timeout does not run while the broker is unable to respond.
    if (connection.blocked || !connection.connected || this.#onTheWire === 0)
      return this.#pace.begin(now);
    const afterNackMs = this.#pace.timeoutMs * AFTER_NACK;
    if (this.#wear === "draining" && this.#pace.isOverdue(now, afterNackMs))
      return this.#reopen("silence after a nack");
    if (!this.#unconfirmed.channel || !this.#pace.isOverdue(now)) return;
    const silentMs = this.#pace.timeoutMs;
    this.#pace.gaveUp(this.#onTheWire);
    this.#reopen(`no confirm for ${silentMs} ms`);
  }

  #replaceIfDrained(): void {
    if (this.#wear !== "draining" || this.#onTheWire > 0 || !this.#unconfirmed.channel)
      return;
    void this.#closeChannel();
    void this.#open();
  }

  #reopen(reason: string): void {
    if (this.#stopped || !this.#unconfirmed.channel) return;
    this.#options.logger.warn(
      `Publishing channel is re-opened: ${reason}; ${this.#unconfirmed.size} unconfirmed messages are sent again.`,
    );
    void this.#closeChannel();
    void this.#open();
  }

  async #open(): Promise<void> {
    if (this.#opening) return;
    this.#opening = true;
    try {
      while (!this.#stopped && !this.#unconfirmed.channel) await this.#tryOpen();
    } finally {
      this.#opening = false;
    }
  }

  async #tryOpen(): Promise<void> {
    if (this.#failures > 0)
      await delay(backOff(this.#failures, FIRST_BACKOFF_MS, MAX_BACKOFF_MS));
    this.#failures++;
    try {
      const channel = await this.#options.connection.createConfirmChannel();
      if (this.#stopped) return void closeChannel(channel);
      this.#watch(channel);
      this.#wear = "none";
      this.#backlog = this.#unconfirmed.opened(channel);
      this.#sendBacklog();
    } catch (error) {
      if (!this.#stopped)
        this.#options.logger.warn(`No publishing channel: ${messageOfError(error)}.`);
    }
  }

  #watch(channel: ConfirmChannel): void {
    channel.on("return", (message: Message) => {
      this.#unconfirmed.returned(message.fields.routingKey, message.properties.messageId);
    });
    let reason = "closed by the broker";
    channel.on("error", (error: Error & { code?: number }) => {
      reason = error.message;
      // 404: the exchange was deleted. Declare it again; otherwise every publish would close the next channel too.
      if (error.code === 404) void this.#options.connection.repair();
      if (error.code !== PRECONDITION_FAILED || channel !== this.#unconfirmed.channel)
        return;
      const cause = this.#unconfirmed.blame();
      this.#unconfirmed.closed();
      if (cause) this.#settle(cause, { kind: "failed", reason });
      this.#lost(reason);
    });
    channel.on("close", () => {
      if (channel !== this.#unconfirmed.channel) return;
      this.#unconfirmed.closed();
      this.#lost(reason);
    });
  }

  #lost(reason: string): void {
    if (this.#stopped) return;
    this.#options.logger.warn(
      `Publishing channel: ${reason}; ${this.#unconfirmed.size} unconfirmed messages will be sent again.`,
    );
    void this.#open();
  }

  async #closeChannel(): Promise<void> {
    const channel = this.#unconfirmed.channel;
    this.#unconfirmed.closed();
    if (channel) await closeChannel(channel);
  }
}
