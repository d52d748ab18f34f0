/**
 * The complete topology, derived from all contracts. Every node asserts it before anything is published, so that events
 * are kept even for services that have not started yet.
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
import { ignoreReplies, onOwnChannel, REPLY } from "./own-channel.ts";

type QueueArguments = Readonly<Record<string, string | number | boolean>>;

export interface QueueSpec {
  readonly name: string;
  readonly arguments: QueueArguments;
  /** Arguments declared by an earlier version. They can't be changed, so a queue that has them is left as it is. */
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

/** Dead-letters through the default exchange at least once: nothing is dropped if the target is unavailable. */
const deadLetterTo = (queue: string) => ({
  "x-dead-letter-exchange": "",
  "x-dead-letter-routing-key": queue,
  "x-dead-letter-strategy": "at-least-once",
  "x-overflow": "reject-publish",
});

const SINGLE_ACTIVE = "x-single-active-consumer";
export const QUORUM = { "x-queue-type": "quorum" };

/**
 * The queues of a consuming service: its main queue, one retry queue per delay, and its dead letters.
 * @param isOrdered deliver the main queue to one consumer at a time
 */
export function queuesOf(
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
        ...(isOrdered && { [SINGLE_ACTIVE]: true }),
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

/** A service with the binding patterns of its queue. */
export interface Subscriber {
  readonly service: string;
  readonly consumes: readonly string[];
  /** The patterns that its handlers take. Absent: this node does not run its consumer. */
  readonly handles?: readonly string[];
  /** The keys of its handlers. With contracts, `handles` has the declared types in place of a wildcard. */
  readonly handlerKeys?: readonly string[];
  /** Its handlers need retry queues for these delays too, in seconds. */
  readonly extraDelays?: readonly number[];
}

/** @param ordered services that handle events in order */
export function topologyOf(
  { contracts }: { contracts: readonly Subscriber[] },
  ordered: readonly string[] = [],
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
  const consuming = contracts.filter((contract) => contract.consumes.length > 0);
  return {
    exchange,
    queues: [
      // No delivery limit, because it has no consumer. The same applies to retry queues.
      ...(consuming.length > 0 ? [{ name: queues.parked, arguments: QUORUM }] : []),
      ...consuming.flatMap(({ service, extraDelays = [] }) =>
        queuesOf(
          service,
          ordered.includes(service),
          [...retryDelaysSeconds, ...extraDelays],
          queues,
        ),
      ),
    ],
    bindings: consuming.flatMap((contract) =>
      contract.consumes.map((pattern) => ({
        queue: queues.main(contract.service),
        pattern,
      })),
    ),
  };
}

/** An existing queue or exchange has other arguments. Nothing is deleted, and the start fails. */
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

/** A command that gives queues declared by an earlier version the current limit and target without interruption. */
export const earlierRemedy = (names: readonly string[]): string =>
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
 * Declares everything; existing queues and bindings are not changed.
 * @returns queues that still have the arguments of an earlier version
 * @throws TopologyMismatchError on a conflict
 */
export async function assertTopology(
  model: ChannelModel,
  topology: Topology,
): Promise<string[]> {
  const changed = topology.queues.filter(({ earlier }) => earlier);
  const older = await Promise.all(changed.map((queue) => isOlder(model, queue)));
  await onOwnChannel(model, (channel) => declareAll(channel, topology));
  return changed.filter((_, at) => older[at]).map(({ name }) => name);
}

async function declareAll(
  channel: Channel,
  { exchange, ...topology }: Topology,
): Promise<void> {
  const declare = async (name: string, call: () => Promise<unknown>): Promise<void> => {
    try {
      await call();
    } catch (error) {
      throw mismatch(name, error);
    }
  };
  // Pipelined, because one round trip per queue would take seconds at a first start.
  const queues = topology.queues.filter(({ earlier }) => !earlier);
  await Promise.all(
    queues.map((queue) =>
      declare(queue.name, () => channel.assertQueue(queue.name, asOptions(queue))),
    ),
  );
  // Declared last, together with its bindings: an event published in between would reach only the queues already bound.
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
 * Declares what other nodes need beyond `declared`. An existing queue keeps its arguments, and what this login may not
 * declare is left to its own service.
 */
export async function completeTopology(
  model: ChannelModel,
  { exchange, queues, bindings }: Topology,
  declared: Topology,
): Promise<void> {
  const send = (request: (channel: Channel) => Promise<unknown>) =>
    onOwnChannel(model, request).catch(ignoreReplies(...Object.values(REPLY)));
  const toKey = ({ queue, pattern }: BindingSpec): string => `${queue} ${pattern}`;
  const known = new Set([
    ...declared.queues.map(({ name }) => name),
    ...declared.bindings.map(toKey),
  ]);
  for (const queue of queues.filter(({ name }) => !known.has(name)))
    await send((channel) => channel.assertQueue(queue.name, asOptions(queue)));
  for (const { queue, pattern } of bindings.filter((one) => !known.has(toKey(one))))
    await send((channel) => channel.bindQueue(queue, exchange, pattern));
}

/** Tries the current arguments, then the earlier ones. A refusal closes the channel, so each attempt needs its own. */
async function isOlder(model: ChannelModel, queue: QueueSpec): Promise<boolean> {
  const { name, earlier = {} } = queue;
  const refused = await declaredAlone(model, queue);
  if (!refused) return false;
  if (!(refused instanceof TopologyMismatchError)) throw refused;
  // Report the difference from the current arguments.
  if (await declaredAlone(model, { name, arguments: earlier })) throw refused;
  return true;
}

/** @returns the error, if any */
async function declaredAlone(model: ChannelModel, queue: QueueSpec): Promise<unknown> {
  try {
    await onOwnChannel(model, (channel) =>
      channel.assertQueue(queue.name, asOptions(queue)),
    );
    return undefined;
  } catch (error) {
    return mismatch(queue.name, error);
  }
}

const asOptions = (queue: QueueSpec): Options.AssertQueue => ({
  durable: true,
  arguments: { ...queue.arguments },
});

/**
 * RabbitMQ's message: PRECONDITION_FAILED - inequivalent arg 'x-message-ttl' for queue 'a' in vhost 'b': received ...
 */
function mismatch(name: string, error: unknown): unknown {
  const text = messageOfError(error);
  const found =
    /inequivalent arg '([^']+)' for (?:queue|exchange) '([^']+)'.*?: (received .*?current is .*?)(?:"|$)/.exec(
      text,
    );
  if (!found) return text.includes("PRECONDITION_FAILED") ? refusal(name, text) : error;
  const [, argument, conflicting = name, difference = ""] = found;
  const cause =
    argument === SINGLE_ACTIVE
      ? "; it was declared under another list of ordered services"
      : "";
  return new TopologyMismatchError(
    conflicting,
    `${argument}: ${difference.trim()}${cause}`,
  );
}

/** The broker refuses a new queue, for example at the limit of a vhost. Deleting one of ours would not help. */
const refusal = (name: string, text: string): SetupError =>
  new SetupError(
    `RabbitMQ refuses to declare ${name} (${text})`,
    /limit/.test(text)
      ? "raise the limit; each consumer needs two queues and one for each of its retryDelaysSeconds, and the installation one more"
      : "change the setting of RabbitMQ that it names",
  );
