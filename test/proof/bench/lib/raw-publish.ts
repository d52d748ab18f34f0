/**
 * Publishes with plain amqplib and a limited number of unconfirmed messages. The messages are persistent, mandatory and
 * confirmed, like the relay's, so this shows the highest rate that the relay could reach.
 */
import type { ConfirmChannel } from "amqplib";
import type { OutgoingMessage } from "../../../../mixins/base/amqp/message.ts";

export class RawPublisher {
  readonly #channel: ConfirmChannel;
  readonly #maxInFlight: number;
  #inFlight = 0;
  #onConfirm: (() => void) | undefined;
  confirmed = 0;

  constructor(channel: ConfirmChannel, maxInFlight: number) {
    this.#channel = channel;
    this.#maxInFlight = maxInFlight;
  }

  /** Publishes a message, and resolves as soon as the number of unconfirmed messages is below the limit. */
  async publish({
    exchange,
    routingKey,
    content,
    options,
  }: OutgoingMessage): Promise<void> {
    this.#inFlight++;
    this.#channel.publish(exchange, routingKey, content, options, (error) => {
      if (error) throw error;
      this.#inFlight--;
      this.confirmed++;
      this.#onConfirm?.();
    });
    while (this.#inFlight >= this.#maxInFlight) await this.#waitForConfirm();
  }

  async waitForAllConfirms(): Promise<void> {
    while (this.#inFlight > 0) await this.#waitForConfirm();
  }

  #waitForConfirm(): Promise<void> {
    return new Promise((resolve) => {
      this.#onConfirm = resolve;
    });
  }
}
