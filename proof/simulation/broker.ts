/** A model of RabbitMQ as the backbone sees it: durable queues, failing channels, confirms and returns. */

import {
  deadLetterQueueName,
  EVENTS_EXCHANGE,
  mainQueueName,
} from "#backbone/operations";
import type { OutgoingMessage } from "../../mixins/amqp/message.ts";
import {
  DELIVERY_LIMIT,
  RETRY_DELAYS_S,
  retryQueueName,
} from "../../mixins/amqp/names.ts";

export interface Stored {
  message: OutgoingMessage;
  /** Deliveries without an ack. */
  deliveryCount: number;
  /** The channel that holds it; undefined: ready. */
  heldBy: object | undefined;
}

/** A notification from the broker to a publisher. They arrive in order. */
export type Told =
  | { kind: "return"; message: OutgoingMessage }
  | { kind: "ack" | "nack"; tag: object }
  /** The channel is closed because of a message (406). */
  | { kind: "objection" };

const BAD_HEADER = "x-not-from-us";

const isForbidden = ({ options }: OutgoingMessage): boolean =>
  options.userId !== undefined || options.headers?.[BAD_HEADER] !== undefined;

/** As another team's login would have sent it. */
const signed = ({ options, ...message }: OutgoingMessage): OutgoingMessage => ({
  ...message,
  options: {
    ...options,
    userId: "partner",
    headers: { ...options.headers, [BAD_HEADER]: 1 },
  },
});

export interface PublishChannel {
  /** On the way to the broker. */
  toBroker: { message: OutgoingMessage; tag: object }[];
  toClient: Told[];
  open: boolean;
}

export class Broker {
  readonly queues = new Map<string, Stored[]>();
  /** Are the service queues bound to the exchange? */
  bound = true;
  /** The routing key of another team's queue that is full and rejects publishes. */
  fullFor: string | undefined;
  /** Called for every message that is enqueued. */
  readonly onArrival: (queue: string, message: OutgoingMessage) => void;
  /** Called for every message that is confirmed and routed. */
  readonly onConfirmed: (message: OutgoingMessage) => void;
  readonly #services: readonly string[];

  constructor(
    services: readonly string[],
    watch: Pick<Broker, "onArrival" | "onConfirmed">,
  ) {
    this.#services = services;
    this.onArrival = watch.onArrival;
    this.onConfirmed = watch.onConfirmed;
    for (const service of services) {
      const names = [
        mainQueueName(service),
        deadLetterQueueName(service),
        ...RETRY_DELAYS_S.map((s) => retryQueueName(service, s)),
      ];
      for (const name of names) this.queues.set(name, []);
    }
  }

  queue(name: string): Stored[] {
    return this.queues.get(name) as Stored[];
  }

  /** Processes a channel's next message. `fault` injects a nack, before or after routing. */
  take(channel: PublishChannel, fault: "none" | "nack" | "nack after routing"): void {
    const next = channel.toBroker.shift();
    if (!next || !channel.open) return;
    const { message, tag } = next;
    if (isForbidden(message)) {
      channel.open = false;
      // Confirms that are still due are lost with the channel.
      channel.toClient = [{ kind: "objection" }];
      return;
    }
    const isFull = this.bound && message.routingKey === this.fullFor;
    const isTaken = fault === "none" && !isFull;
    const stored = message.routingKey === "thing.signed" ? signed(message) : message;
    const targets = this.#targets(message);
    if (fault !== "nack") for (const name of targets) this.#arrive(name, stored);
    if (targets.length === 0 && message.options.mandatory)
      channel.toClient.push({ kind: "return", message });
    if (isTaken && targets.length > 0) this.onConfirmed(message);
    channel.toClient.push({ kind: isTaken ? "ack" : "nack", tag });
  }

  #targets({ exchange, routingKey }: OutgoingMessage): string[] {
    if (exchange === EVENTS_EXCHANGE)
      return this.bound ? this.#services.map(mainQueueName) : [];
    return this.queues.has(routingKey) ? [routingKey] : [];
  }

  #arrive(name: string, message: OutgoingMessage): void {
    this.queue(name).push({ message, deliveryCount: 0, heldBy: undefined });
    this.onArrival(name, message);
  }

  /** Closes a channel. The first `arrived` messages in flight still reach the broker; the rest are lost. */
  close(channel: PublishChannel, arrived: number): void {
    for (let n = 0; n < arrived && channel.toBroker.length > 0; n++)
      this.take(channel, "none");
    channel.open = false;
    channel.toBroker = [];
    channel.toClient = [];
  }

  /** Requeues the unacknowledged messages of a consumer's channel. */
  requeue(channel: object): void {
    for (const [name, messages] of this.queues) {
      for (const stored of messages.filter(({ heldBy }) => heldBy === channel))
        this.giveBack(name, stored);
    }
  }

  giveBack(name: string, stored: Stored): void {
    stored.heldBy = undefined;
    stored.deliveryCount++;
    if (stored.deliveryCount <= DELIVERY_LIMIT) return;
    this.remove(name, stored);
    const service = name.slice(0, -".q".length);
    if (this.#services.includes(service))
      this.#arrive(deadLetterQueueName(service), stored.message);
  }

  remove(name: string, stored: Stored): void {
    const messages = this.queue(name);
    const at = messages.indexOf(stored);
    if (at !== -1) messages.splice(at, 1);
  }

  /** Expires the first message of a retry queue, which returns it to the service's queue. */
  expire(name: string): void {
    const stored = this.queue(name).shift();
    if (stored)
      this.#arrive(mainQueueName(name.split(".", 1)[0] as string), stored.message);
  }
}
