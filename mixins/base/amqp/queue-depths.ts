/** Reads the number of messages and consumers of queues from RabbitMQ. */

import type { Channel } from "amqplib";
import { withTimeout } from "../util/time/in-time.ts";
import { checkQueue } from "./check-queue.ts";
import type { EventConnection } from "./connection.ts";
import { BrokerUnavailableError } from "./errors.ts";
import type { HeldMessages } from "./held-messages.ts";
import {
  ignoreReplyCodes,
  REPLY_CODE,
  withTemporaryChannel,
} from "./temporary-channel.ts";

/** The time limit for reading the queues. Without it, a hanging RabbitMQ would block the caller. */
const REQUEST_TIMEOUT_MS = 3_000;
/** A channel checks one queue at a time, so on a busy node, many queues on one channel would exceed the time limit. */
const QUEUES_PER_CHANNEL = 12;

type Connection = Pick<EventConnection, "createChannel" | "connected">;

export interface QueueDepth {
  name: string;
  /**
   * The number of messages that are ready for delivery, or null if the queue does not exist. For a retry queue, it
   * includes the messages whose delay is over, but that RabbitMQ has not yet moved back to the main queue.
   */
  messages: number | null;
  consumers: number | null;
}

const createTimeoutError = () =>
  new BrokerUnavailableError(
    `RabbitMQ did not respond within ${REQUEST_TIMEOUT_MS / 1000} seconds.`,
  );

/**
 * Returns the number of messages and consumers of each of these queues.
 * @throws BrokerUnavailableError if RabbitMQ is not connected, or does not respond in time
 */
export async function queueDepths(
  connection: Connection,
  names: readonly string[],
  heldMessages?: HeldMessages,
): Promise<QueueDepth[]> {
  // Fails immediately, because opening a channel would wait until RabbitMQ is connected again.
  if (!connection.connected)
    throw new BrokerUnavailableError("RabbitMQ is currently not connected.");
  const groups = Array.from(
    { length: Math.ceil(names.length / QUEUES_PER_CHANNEL) },
    (_, index) =>
      names.slice(index * QUEUES_PER_CHANNEL, (index + 1) * QUEUES_PER_CHANNEL),
  );
  const reading = Promise.all(groups.map((group) => readDepths(connection, group)));
  const [depths, heldCounts] = await Promise.all([
    withTimeout(REQUEST_TIMEOUT_MS, reading, createTimeoutError),
    heldMessages?.(),
  ]);
  return depths.flat().map(({ name, messages, consumers }) => ({
    name,
    messages: messages === null ? null : messages + (heldCounts?.get(name) ?? 0),
    consumers,
  }));
}

/**
 * Checks the queues one after the other. RabbitMQ closes the channel if a queue is missing, so a new channel is opened
 * for the remaining queues.
 */
async function readDepths(
  connection: Connection,
  names: readonly string[],
): Promise<QueueDepth[]> {
  const depths: QueueDepth[] = [];
  const readUntilMissingQueue = async (channel: Channel): Promise<void> => {
    for (const name of names.slice(depths.length)) {
      const queueInfo = await checkQueue(channel, name).catch(
        ignoreReplyCodes(REPLY_CODE.notFound),
      );
      const { messageCount = null, consumerCount = null } = queueInfo ?? {};
      depths.push({ name, messages: messageCount, consumers: consumerCount });
      if (!queueInfo) return;
    }
  };
  while (depths.length < names.length)
    await withTemporaryChannel(connection, readUntilMissingQueue);
  return depths;
}
