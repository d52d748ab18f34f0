/**
 * RabbitMQ holds a mark of the installation that consumes a queue: an unused exchange `{queue}.owner`, whose alternate
 * exchange is the owner's name. RabbitMQ compares that argument, so one declaration both sets and checks the mark. Marks are
 * per queue, because applications with different services may share a vhost on purpose.
 */
import { messageOfError } from "../util/errors/failure.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { partOf } from "../util/values/part-of.ts";
import { type ChannelSource, ignoreReplies, onOwnChannel, REPLY } from "./own-channel.ts";

export interface Claim {
  owner: string;
  queues: readonly string[];
  /** Queues of another owner are taken if nobody consumes any of them. */
  takeOver: boolean;
}

const markName = (name: string): string => `${name}.owner`;

/** @returns the other owner, if the queue has one */
async function mark(
  source: ChannelSource,
  queue: string,
  owner: string,
): Promise<string | undefined> {
  const options = { durable: true, internal: true, alternateExchange: markName(owner) };
  try {
    await onOwnChannel(source, (channel) =>
      channel.assertExchange(markName(queue), "fanout", options),
    );
    return undefined;
  } catch (error) {
    if (partOf(error, "code") !== REPLY.preconditionFailed) throw error;
    // RabbitMQ cuts a long reply.
    return (
      /current is[^']{1,20}'([^']{1,200})\.owner'/.exec(messageOfError(error))?.[1] ??
      "unknown"
    );
  }
}

const refusal = (queue: string, other: string, owner: string): SetupError =>
  new SetupError(
    `The queue ${queue} belongs to another installation (${other}), and this one (${owner}) would take its events`,
    "give a second application or a restored copy its own vhost, or a queuePrefix. If this one replaces the other, " +
      "stop the other, and start once with takeOverQueues (TAKE_OVER_QUEUES=true)",
  );

async function claim(
  source: ChannelSource,
  { owner, queues, takeOver }: Claim,
): Promise<true> {
  const others = await Promise.all(queues.map((queue) => mark(source, queue, owner)));
  const contested = queues.flatMap((queue, at) =>
    others[at] ? { queue, other: others[at] } : [],
  );
  for (const { queue, other } of contested) {
    const found = await onOwnChannel(source, (channel) =>
      channel.checkQueue(queue),
    ).catch(ignoreReplies(REPLY.notFound));
    if (!takeOver || found?.consumerCount) throw refusal(queue, other, owner);
  }
  for (const { queue } of contested) {
    await onOwnChannel(source, (channel) => channel.deleteExchange(markName(queue)));
    const other = await mark(source, queue, owner);
    if (other) throw refusal(queue, other, owner);
  }
  return true;
}

/**
 * @returns false if the login may not declare the marks
 * @throws SetupError if a queue is another installation's
 */
export async function claimQueues(
  source: ChannelSource,
  wanted: Claim,
): Promise<boolean> {
  return (await claim(source, wanted).catch(ignoreReplies(REPLY.accessRefused))) ?? false;
}
