/**
 * Tracks the messages that RabbitMQ has not confirmed yet, interprets its responses, and decides what to resend. The
 * class does no I/O, because the publisher manages the channels and timers. `C` is the type of a channel, which is only
 * compared by identity.
 */
import type { OutgoingMessage } from "./message.ts";

export type Outcome =
  /** RabbitMQ has confirmed the message, and has stored it in at least one queue. */
  | { kind: "routed" }
  /** RabbitMQ has returned the message, because no queue is bound for its routing key. */
  | { kind: "unroutable" }
  /**
   * RabbitMQ has nacked the message, because a queue is full or has lost its leader. Other queues may have stored the
   * message.
   */
  | { kind: "refused"; routingKey: string }
  /** The message can never be sent, because it can't be encoded, or because it makes RabbitMQ close the channel. */
  | { kind: "failed"; reason: string };

export interface InFlightMessage {
  readonly message: OutgoingMessage;
  readonly onSettled: (outcome: Outcome) => void;
  returned: boolean;
}

/**
 * The response to a published message. `closed` is not from RabbitMQ: amqplib reports it for all pending messages when
 * their channel closes.
 */
export type ConfirmResult = "ack" | "nack" | "closed";

export class UnconfirmedMessages<C> {
  /** All unconfirmed messages, in the order in which they were added. */
  readonly #inFlight = new Set<InFlightMessage>();
  /** The unconfirmed messages that were sent on the current channel. */
  readonly #sent = new Set<InFlightMessage>();
  /**
   * The messages that were unconfirmed when RabbitMQ closed a channel because of a bad message. One of them is the
   * cause.
   */
  readonly #suspectedMessages = new Set<InFlightMessage>();
  #channel: C | undefined;
  #bytes = 0;

  get size(): number {
    return this.#inFlight.size;
  }
  get bytes(): number {
    return this.#bytes;
  }
  get channel(): C | undefined {
    return this.#channel;
  }

  add(message: OutgoingMessage, onSettled: (outcome: Outcome) => void): InFlightMessage {
    const entry = { message, returned: false, onSettled };
    this.#inFlight.add(entry);
    this.#bytes += message.content.length;
    return entry;
  }

  /**
   * Switches to a new channel.
   * @returns the unconfirmed messages, which must be resent on that channel in this order
   */
  onChannelOpen(channel: C): InFlightMessage[] {
    this.#channel = channel;
    this.#sent.clear();
    return [...this.#inFlight];
  }

  /** Forgets the current channel. Its later responses are ignored, because all unconfirmed messages will be resent. */
  onChannelClose(): void {
    this.#channel = undefined;
  }

  /**
   * Whether another message may be sent. After a bad message has closed a channel, messages are sent one at a time to
   * find out which one it was.
   */
  get maySend(): boolean {
    return this.#suspectedMessages.size === 0 || this.#sent.size === 0;
  }

  markSent(entry: InFlightMessage): void {
    entry.returned = false;
    this.#sent.add(entry);
  }

  /**
   * Call it when RabbitMQ closes the channel because of a bad message, without saying which one. If only one message
   * was unconfirmed, that message is returned. Otherwise all unconfirmed messages become suspects.
   */
  findFaultyMessage(): InFlightMessage | undefined {
    const [onlyEntry] = this.#sent;
    if (this.#sent.size === 1) return onlyEntry;
    for (const entry of this.#sent) this.#suspectedMessages.add(entry);
    return undefined;
  }

  /**
   * Records that RabbitMQ has returned a message as unroutable, so that the ack which follows does not count as a
   * success. If two unconfirmed messages have the same id and routing key, the older unmarked one is marked, because
   * RabbitMQ returns messages in the order of sending.
   */
  markReturned(routingKey: string, messageId: unknown): void {
    for (const entry of this.#inFlight) {
      const { routingKey: key, options } = entry.message;
      if (entry.returned || key !== routingKey || options.messageId !== messageId)
        continue;
      entry.returned = true;
      return;
    }
  }

  /**
   * Converts RabbitMQ's ack or nack to the message's outcome. A nack affects only its own message, and the caller
   * decides when to retry that. Responses from an old channel are ignored, because its messages are resent.
   */
  toOutcome(
    entry: InFlightMessage,
    channel: C,
    confirmResult: ConfirmResult,
  ): Outcome | "ignore" {
    if (channel !== this.#channel || confirmResult === "closed") return "ignore";
    if (confirmResult === "nack")
      return { kind: "refused", routingKey: entry.message.routingKey };
    return { kind: entry.returned ? "unroutable" : "routed" };
  }

  /** Stops tracking a message whose outcome is known. Returns false if the message had already been removed. */
  settle(entry: InFlightMessage): boolean {
    if (!this.#inFlight.delete(entry)) return false;
    this.#sent.delete(entry);
    this.#suspectedMessages.delete(entry);
    this.#bytes -= entry.message.content.length;
    return true;
  }

  clear(): void {
    this.#inFlight.clear();
    this.#sent.clear();
    this.#suspectedMessages.clear();
    this.#bytes = 0;
  }
}
