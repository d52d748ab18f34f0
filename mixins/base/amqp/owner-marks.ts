/**
 * Prevents two installations, such as production and staging, from consuming the same queue. Each queue gets a marker:
 * an unused exchange `{queue}.owner`, whose argument `alternate-exchange` holds the owner's name. RabbitMQ rejects a
 * declaration with a different argument, so one declaration both sets and checks the marker. Each queue has its own
 * marker, because applications with different services may share a vhost on purpose.
 */

import { messageOfError } from "../util/errors/failure.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { getField } from "../util/values/get-field.ts";
import { checkQueue } from "./check-queue.ts";
import {
  type ChannelSource,
  ignoreReplyCodes,
  REPLY_CODE,
  withTemporaryChannel,
} from "./temporary-channel.ts";

export interface QueueOwnership {
  owner: string;
  queues: readonly string[];
  /** If true, queues that belong to another owner are taken over, provided that none of them has a consumer. */
  takeOver: boolean;
}

const UNKNOWN_OWNER = "unknown";

const toMarkerName = (name: string): string => `${name}.owner`;

/**
 * Marks the queue as belonging to `owner`, the name of an installation. The mark is an unused exchange with that name
 * in an argument, so RabbitMQ rejects a second declaration with another name.
 * @returns the name of the current owner if the queue already belongs to a different one
 */
async function markOwner(
  source: ChannelSource,
  queue: string,
  owner: string,
): Promise<string | undefined> {
  const options = {
    durable: true,
    internal: true,
    alternateExchange: toMarkerName(owner),
  };
  try {
    await withTemporaryChannel(source, (channel) =>
      channel.assertExchange(toMarkerName(queue), "fanout", options),
    );
    return undefined;
  } catch (error) {
    if (getField(error, "code") !== REPLY_CODE.preconditionFailed) throw error;
    // The current owner is parsed from RabbitMQ's error text. It may be missing there, because RabbitMQ truncates long
    // texts.
    return (
      /current is[^']{1,20}'([^']{1,200})\.owner'/.exec(messageOfError(error))?.[1] ??
      UNKNOWN_OWNER
    );
  }
}

/**
 * Returns the id that marks the vhost. All hosts of a cluster give the same id, and a new or emptied vhost takes
 * `proposedId`. It returns undefined if the id can't be read, as when the RabbitMQ user lacks the permission.
 */
export const markVhost = (
  source: ChannelSource,
  exchange: string,
  proposedId: string,
): Promise<string | undefined> =>
  markOwner(source, exchange, proposedId).then(
    (id = proposedId) => (id === UNKNOWN_OWNER ? undefined : id),
    ignoreReplyCodes(REPLY_CODE.accessRefused),
  );

const createOtherOwnerError = (
  queue: string,
  otherOwner: string,
  owner: string,
): SetupError =>
  new SetupError(
    `The queue ${queue} belongs to another installation (${otherOwner}), and this one (${owner}) would take its events`,
    "give a second application or a restored copy its own vhost, or a queuePrefix. If this one replaces the other, " +
      "stop the other, and start once with takeOverQueues (TAKE_OVER_QUEUES=true)",
  );

async function markOrTakeOverQueues(
  source: ChannelSource,
  { owner, queues, takeOver }: QueueOwnership,
): Promise<true> {
  const otherOwners = await Promise.all(
    queues.map((queue) => markOwner(source, queue, owner)),
  );
  const contestedQueues = queues.flatMap((queue, index) =>
    otherOwners[index] ? { queue, other: otherOwners[index] } : [],
  );
  for (const { queue, other: otherOwner } of contestedQueues) {
    if (!takeOver) throw createOtherOwnerError(queue, otherOwner, owner);
    const queueInfo = await withTemporaryChannel(source, (channel) =>
      checkQueue(channel, queue),
    ).catch(ignoreReplyCodes(REPLY_CODE.notFound));
    if (queueInfo?.consumerCount) throw createOtherOwnerError(queue, otherOwner, owner);
  }
  for (const { queue } of contestedQueues) {
    await withTemporaryChannel(source, (channel) =>
      channel.deleteExchange(toMarkerName(queue)),
    );
    const otherOwner = await markOwner(source, queue, owner);
    if (otherOwner) throw createOtherOwnerError(queue, otherOwner, owner);
  }
  return true;
}

/**
 * Marks the queues as belonging to this installation, so that another one, such as a staging copy, can't consume from
 * them.
 * @returns false if the RabbitMQ user lacks the permission to declare the marker exchanges
 * @throws SetupError if a queue belongs to another installation
 */
export async function claimQueues(
  source: ChannelSource,
  ownership: QueueOwnership,
): Promise<boolean> {
  return (
    (await markOrTakeOverQueues(source, ownership).catch(
      ignoreReplyCodes(REPLY_CODE.accessRefused),
    )) ?? false
  );
}
