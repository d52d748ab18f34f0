/**
 * Builds and declares the topology: the exchange, and the queues and bindings of all services. Every node declares all
 * of it before anything is published, so that events are kept even for services that have not started yet.
 */

import type { Channel, ChannelModel, Options } from "amqplib";
import { messageOfError } from "../util/errors/failure.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import {
  DEAD_LETTER_LIMIT,
  DELIVERY_LIMIT,
  EVENTS_EXCHANGE,
  PARKED_QUEUE,
  type QueueNames,
  queueNames,
  RETRY_DELAYS_S,
} from "./names.ts";
import {
  ignoreReplyCodes,
  REPLY_CODE,
  withTemporaryChannel,
} from "./temporary-channel.ts";

type QueueArguments = Readonly<Record<string, string | number | boolean>>;

export interface QueueSpec {
  readonly name: string;
  readonly arguments: QueueArguments;
  /**
   * The arguments with which an earlier release declared this queue. An existing queue with them is accepted, because
   * arguments can't be changed.
   */
  readonly earlier?: QueueArguments;
}
export interface BindingSpec {
  readonly queue: string;
  readonly pattern: string;
}
export interface Topology {
  readonly exchange: string;
  readonly queues: readonly QueueSpec[];
  readonly bindings: readonly BindingSpec[];
}

/**
 * Returns the queue arguments that send dead-lettered messages to `queue`. With `at-least-once`, none is lost while
 * that queue is unavailable.
 */
const deadLetterTo = (queue: string) => ({
  "x-dead-letter-exchange": "",
  "x-dead-letter-routing-key": queue,
  "x-dead-letter-strategy": "at-least-once",
  "x-overflow": "reject-publish",
});

const SINGLE_ACTIVE_CONSUMER = "x-single-active-consumer";
export const QUORUM = { "x-queue-type": "quorum" };

/**
 * Returns the queues of a consuming service: its dead letter queue, its main queue, and one retry queue for each delay.
 * @param isOrdered if true, only one consumer at a time receives messages from the main queue
 */
export function buildQueueSpecs(
  service: string,
  isOrdered = false,
  delays: readonly number[] = RETRY_DELAYS_S,
  queues: QueueNames = queueNames(),
): QueueSpec[] {
  return [
    {
      name: queues.deadLetters(service),
      arguments: {
        ...QUORUM,
        "x-delivery-limit": DEAD_LETTER_LIMIT,
        ...deadLetterTo(queues.parked),
      },
      earlier: QUORUM,
    },
    {
      name: queues.main(service),
      arguments: {
        ...QUORUM,
        "x-delivery-limit": DELIVERY_LIMIT,
        ...deadLetterTo(queues.deadLetters(service)),
        ...(isOrdered && { [SINGLE_ACTIVE_CONSUMER]: true }),
      },
    },
    ...[...new Set(delays)].map((seconds) => ({
      name: queues.retry(service, seconds),
      arguments: {
        ...QUORUM,
        "x-message-ttl": Math.round(seconds * 1000),
        ...deadLetterTo(queues.main(service)),
      },
    })),
  ];
}

/** A service and the events that it subscribes to. `consumes` has the binding patterns of its queue. */
export interface Subscriber {
  readonly service: string;
  readonly consumes: readonly string[];
  /**
   * The event types and patterns for which the service has a handler. It is undefined if this node does not run the
   * service's consumer.
   */
  readonly handles?: readonly string[];
  /**
   * The keys of the service's handlers as the application wrote them, such as `order.*`. In `handles`, such a pattern
   * is expanded to the declared event types that it matches, such as `order.paid` and `order.shipped`.
   */
  readonly handlerKeys?: readonly string[];
  /**
   * The retry delays that the service needs in addition to the default delays, in seconds. Each delay has its own retry
   * queue.
   */
  readonly extraDelays?: readonly number[];
}

/**
 * Returns the exchange, queues and bindings that these services need.
 * @param orderedServices the names of the services that handle their events in order
 */
export function buildTopology(
  { contracts }: { contracts: readonly Subscriber[] },
  orderedServices: readonly string[] = [],
  {
    exchange = EVENTS_EXCHANGE,
    retryDelaysSeconds = RETRY_DELAYS_S,
    queues = queueNames(),
  }: {
    exchange?: string;
    queues?: QueueNames;
    retryDelaysSeconds?: readonly number[];
  } = {},
): Topology {
  const consumingServices = contracts.filter((contract) => contract.consumes.length > 0);
  return {
    exchange,
    queues: [
      // The "parked" queue receives the dead letters that could not be stored in MongoDB. It has no consumer, so it
      // needs no delivery limit.
      ...(consumingServices.length > 0
        ? [{ name: queues.parked, arguments: QUORUM }]
        : []),
      ...consumingServices.flatMap(({ service, extraDelays = [] }) =>
        buildQueueSpecs(
          service,
          orderedServices.includes(service),
          [...retryDelaysSeconds, ...extraDelays],
          queues,
        ),
      ),
    ],
    bindings: consumingServices.flatMap((contract) =>
      contract.consumes.map((pattern) => ({
        queue: queues.main(contract.service),
        pattern,
      })),
    ),
  };
}

/**
 * Thrown if a queue or exchange already exists with different arguments. The node then fails to start, and nothing is
 * deleted.
 */
export class TopologyMismatchError extends Error {
  constructor(name: string, difference: string) {
    super(
      `${name} exists with other arguments (${difference}). Remedy: stop its publishers, let it drain, delete it only when ` +
        `it is empty (rabbitmqctl list_queues name messages --vhost <vhost>, then rabbitmqctl delete_queue ${name} ` +
        "--vhost <vhost>), then start again. Nothing was changed.",
    );
    this.name = "TopologyMismatchError";
  }
}

/**
 * Returns a warning about dead letter queues that an earlier release declared. It includes the `rabbitmqctl` command
 * that adds the missing settings without downtime.
 */
export const describeQueueUpgrade = (names: readonly string[]): string =>
  `${names.join(", ")}: declared by an earlier version, without a delivery limit and its dead-letter target. They keep working; ` +
  `to add both: rabbitmqctl set_policy --vhost <vhost> --apply-to queues dead-letters '^(${names.join("|").replaceAll(".", "\\.")})$' ` +
  `'${JSON.stringify({
    "delivery-limit": DEAD_LETTER_LIMIT,
    "dead-letter-exchange": "",
    "dead-letter-routing-key": PARKED_QUEUE,
    "dead-letter-strategy": "at-least-once",
    overflow: "reject-publish",
  })}'`;

/**
 * Declares the exchange, the queues and the bindings. Existing queues and bindings are not changed.
 * @returns the names of the queues that still have the arguments of an earlier release
 * @throws TopologyMismatchError if a queue or the exchange exists with unexpected arguments
 */
export async function assertTopology(
  model: ChannelModel,
  topology: Topology,
): Promise<string[]> {
  const queuesWithEarlierArguments = topology.queues.filter(
    ({ earlier: earlierArguments }) => earlierArguments,
  );
  const isOutdated = await Promise.all(
    queuesWithEarlierArguments.map((queue) => hasEarlierArguments(model, queue)),
  );
  await withTemporaryChannel(model, (channel) => declareAll(channel, topology));
  return queuesWithEarlierArguments
    .filter((_, index) => isOutdated[index])
    .map(({ name }) => name);
}

async function declareAll(
  channel: Channel,
  { exchange, ...topology }: Topology,
): Promise<void> {
  const declare = async (name: string, call: () => Promise<unknown>): Promise<void> => {
    try {
      await call();
    } catch (error) {
      throw toTopologyError(name, error);
    }
  };
  // The queues are declared concurrently, because one round trip after the other would take seconds at the first start.
  const queues = topology.queues.filter(
    ({ earlier: earlierArguments }) => !earlierArguments,
  );
  await Promise.all(
    queues.map((queue) =>
      declare(queue.name, () => channel.assertQueue(queue.name, toAssertOptions(queue))),
    ),
  );
  // Declare the exchange after the queues, so that it exists without its bindings only briefly. An event that is
  // published in that moment reaches only the queues that are already bound.
  await declare(exchange, () =>
    channel.assertExchange(exchange, "topic", { durable: true }),
  );
  await Promise.all(
    topology.bindings.map(({ queue, pattern }) =>
      channel.bindQueue(queue, exchange, pattern),
    ),
  );
}

/**
 * Declares the queues and bindings that the services on other nodes need, except those in `declaredTopology`, which
 * this node has already declared. RabbitMQ's rejections are ignored. So an existing queue keeps its arguments, and a
 * queue for which this RabbitMQ user lacks permission is left to the node that consumes it.
 */
export async function declareRemainingTopology(
  model: ChannelModel,
  { exchange, queues, bindings }: Topology,
  declaredTopology: Topology,
): Promise<void> {
  const send = (request: (channel: Channel) => Promise<unknown>) =>
    withTemporaryChannel(model, request).catch(
      ignoreReplyCodes(...Object.values(REPLY_CODE)),
    );
  const toKey = ({ queue, pattern }: BindingSpec): string => `${queue} ${pattern}`;
  const declaredKeys = new Set([
    ...declaredTopology.queues.map(({ name }) => name),
    ...declaredTopology.bindings.map(toKey),
  ]);
  for (const queue of queues.filter(({ name }) => !declaredKeys.has(name)))
    await send((channel) => channel.assertQueue(queue.name, toAssertOptions(queue)));
  for (const { queue, pattern } of bindings.filter(
    (binding) => !declaredKeys.has(toKey(binding)),
  ))
    await send((channel) => channel.bindQueue(queue, exchange, pattern));
}

/**
 * Declares the queue, and returns whether it already exists with the arguments of an earlier release. The current
 * arguments are tried first. Each try uses its own channel, because RabbitMQ closes the channel if the arguments
 * differ.
 */
async function hasEarlierArguments(
  model: ChannelModel,
  queue: QueueSpec,
): Promise<boolean> {
  const { name, earlier: earlierArguments = {} } = queue;
  const declareError = await tryDeclareQueue(model, queue);
  if (!declareError) return false;
  if (!(declareError instanceof TopologyMismatchError)) throw declareError;
  // If the earlier arguments don't match either, the first error is thrown, because it shows the difference from the
  // current arguments.
  if (await tryDeclareQueue(model, { name, arguments: earlierArguments }))
    throw declareError;
  return true;
}

/** Declares a queue on a temporary channel. Returns the error if that fails, and otherwise undefined. */
async function tryDeclareQueue(model: ChannelModel, queue: QueueSpec): Promise<unknown> {
  try {
    await withTemporaryChannel(model, (channel) =>
      channel.assertQueue(queue.name, toAssertOptions(queue)),
    );
    return undefined;
  } catch (error) {
    return toTopologyError(queue.name, error);
  }
}

const toAssertOptions = (queue: QueueSpec): Options.AssertQueue => ({
  durable: true,
  arguments: { ...queue.arguments },
});

/**
 * Converts an error of a declaration to one that tells the operator what to do. It parses RabbitMQ's text, such as
 * "PRECONDITION_FAILED - inequivalent arg 'x-message-ttl' for queue 'a' in vhost 'b': received ...".
 */
function toTopologyError(name: string, error: unknown): unknown {
  const text = messageOfError(error);
  const match =
    /inequivalent arg '([^']+)' for (?:queue|exchange) '([^']+)'.*?: (received .*?current is .*?)(?:"|$)/.exec(
      text,
    );
  if (!match)
    return text.includes("PRECONDITION_FAILED")
      ? createDeclareRefusedError(name, text)
      : error;
  const [, argument, conflictingName = name, difference = ""] = match;
  const cause =
    argument === SINGLE_ACTIVE_CONSUMER
      ? "; it was declared under another list of ordered services"
      : "";
  return new TopologyMismatchError(
    conflictingName,
    `${argument}: ${difference.trim()}${cause}`,
  );
}

/**
 * Creates the error for a new queue that RabbitMQ rejects, for example because the vhost has reached its queue limit.
 * Unlike a `TopologyMismatchError`, it does not advise deleting a queue.
 */
const createDeclareRefusedError = (name: string, text: string): SetupError =>
  new SetupError(
    `RabbitMQ refuses to declare ${name} (${text})`,
    /limit/.test(text)
      ? "raise the limit; each consumer needs two queues and one for each of its retryDelaysSeconds, and the installation one more"
      : "change the setting of RabbitMQ that it names",
  );
