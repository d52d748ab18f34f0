/**
 * Acknowledges and rejects the messages of one channel. Acks from the same tick are combined into one where possible,
 * because a quorum queue writes every ack to its log.
 */
import type { Channel, Message } from "amqplib";

export class AckBatcher {
  readonly #channel: Pick<Channel, "ack" | "nack" | "reject">;
  /** The messages that are neither acknowledged nor rejected yet, in the order of delivery. */
  readonly #unsettled = new Set<Message>();
  readonly #pendingAcks = new Set<Message>();

  constructor(channel: Pick<Channel, "ack" | "nack" | "reject">) {
    this.#channel = channel;
  }

  /**
   * Registers a delivered message. Call it for every message of the channel, or a combined ack could acknowledge an
   * unfinished message.
   */
  track(message: Message): void {
    this.#unsettled.add(message);
  }

  /** Schedules the message's ack for the next microtask, so that it can be combined with other acks. */
  ack(message: Message): void {
    if (this.#pendingAcks.size === 0) queueMicrotask(() => this.#send());
    this.#pendingAcks.add(message);
  }

  nack(message: Message): void {
    this.#channel.nack(message, false, true);
    this.#unsettled.delete(message);
  }

  reject(message: Message): void {
    this.#channel.reject(message, true);
    this.#unsettled.delete(message);
  }

  /**
   * Sends the scheduled acks. A `multiple` ack also covers all earlier messages, so it is used only up to the first
   * unfinished message.
   */
  #send(): void {
    let lastInSequence: Message | undefined;
    for (const message of this.#unsettled) {
      if (!this.#pendingAcks.delete(message)) break;
      this.#unsettled.delete(message);
      lastInSequence = message;
    }
    const remainingAcks = [...this.#pendingAcks].filter((message) =>
      this.#unsettled.delete(message),
    );
    this.#pendingAcks.clear();
    try {
      if (lastInSequence) this.#channel.ack(lastInSequence, true);
      for (const message of remainingAcks) this.#channel.ack(message);
    } catch {
      // Ignored, because the channel is closing. RabbitMQ will deliver these messages again.
    }
  }
}
