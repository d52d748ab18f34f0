/**
 * Takes the place of the relay and RabbitMQ for isolated services. It only moves messages along the node's real
 * topology. The real consumers read them, and apply all rules for duplicates, retries, order and dead letters.
 *
 * Messages move only while a test waits, so that a test doesn't race with its handlers.
 */
import type { ConsumeMessage } from "amqplib";
import type { Backbone } from "../../backbone.ts";
import {
  type OutgoingMessage,
  type SendableRow,
  toAmqpMessage,
} from "../../base/amqp/message.ts";
import type { Worker } from "../../base/util/process/activity.ts";
import { matchesAny } from "../../consumer/handler.ts";
import { EventChains } from "./event-chains.ts";
import { MemoryConnection, MemoryQueue } from "./memory-connection.ts";

export class MemoryQueues implements Worker {
  readonly chains: EventChains;
  readonly #backbone: Backbone;
  readonly #queues = new Map<string, MemoryQueue>();
  /** The events and replays that have not been routed yet, in the order of their commits. */
  readonly #rows: SendableRow[] = [];
  /** The messages in retry queues, each with the queue to which it returns. */
  #retries: { dueAt: number; queue: MemoryQueue; message: ConsumeMessage }[] = [];

  /** Connects the node to the new queues. Call it before the node's first service is created. */
  constructor(backbone: Backbone, maxChainLength?: number) {
    this.#backbone = backbone;
    this.chains = new EventChains(maxChainLength);
    const connection = new MemoryConnection({
      getQueue: (name) => this.#getQueue(name),
      publish: (message) => this.#route(message),
    });
    Object.assign(backbone, {
      connection,
      consuming: connection,
      hasQueues: true,
      retryClock: () => backbone.clock().getTime(),
    } satisfies Partial<Backbone>);
    backbone.activity.workers.add(this);
    backbone.activity.rows = {
      committed: (_, row) => this.add(row as never),
      finished() {},
    };
  }

  add(row: SendableRow): void {
    this.#rows.push(row);
  }

  busy(): undefined {}

  async waiting(): Promise<string | undefined> {
    return this.#rows[0] && `${this.#rows[0].eventType} is not delivered yet`;
  }

  listRetryTimes(): number[] {
    return this.#retries.map(({ dueAt }) => dueAt);
  }

  /**
   * Delivers the new events, and the retries that are due.
   * @throws Error if an event belongs to an endless chain. That event is dropped, which ends the chain
   */
  hurry(): void {
    const { settings, retryClock } = this.#backbone;
    const now = retryClock();
    const { due = [], later = [] } = Object.groupBy(this.#retries, ({ dueAt }) =>
      dueAt <= now ? "due" : "later",
    );
    this.#retries = later;
    for (const { queue, message } of due) queue.messages.push(message);
    for (let row = this.#rows.shift(); row; row = this.#rows.shift()) {
      this.chains.add(row);
      this.#route(toAmqpMessage(row, settings.exchange));
    }
    for (const queue of this.#queues.values()) queue.deliver();
  }

  #getQueue(name: string): MemoryQueue {
    return this.#queues.getOrInsertComputed(name, () => new MemoryQueue());
  }

  #route(outgoing: OutgoingMessage): void {
    const { declarations, services, settings, retryClock } = this.#backbone;
    const { exchange, routingKey } = outgoing;
    if (exchange !== "") {
      // A service that has a contract, but doesn't run here, has no `handles`. Its messages would only fill the memory.
      for (const { service, consumes, handles } of services())
        if (handles && matchesAny(consumes, routingKey))
          this.#getQueue(settings.queues.main(service)).messages.push(
            toMessage(outgoing),
          );
      return;
    }
    const spec = declarations.topology.queues.find(({ name }) => name === routingKey);
    const { "x-message-ttl": ttl, "x-dead-letter-routing-key": next } =
      spec?.arguments ?? {};
    const message = toMessage(outgoing);
    if (ttl === undefined) this.#getQueue(routingKey).messages.push(message);
    else
      this.#retries.push({
        dueAt: retryClock() + Number(ttl),
        queue: this.#getQueue(String(next)),
        message,
      });
  }
}

export const toMessage = ({
  content,
  options,
  ...fields
}: OutgoingMessage): ConsumeMessage =>
  ({ content, properties: options, fields }) as ConsumeMessage;
