/** Depth and consumers of each queue, requested from the broker by name. */
import type { Channel } from "amqplib";
import { inTime } from "../util/time/in-time.ts";
import type { EventConnection } from "./connection.ts";
import { BrokerUnavailableError } from "./errors.ts";
import type { HeldMessages } from "./held-messages.ts";
import { ignoreReplies, onOwnChannel, REPLY } from "./own-channel.ts";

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
  new BrokerUnavailableError(
    `RabbitMQ did not respond within ${PATIENCE_MS / 1000} seconds.`,
  );

/** @throws BrokerUnavailableError if the broker does not respond in time */
export async function queueDepths(
  connection: Connection,
  names: readonly string[],
  heldMessages?: HeldMessages,
): Promise<QueueDepth[]> {
  // Requesting a channel now would wait for the connection.
  if (!connection.connected)
    throw new BrokerUnavailableError("RabbitMQ is currently not connected.");
  const [depths, held] = await Promise.all([
    inTime(PATIENCE_MS, readDepths(connection, names), late),
    heldMessages?.(),
  ]);
  return depths.map(({ name, messages, consumers }) => ({
    name,
    messages: messages === null ? null : messages + (held?.get(name) ?? 0),
    consumers,
  }));
}

/** A missing queue closes the channel, so the remaining queues need another one. */
async function readDepths(
  connection: Connection,
  names: readonly string[],
): Promise<QueueDepth[]> {
  const depths: QueueDepth[] = [];
  const untilMissing = async (channel: Channel): Promise<void> => {
    for (const name of names.slice(depths.length)) {
      const found = await channel.checkQueue(name).catch(ignoreReplies(REPLY.notFound));
      const { messageCount = null, consumerCount = null } = found ?? {};
      depths.push({ name, messages: messageCount, consumers: consumerCount });
      if (!found) return;
    }
  };
  while (depths.length < names.length) await onOwnChannel(connection, untilMissing);
  return depths;
}
