/** Checks RabbitMQ for running consumers, and removes messages that are newer than the backup. */
import { type Channel, type ChannelModel, connect } from "amqplib";
import type { Db } from "mongodb";
import {
  buildQueueSpecs,
  claimQueues,
  mainQueueName,
  PARKED_QUEUE,
  readIdentity,
} from "#backbone/operations";
import { amqpUrls, tlsFilesOf } from "#backbone/support";
import { parseLogin } from "#shared/node/amqp-login";
import { contracts } from "../../services/contracts.ts";

const TIMEOUT_MS = 5_000;

/** @returns the services of which one of these queues has a consumer, and which are therefore running */
export const consumedAmong = (
  amqpUrl: string,
  services: readonly string[],
  names: readonly ((service: string) => string)[] = [mainQueueName],
): Promise<string[]> =>
  connected(amqpUrl, async (connection) => {
    const found = new Set<string>();
    for (const service of services)
      for (const queue of names.map((nameOf) => nameOf(service))) {
        const state = await onQueue(connection, (channel) => channel.checkQueue(queue));
        if (state && state.consumerCount > 0) found.add(service);
      }
    return [...found];
  });

/** A restore of a copy must not empty the queues of the original. @throws SetupError */
export const claimForRestore = (
  amqpUrl: string,
  relayDb: Db,
  takeOver: boolean,
): Promise<unknown> =>
  connected(amqpUrl, async (connection) => {
    const queues = contracts.flatMap(({ service, consumes }) =>
      consumes.length > 0 ? mainQueueName(service) : [],
    );
    return claimQueues(connection, {
      owner: (await readIdentity(relayDb)).name,
      queues,
      takeOver,
    });
  });

/** Empties all queues of these services: events, retries, unarchived dead letters. @returns the number of messages */
export const emptyQueues = (
  amqpUrl: string,
  services: readonly string[],
): Promise<number> =>
  connected(amqpUrl, async (connection) => {
    const names = services.flatMap((service) =>
      buildQueueSpecs(service).map(({ name }) => name),
    );
    let messages = 0;
    for (const name of [...names, PARKED_QUEUE]) {
      const purged = await onQueue(connection, (channel) => channel.purgeQueue(name));
      messages += purged?.messageCount ?? 0;
    }
    return messages;
  });

async function connected<R>(
  amqpUrl: string,
  work: (connection: ChannelModel) => Promise<R>,
): Promise<R> {
  let last: unknown;
  for (const url of amqpUrls(amqpUrl)) {
    try {
      const connection = await connect(url, {
        timeout: TIMEOUT_MS,
        ...tlsFilesOf(url),
        ...parseLogin(url),
      });
      connection.on("error", () => {});
      return await work(connection).finally(() => connection.close().catch(() => {}));
    } catch (error) {
      last = error;
    }
  }
  throw last;
}

const NOT_FOUND = /404|NOT.FOUND/;

/** Uses a new channel for each queue, because a missing queue closes it. */
async function onQueue<R>(
  connection: ChannelModel,
  ask: (channel: Channel) => Promise<R>,
): Promise<R | undefined> {
  const channel = await connection.createChannel();
  channel.on("error", () => {});
  try {
    const answer = await ask(channel);
    await channel.close();
    return answer;
  } catch (error) {
    if (error instanceof Error && NOT_FOUND.test(error.message)) return undefined;
    throw error;
  }
}
