/** Implements the part of amqplib's channels that consumers and archivers use, on queues in memory. */
import { EventEmitter } from "node:events";
import type { ConfirmChannel, ConsumeMessage, Options, Replies } from "amqplib";
import { EventConnection } from "../../base/amqp/connection.ts";
import type { OutgoingMessage } from "../../base/amqp/message.ts";

interface Router {
  getQueue(name: string): MemoryQueue;
  publish(message: OutgoingMessage): void;
}

export class MemoryQueue {
  readonly messages: ConsumeMessage[] = [];
  readonly unacknowledged: ConsumeMessage[] = [];
  consumer: { prefetch: number; receive(message: ConsumeMessage): void } | undefined;

  deliver(): void {
    if (!this.consumer) return;
    const { prefetch, receive } = this.consumer;
    for (const message of this.messages.splice(
      0,
      prefetch - this.unacknowledged.length,
    )) {
      this.unacknowledged.push(message);
      receive(message);
    }
  }

  /** Takes the message off the unacknowledged ones. With `multiple`, it also takes those before it. */
  acknowledge(message: ConsumeMessage, multiple = false): void {
    const index = this.unacknowledged.indexOf(message);
    this.unacknowledged.splice(multiple ? 0 : index, multiple ? index + 1 : 1);
  }
}

class MemoryChannel extends EventEmitter {
  readonly #router: Router;
  #prefetch = 1;
  /** The queue that the channel consumes. Until it consumes one, this is an empty queue of its own. */
  #queue = new MemoryQueue();

  constructor(router: Router) {
    super();
    this.#router = router;
  }

  publish(
    exchange: string,
    routingKey: string,
    content: Buffer,
    options: Options.Publish,
    confirm: (error: null) => void,
  ): void {
    this.#router.publish({ exchange, routingKey, content, options });
    queueMicrotask(() => confirm(null));
  }

  async checkQueue(queue: string): Promise<Replies.AssertQueue> {
    const { messages, consumer } = this.#router.getQueue(queue);
    return { queue, messageCount: messages.length, consumerCount: consumer ? 1 : 0 };
  }

  async prefetch(count: number): Promise<void> {
    this.#prefetch = count;
  }

  async consume(
    queue: string,
    receive: (message: ConsumeMessage) => void,
  ): Promise<Replies.Consume> {
    this.#queue = this.#router.getQueue(queue);
    this.#queue.consumer = { prefetch: this.#prefetch, receive };
    return { consumerTag: queue };
  }

  async cancel(): Promise<void> {
    this.#queue.consumer = undefined;
  }

  ack(message: ConsumeMessage, multiple?: boolean): void {
    this.#queue.acknowledge(message, multiple);
  }

  nack(message: ConsumeMessage): void {
    this.#queue.acknowledge(message);
    this.#queue.messages.push(message);
  }

  reject(message: ConsumeMessage): void {
    this.nack(message);
  }

  async close(): Promise<void> {
    const queue = this.#queue;
    this.#queue = new MemoryQueue();
    queue.consumer = undefined;
    queue.messages.unshift(...queue.unacknowledged.splice(0));
  }
}

export class MemoryConnection extends EventConnection {
  readonly #router: Router;

  constructor(router: Router) {
    super({ url: "", name: "memory", logger: console });
    this.#router = router;
  }

  override get connected(): boolean {
    return true;
  }

  override createChannel(): Promise<ConfirmChannel> {
    return this.createConfirmChannel();
  }

  override async createConfirmChannel(): Promise<ConfirmChannel> {
    return new MemoryChannel(this.#router) as unknown as ConfirmChannel;
  }
}
