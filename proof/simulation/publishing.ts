/** A publisher with confirms on the simulated broker, driven by the real `UnconfirmedMessages`. */
import type { OutgoingMessage } from "../../mixins/amqp/message.ts";
import type {
  InFlightMessage,
  Outcome,
  UnconfirmedMessages,
} from "../../mixins/amqp/unconfirmed.ts";
import type { Broker, PublishChannel } from "./broker.ts";
import type { Action } from "./network.ts";

export class Publishing {
  readonly #broker: Broker;
  readonly #unconfirmed: UnconfirmedMessages<object>;
  readonly #window: number;
  #channel: PublishChannel | undefined;
  #backlog: InFlightMessage[] = [];

  constructor(broker: Broker, unconfirmed: UnconfirmedMessages<object>, window: number) {
    this.#broker = broker;
    this.#unconfirmed = unconfirmed;
    this.#window = window;
  }

  get hasRoom(): boolean {
    return this.#unconfirmed.size < this.#window;
  }

  publish(message: OutgoingMessage, onSettled: (outcome: Outcome) => void): void {
    this.#backlog.push(this.#unconfirmed.add(message, onSettled));
    this.#sendBacklog();
  }

  /** Called when the process dies or stops publishing. */
  stop(arrived = 0): void {
    this.#drop(arrived);
    this.#unconfirmed.clear();
  }

  actions(): Action[] {
    const channel = this.#channel;
    if (!channel) return [{ name: "open channel", weight: 4, run: () => this.#open() }];
    const found: Action[] = [
      { name: "channel lost", weight: 1, fault: true, run: () => this.#drop(0) },
      { name: "channel lost late", weight: 1, fault: true, run: () => this.#drop(2) },
    ];
    if (channel.toBroker.length > 0) {
      found.push(
        {
          name: "broker takes",
          weight: 8,
          run: () => this.#broker.take(channel, "none"),
        },
        {
          name: "broker nacks",
          weight: 1,
          fault: true,
          run: () => this.#broker.take(channel, "nack"),
        },
        {
          name: "broker nacks late",
          weight: 1,
          fault: true,
          run: () => this.#broker.take(channel, "nack after routing"),
        },
      );
    }
    if (channel.toClient.length > 0)
      found.push({ name: "client hears", weight: 8, run: () => this.#hear(channel) });
    if (this.#unconfirmed.size > 0)
      found.push({
        name: "confirm timeout",
        weight: 1,
        fault: true,
        run: () => this.#drop(1),
      });
    return found;
  }

  #open(): void {
    const channel: PublishChannel = { toBroker: [], toClient: [], open: true };
    this.#channel = channel;
    this.#backlog = this.#unconfirmed.opened(channel);
    this.#sendBacklog();
  }

  #sendBacklog(): void {
    while (this.#channel && this.#unconfirmed.maySend) {
      const entry = this.#backlog.shift();
      if (!entry) return;
      this.#send(this.#channel, entry);
    }
  }

  #drop(arrived: number): void {
    const channel = this.#channel;
    this.#channel = undefined;
    this.#unconfirmed.closed();
    if (channel) this.#broker.close(channel, arrived);
  }

  #send(channel: PublishChannel, entry: InFlightMessage): void {
    this.#unconfirmed.sent(entry);
    channel.toBroker.push({ message: entry.message, tag: entry });
  }

  #hear(channel: PublishChannel): void {
    const told = channel.toClient.shift();
    if (!told) return;
    if (told.kind === "return")
      return this.#unconfirmed.returned(
        told.message.routingKey,
        told.message.options.messageId,
      );
    if (told.kind === "objection") {
      const cause = this.#unconfirmed.blame();
      this.#drop(0);
      if (cause) this.#settle(cause, { kind: "failed", reason: "406" });
      return;
    }
    const entry = told.tag as InFlightMessage;
    const meaning = this.#unconfirmed.answered(entry, channel, told.kind);
    if (meaning !== "ignore") this.#settle(entry, meaning);
  }

  #settle(entry: InFlightMessage, outcome: Outcome): void {
    if (!this.#unconfirmed.settle(entry)) return;
    this.#sendBacklog();
    entry.onSettled(outcome);
  }
}
