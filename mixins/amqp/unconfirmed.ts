/**
 * Tracks unconfirmed messages, interprets the broker's answers, and decides what to send again. The publisher owns
 * channels and timers. `C` is a channel, compared by identity only.
 */
import type { OutgoingMessage } from "./message.ts";

export type Outcome =
  /** Confirmed, and stored in at least one queue. */
  | { kind: "routed" }
  /** Confirmed, but returned because no queue was bound. */
  | { kind: "unroutable" }
  /** A queue did not take it, because it is full or has lost its leader. Other queues may have it. */
  | { kind: "refused"; routingKey: string }
  /** The message can never be sent: it can't be encoded, or the broker closes the channel because of it. */
  | { kind: "failed"; reason: string };

export interface InFlight {
  readonly message: OutgoingMessage;
  readonly onSettled: (outcome: Outcome) => void;
  returned: boolean;
}

/** `closed`: amqplib answers all pending messages when their channel closes. */
export type BrokerAnswer = "ack" | "nack" | "closed";

export class Unconfirmed<C> {
  /** In sending order. */
  readonly #inFlight = new Set<InFlight>();
  /** Those sent on the current channel. */
  readonly #sent = new Set<InFlight>();
  /** One of these made the broker close a channel. */
  readonly #suspects = new Set<InFlight>();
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

  add(message: OutgoingMessage, onSettled: (outcome: Outcome) => void): InFlight {
    const entry = { message, returned: false, onSettled };
    this.#inFlight.add(entry);
    this.#bytes += message.content.length;
    return entry;
  }

  /** @returns what must be sent on the new channel, in the original order */
  opened(channel: C): InFlight[] {
    this.#channel = channel;
    this.#sent.clear();
    return [...this.#inFlight];
  }

  /** Later answers from the old channel are ignored, because everything unconfirmed is sent again. */
  closed(): void {
    this.#channel = undefined;
  }

  /** Suspects are sent one at a time, so that the next closed channel shows which one is the cause. */
  get maySend(): boolean {
    return this.#suspects.size === 0 || this.#sent.size === 0;
  }

  sent(entry: InFlight): void {
    entry.returned = false;
    this.#sent.add(entry);
  }

  /**
   * The broker is closing the channel because of a message, and does not say which one.
   * @returns that message, if it was the only one without an answer
   */
  blame(): InFlight | undefined {
    const [first] = this.#sent;
    if (this.#sent.size === 1) return first;
    for (const entry of this.#sent) this.#suspects.add(entry);
    return undefined;
  }

  /**
   * The broker had no queue for a message; its confirm follows. The same message may be in flight twice. Returns arrive
   * in sending order, so this one belongs to the first copy without a return.
   */
  returned(routingKey: string, messageId: unknown): void {
    for (const entry of this.#inFlight) {
      const { routingKey: key, options } = entry.message;
      if (entry.returned || key !== routingKey || options.messageId !== messageId)
        continue;
      entry.returned = true;
      return;
    }
  }

  /**
   * A nack concerns its own message only; the caller decides when to try that again. Answers from abandoned channels
   * are ignored, because their messages are sent again.
   */
  answered(entry: InFlight, channel: C, answer: BrokerAnswer): Outcome | "ignore" {
    if (channel !== this.#channel || answer === "closed") return "ignore";
    if (answer === "nack")
      return { kind: "refused", routingKey: entry.message.routingKey };
    return { kind: entry.returned ? "unroutable" : "routed" };
  }

  /** @returns false if it was already settled */
  settle(entry: InFlight): boolean {
    if (!this.#inFlight.delete(entry)) return false;
    this.#sent.delete(entry);
    this.#suspects.delete(entry);
    this.#bytes -= entry.message.content.length;
    return true;
  }

  clear(): void {
    this.#inFlight.clear();
    this.#sent.clear();
    this.#suspects.clear();
    this.#bytes = 0;
  }
}
