/** A wire tap is an extra queue that is bound to all events. It counts how often each event was really published. */
import amqp from "amqplib";
import { EVENTS_EXCHANGE } from "#backbone/operations";

const QUEUE = "faults.wire";

export class WireTap {
  readonly #url: string;
  readonly #counts = new Map<string, number>();

  private constructor(url: string) {
    this.#url = url;
  }

  static async open(url: string): Promise<WireTap> {
    const tap = new WireTap(url);
    await tap.#withChannel(async (channel) => {
      await channel.assertExchange(EVENTS_EXCHANGE, "topic", { durable: true });
      await channel.assertQueue(QUEUE, {
        durable: true,
        arguments: { "x-queue-type": "quorum" },
      });
      await channel.bindQueue(QUEUE, EVENTS_EXCHANGE, "#");
    });
    return tap;
  }

  /** Empties the tap's queue, and returns the number of copies of each event since the tap was opened, by event id. */
  async readCounts(): Promise<ReadonlyMap<string, number>> {
    await this.#withChannel(async (channel) => {
      let remaining = (await channel.checkQueue(QUEUE)).messageCount;
      if (remaining === 0) return;
      const { promise: allReceived, resolve } = Promise.withResolvers<void>();
      const onMessage = (message: amqp.ConsumeMessage | null): void => {
        if (remaining === 0) return;
        const id = String(message?.properties.messageId);
        this.#counts.set(id, (this.#counts.get(id) ?? 0) + 1);
        // Only counted messages are acknowledged, so a message that arrives later stays in the queue for the next call.
        if (message) channel.ack(message);
        if (--remaining === 0) resolve();
      };
      await channel.prefetch(500);
      await channel.consume(QUEUE, onMessage);
      await allReceived;
    });
    return this.#counts;
  }

  /** Returns the total number of duplicates. For example, an event that was published three times adds 2. */
  async countDuplicates(): Promise<number> {
    return [...(await this.readCounts()).values()].reduce(
      (sum, count) => sum + count - 1,
      0,
    );
  }

  async close(): Promise<void> {
    this.#counts.clear();
  }

  async #withChannel(work: (channel: amqp.Channel) => Promise<void>): Promise<void> {
    const connection = await amqp.connect(this.#url, { noDelay: true });
    try {
      await work(await connection.createChannel());
    } finally {
      await connection.close();
    }
  }
}
