/**
 * Settles the messages of one channel. Acks that are given together travel as one where possible, because a quorum queue
 * writes every ack to its log.
 */
import type { Channel, Message } from "amqplib";

export class Acks {
  readonly #channel: Pick<Channel, "ack" | "nack" | "reject">;
  /** Messages that the broker is waiting for, in the order of delivery. */
  readonly #unsettled = new Set<Message>();
  readonly #done = new Set<Message>();

  constructor(channel: Pick<Channel, "ack" | "nack" | "reject">) {
    this.#channel = channel;
  }

  /** Call it for every message of the channel, or a combined ack would cover that message too. */
  received(message: Message): void {
    this.#unsettled.add(message);
  }

  /** The ack is sent as soon as the caller awaits something. */
  ack(message: Message): void {
    if (this.#done.size === 0) queueMicrotask(() => this.#send());
    this.#done.add(message);
  }

  nack(message: Message): void {
    this.#channel.nack(message, false, true);
    this.#unsettled.delete(message);
  }

  reject(message: Message): void {
    this.#channel.reject(message, true);
    this.#unsettled.delete(message);
  }

  /** A `multiple` ack covers all earlier messages, so it must end before the first one that is not done. */
  #send(): void {
    let last: Message | undefined;
    for (const message of this.#unsettled) {
      if (!this.#done.delete(message)) break;
      this.#unsettled.delete(message);
      last = message;
    }
    const others = [...this.#done].filter((message) => this.#unsettled.delete(message));
    this.#done.clear();
    try {
      if (last) this.#channel.ack(last, true);
      for (const message of others) this.#channel.ack(message);
    } catch {
      // The channel is closing, so the broker delivers these messages again.
    }
  }
}
