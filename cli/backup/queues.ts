/** Checks RabbitMQ for running consumers, and removes messages that are newer than the backup. */

import { type Channel, type ChannelModel, connect } from "amqplib";
import { getField } from "#backbone/basics";
import {
  buildQueueSpecs,
  checkQueue,
  claimQueues,
  mainQueueName,
  PARKED_QUEUE,
} from "#backbone/operations";
import { loadAmqpTlsFiles, parseAmqpUrls } from "#backbone/support";
import { parseLogin } from "#shared/node/amqp-login";
import { contracts } from "../../services/contracts.ts";

const CONNECT_TIMEOUT_MS = 5_000;

/**
 * Returns the services that are running, judged by whether one of their queues has a consumer. Each function in
 * `queueNamers` gives the name of one queue to check.
 */
export const findRunningServices = (
  amqpUrl: string,
  services: readonly string[],
  queueNamers: readonly ((service: string) => string)[] = [mainQueueName],
): Promise<string[]> =>
  withConnection(amqpUrl, async (connection) => {
    const runningServices = new Set<string>();
    for (const service of services)
      for (const queue of queueNamers.map((toQueueName) => toQueueName(service))) {
        const state = await withChannel(connection, (channel) =>
          checkQueue(channel, queue),
        );
        if (state && state.consumerCount > 0) runningServices.add(service);
      }
    return [...runningServices];
  });

/** Returns those of the given queues that don't exist, and those that have messages and no consumer. */
export const findUnservedQueues = (
  amqpUrl: string,
  queues: readonly string[],
): Promise<{ missingQueues: string[]; unreadQueues: string[] }> =>
  withConnection(amqpUrl, async (connection) => {
    const missingQueues: string[] = [];
    const unreadQueues: string[] = [];
    for (const queue of queues) {
      const state = await withChannel(connection, (channel) =>
        checkQueue(channel, queue),
      );
      if (!state) missingQueues.push(queue);
      else if (state.messageCount > 0 && state.consumerCount === 0)
        unreadQueues.push(queue);
    }
    return { missingQueues, unreadQueues };
  });

/**
 * Records in RabbitMQ that this installation owns the queues. This check keeps the restore of a copy, such as a test
 * system, from emptying the queues of the original.
 * @throws SetupError if another installation owns the queues and `takeOver` is false
 */
export const claimForRestore = (
  amqpUrl: string,
  owner: string,
  takeOver: boolean,
): Promise<unknown> =>
  withConnection(amqpUrl, async (connection) => {
    const queues = contracts.flatMap(({ service, consumes }) =>
      consumes.length > 0 ? mainQueueName(service) : [],
    );
    // The queues that have an owner come first, so that a rejected copy does not become the owner of the others.
    for (const queue of queues) {
      const findMark = (channel: Channel) => channel.checkExchange(`${queue}.owner`);
      if (await withChannel(connection, findMark).catch(() => undefined))
        await claimQueues(connection, { owner, queues: [queue], takeOver });
    }
    return claimQueues(connection, { owner, queues, takeOver });
  });

/**
 * Purges the services' queues of events, retries and dead letters, and the shared queue of dead letters that could not
 * be archived. Returns the number of removed messages.
 */
export const emptyQueues = (
  amqpUrl: string,
  services: readonly string[],
): Promise<number> =>
  withConnection(amqpUrl, async (connection) => {
    const names = services.flatMap((service) =>
      buildQueueSpecs(service).map(({ name }) => name),
    );
    let messageCount = 0;
    for (const name of [...names, PARKED_QUEUE]) {
      const purgeResult = await withChannel(connection, (channel) =>
        channel.purgeQueue(name),
      );
      messageCount += purgeResult?.messageCount ?? 0;
    }
    return messageCount;
  });

async function withConnection<R>(
  amqpUrl: string,
  work: (connection: ChannelModel) => Promise<R>,
): Promise<R> {
  let lastError: unknown;
  for (const url of parseAmqpUrls(amqpUrl)) {
    try {
      const connection = await connect(url, {
        timeout: CONNECT_TIMEOUT_MS,
        ...loadAmqpTlsFiles(url),
        ...parseLogin(url),
      });
      connection.on("error", () => {});
      return await work(connection).finally(() => connection.close().catch(() => {}));
    } catch (error) {
      lastError = error;
    }
  }
  throw lastError;
}

const NOT_FOUND = 404;

/**
 * Runs an operation on a queue, and returns undefined if the queue doesn't exist. Each call opens its own channel,
 * because RabbitMQ closes the channel when a queue is missing.
 */
async function withChannel<R>(
  connection: ChannelModel,
  operation: (channel: Channel) => Promise<R>,
): Promise<R | undefined> {
  const channel = await connection.createChannel();
  channel.on("error", () => {});
  try {
    const result = await operation(channel);
    await channel.close();
    return result;
  } catch (error) {
    if (getField(error, "code") === NOT_FOUND) return undefined;
    throw error;
  }
}
