/**
 * Simulates a publisher with confirms on the simulated broker. The library's real code tracks the unconfirmed messages.
 */
import type { OutgoingMessage } from "../../../mixins/base/amqp/message.ts";
import type {
  InFlightMessage,
  Outcome,
  UnconfirmedMessages,
} from "../../../mixins/base/amqp/unconfirmed.ts";
import type { Broker, PublishChannel } from "./broker.ts";
import type { Action } from "./network.ts";

export class SimPublisher {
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

  get hasCapacity(): boolean {
    return this.#unconfirmed.size < this.#window;
  }

  publish(message: OutgoingMessage, onSettled: (outcome: Outcome) => void): void {
    this.#backlog.push(this.#unconfirmed.add(message, onSettled));
    this.#sendBacklog();
  }

  /** Closes the channel and forgets the unconfirmed messages. Call it when the process dies or stops publishing. */
  stop(arrivingCount = 0): void {
    this.#closeChannel(arrivingCount);
    this.#unconfirmed.clear();
  }

  actions(): Action[] {
    const channel = this.#channel;
    if (!channel)
      return [{ name: "open channel", weight: 4, run: () => this.#openChannel() }];
    const actions: Action[] = [
      {
        name: "channel lost",
        weight: 1,
        isFault: true,
        run: () => this.#closeChannel(0),
      },
      {
        name: "channel lost late",
        weight: 1,
        isFault: true,
        run: () => this.#closeChannel(2),
      },
    ];
    if (channel.toBroker.length > 0) {
      actions.push(
        {
          name: "broker takes",
          weight: 8,
          run: () => this.#broker.processNext(channel, "none"),
        },
        {
          name: "broker nacks",
          weight: 1,
          isFault: true,
          run: () => this.#broker.processNext(channel, "nack"),
        },
        {
          name: "broker nacks late",
          weight: 1,
          isFault: true,
          run: () => this.#broker.processNext(channel, "nack after routing"),
        },
      );
    }
    if (channel.toClient.length > 0)
      actions.push({
        name: "client hears",
        weight: 8,
        run: () => this.#receiveReply(channel),
      });
    if (this.#unconfirmed.size > 0)
      actions.push({
        name: "confirm timeout",
        weight: 1,
        isFault: true,
        run: () => this.#closeChannel(1),
      });
    return actions;
  }

  #openChannel(): void {
    const channel: PublishChannel = { toBroker: [], toClient: [], isOpen: true };
    this.#channel = channel;
    this.#backlog = this.#unconfirmed.onChannelOpen(channel);
    this.#sendBacklog();
  }

  #sendBacklog(): void {
    while (this.#channel && this.#unconfirmed.maySend) {
      const entry = this.#backlog.shift();
      if (!entry) return;
      this.#send(this.#channel, entry);
    }
  }

  #closeChannel(arrivingCount: number): void {
    const channel = this.#channel;
    this.#channel = undefined;
    this.#unconfirmed.onChannelClose();
    if (channel) this.#broker.close(channel, arrivingCount);
  }

  #send(channel: PublishChannel, entry: InFlightMessage): void {
    this.#unconfirmed.markSent(entry);
    channel.toBroker.push({ message: entry.message, tag: entry });
  }

  #receiveReply(channel: PublishChannel): void {
    const reply = channel.toClient.shift();
    if (!reply) return;
    if (reply.kind === "return")
      return this.#unconfirmed.markReturned(
        reply.message.routingKey,
        reply.message.options.messageId,
      );
    if (reply.kind === "objection") {
      const badEntry = this.#unconfirmed.findFaultyMessage();
      this.#closeChannel(0);
      if (badEntry) this.#settle(badEntry, { kind: "failed", reason: "406" });
      return;
    }
    const entry = reply.tag as InFlightMessage;
    const outcome = this.#unconfirmed.toOutcome(entry, channel, reply.kind);
    if (outcome !== "ignore") this.#settle(entry, outcome);
  }

  #settle(entry: InFlightMessage, outcome: Outcome): void {
    if (!this.#unconfirmed.settle(entry)) return;
    this.#sendBacklog();
    entry.onSettled(outcome);
  }
}
