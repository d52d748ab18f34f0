/**
 * Simulates the parts of RabbitMQ that the library uses: durable queues, channels that can fail, confirms and returns.
 */

import {
  deadLetterQueueName,
  EVENTS_EXCHANGE,
  mainQueueName,
} from "#backbone/operations";
import type { OutgoingMessage } from "../../../mixins/base/amqp/message.ts";
import {
  DELIVERY_LIMIT,
  RETRY_DELAYS_S,
  retryQueueName,
} from "../../../mixins/base/amqp/names.ts";

export interface QueuedMessage {
  message: OutgoingMessage;
  /** The number of times that the message was delivered and then requeued without an ack. */
  deliveryCount: number;
  /** The consumer channel that has received the message and not yet acked it, or undefined if the message is ready. */
  heldBy: object | undefined;
}

/** A reply from the broker to a publisher. The replies on one channel arrive in order. */
export type BrokerReply =
  | { kind: "return"; message: OutgoingMessage }
  | { kind: "ack" | "nack"; tag: object }
  /** The broker has closed the channel with error 406, because a message had a forbidden property. */
  | { kind: "objection" };

const FORBIDDEN_HEADER = "x-not-from-us";

const isForbidden = ({ options }: OutgoingMessage): boolean =>
  options.userId !== undefined || options.headers?.[FORBIDDEN_HEADER] !== undefined;

/**
 * Returns the message as if another RabbitMQ user had sent it, with a `userId` and a header that the broker rejects
 * from us.
 */
const withForeignProperties = ({
  options,
  ...message
}: OutgoingMessage): OutgoingMessage => ({
  ...message,
  options: {
    ...options,
    userId: "partner",
    headers: { ...options.headers, [FORBIDDEN_HEADER]: 1 },
  },
});

export interface PublishChannel {
  /** The messages that were published on this channel, but that the broker has not processed yet. */
  toBroker: { message: OutgoingMessage; tag: object }[];
  toClient: BrokerReply[];
  isOpen: boolean;
}

export class Broker {
  readonly queues = new Map<string, QueuedMessage[]>();
  /** Whether the services' queues are bound to the exchange. If they aren't, every event is unroutable. */
  isBound = true;
  /** If set, another team's queue for this routing key is full, so the broker nacks every message with this key. */
  fullQueueKey: string | undefined;
  /** Is called for every message that is added to a queue. */
  readonly onArrival: (queue: string, message: OutgoingMessage) => void;
  /** Is called for every message that the broker has routed to a queue and confirmed. */
  readonly onConfirmed: (message: OutgoingMessage) => void;
  readonly #services: readonly string[];

  constructor(
    services: readonly string[],
    listeners: Pick<Broker, "onArrival" | "onConfirmed">,
  ) {
    this.#services = services;
    this.onArrival = listeners.onArrival;
    this.onConfirmed = listeners.onConfirmed;
    for (const service of services) {
      const names = [
        mainQueueName(service),
        deadLetterQueueName(service),
        ...RETRY_DELAYS_S.map((seconds) => retryQueueName(service, seconds)),
      ];
      for (const name of names) this.queues.set(name, []);
    }
  }

  queue(name: string): QueuedMessage[] {
    return this.queues.get(name) as QueuedMessage[];
  }

  /**
   * Processes the next message that was published on a channel. `fault` makes the broker nack it, before or after
   * routing it.
   */
  processNext(
    channel: PublishChannel,
    fault: "none" | "nack" | "nack after routing",
  ): void {
    const next = channel.toBroker.shift();
    if (!next || !channel.isOpen) return;
    const { message, tag } = next;
    if (isForbidden(message)) {
      channel.isOpen = false;
      // Replies that the publisher has not yet received are lost when the channel closes.
      channel.toClient = [{ kind: "objection" }];
      return;
    }
    const isFull = this.isBound && message.routingKey === this.fullQueueKey;
    const isAccepted = fault === "none" && !isFull;
    const queued =
      message.routingKey === "thing.signed" ? withForeignProperties(message) : message;
    const targets = this.#route(message);
    if (fault !== "nack") for (const name of targets) this.#enqueue(name, queued);
    if (targets.length === 0 && message.options.mandatory)
      channel.toClient.push({ kind: "return", message });
    if (isAccepted && targets.length > 0) this.onConfirmed(message);
    channel.toClient.push({ kind: isAccepted ? "ack" : "nack", tag });
  }

  #route({ exchange, routingKey }: OutgoingMessage): string[] {
    if (exchange === EVENTS_EXCHANGE)
      return this.isBound ? this.#services.map(mainQueueName) : [];
    return this.queues.has(routingKey) ? [routingKey] : [];
  }

  #enqueue(name: string, message: OutgoingMessage): void {
    this.queue(name).push({ message, deliveryCount: 0, heldBy: undefined });
    this.onArrival(name, message);
  }

  /** Closes a channel. The first `arrivingCount` messages in flight still reach the broker, and the rest are lost. */
  close(channel: PublishChannel, arrivingCount: number): void {
    for (let n = 0; n < arrivingCount && channel.toBroker.length > 0; n++)
      this.processNext(channel, "none");
    channel.isOpen = false;
    channel.toBroker = [];
    channel.toClient = [];
  }

  /** Requeues the unacknowledged messages of a consumer's channel. */
  requeue(channel: object): void {
    for (const [name, messages] of this.queues) {
      for (const queued of messages.filter(({ heldBy }) => heldBy === channel))
        this.requeueMessage(name, queued);
    }
  }

  requeueMessage(name: string, queued: QueuedMessage): void {
    queued.heldBy = undefined;
    queued.deliveryCount++;
    if (queued.deliveryCount <= DELIVERY_LIMIT) return;
    this.remove(name, queued);
    const service = name.slice(0, -".q".length);
    if (this.#services.includes(service))
      this.#enqueue(deadLetterQueueName(service), queued.message);
  }

  remove(name: string, queued: QueuedMessage): void {
    const messages = this.queue(name);
    const index = messages.indexOf(queued);
    if (index !== -1) messages.splice(index, 1);
  }

  /** Expires the first message of a retry queue, which returns it to the service's queue. */
  expire(name: string): void {
    const queued = this.queue(name).shift();
    if (queued)
      this.#enqueue(mainQueueName(name.split(".", 1)[0] as string), queued.message);
  }
}
