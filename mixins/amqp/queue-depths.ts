/** Depth and consumers of each queue, requested from the broker by name. */
import type { Channel } from "amqplib";
import { inTime } from "../util/time/in-time.ts";
import { partOf } from "../util/values/part-of.ts";
import { closeChannel } from "./close-channel.ts";
import type { EventConnection } from "./connection.ts";
import { BrokerAwayError } from "./errors.ts";
import type { HeldMessages } from "./held-messages.ts";

/** Time limit in milliseconds, because a hanging broker never answers. */
const PATIENCE_MS = 3_000;

type Connection = Pick<EventConnection, "createChannel" | "connected">;

export interface QueueDepth {
  name: string;
  /** Ready for delivery, or held on their way back from a retry. null: the queue does not exist. */
  messages: number | null;
  consumers: number | null;
}

const late = () =>
  new BrokerAwayError(`RabbitMQ did not respond within ${PATIENCE_MS / 1000} seconds.`);

/** @throws BrokerAwayError if the broker does not respond in time */
export async function queueDepths(
  connection: Connection,
  names: readonly string[],
  heldMessages?: HeldMessages,
): Promise<QueueDepth[]> {
  // Requesting a channel now would wait for the connection.
  if (!connection.connected)
    throw new BrokerAwayError("RabbitMQ is currently not connected.");
  const asking = new Asking(connection);
  try {
    const [depths, held] = await Promise.all([
      inTime(PATIENCE_MS, asking.depths(names), late),
      heldMessages?.(),
    ]);
    return depths.map(({ name, messages, consumers }) => ({
      name,
      messages: messages === null ? null : messages + (held?.get(name) ?? 0),
      consumers,
    }));
  } finally {
    asking.end();
  }
}

/** Closes every channel, even one that opens after the time limit. */
class Asking {
  readonly #connection: Connection;
  #channel: Channel | undefined;
  #ended = false;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  async depths(names: readonly string[]): Promise<QueueDepth[]> {
    const depths: QueueDepth[] = [];
    while (depths.length < names.length && !this.#ended)
      depths.push(...(await this.#untilMissing(names.slice(depths.length))));
    return depths;
  }

  end(): void {
    this.#ended = true;
    if (this.#channel) void closeChannel(this.#channel);
    this.#channel = undefined;
  }

  /** A missing queue closes the channel (404), so the remaining queues need another one. */
  async #untilMissing(names: readonly string[]): Promise<QueueDepth[]> {
    const channel = await this.#connection.createChannel();
    // The pending call also gets the reason.
    channel.on("error", () => {});
    this.#channel = channel;
    if (this.#ended) this.end();
    const depths: QueueDepth[] = [];
    for (const name of names) {
      try {
        const { messageCount, consumerCount } = await channel.checkQueue(name);
        depths.push({ name, messages: messageCount, consumers: consumerCount });
      } catch (error) {
        if (partOf(error, "code") !== 404) throw error;
        this.#channel = undefined;
        return [...depths, { name, messages: null, consumers: null }];
      }
    }
    return depths;
  }
}
