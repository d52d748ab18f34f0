/**
 * Finds stale queues and bindings: those that an earlier release of the application declared, and that no service needs
 * now.
 */
import { isDeepStrictEqual } from "node:util";
import type { ManagementApi } from "./management.ts";
import { type BindingSpec, buildQueueSpecs, type Topology } from "./topology.ts";

export interface FoundQueue {
  readonly name: string;
  readonly arguments: object;
  /** The number of consumers. It is missing until RabbitMQ has collected statistics for the queue. */
  readonly consumers?: number;
}

/** The queues and bindings that currently exist in RabbitMQ. */
export interface BrokerState {
  readonly queues: readonly FoundQueue[];
  /** The bindings of the exchange to which events are published. */
  readonly bindings: readonly BindingSpec[];
}

export interface StaleTopology {
  /** The bindings that route events to one of our queues, although its service does not subscribe to them. */
  readonly bindings: readonly BindingSpec[];
  /** The main queues of services that consume no events any more. Nobody receives the messages in these queues. */
  readonly queues: readonly string[];
}

interface ListedBinding {
  destination: string;
  destination_type: string;
  routing_key: string;
  properties_key: string;
}

/**
 * Reads the bindings of an exchange from RabbitMQ's management API. Call it before loading the services' subscriptions
 * from MongoDB. A starting service stores its subscriptions before it binds its queue, so in this order a new binding
 * never looks stale.
 * @returns undefined if `api.get` does, which some clients do for the status 404
 */
export async function readBindings(
  api: ManagementApi,
  exchange: string,
): Promise<
  { bindings: BindingSpec[]; remove(binding: BindingSpec): Promise<void> } | undefined
> {
  const listedBindings = await api.get<ListedBinding[]>([
    "exchanges",
    api.vhost,
    exchange,
    "bindings",
    "source",
  ]);
  if (!listedBindings) return undefined;
  const propertyKeys = new Map<BindingSpec, string>(
    listedBindings
      .filter((listedBinding) => listedBinding.destination_type === "queue")
      .map((listedBinding) => [
        { queue: listedBinding.destination, pattern: listedBinding.routing_key },
        listedBinding.properties_key,
      ]),
  );
  return {
    bindings: [...propertyKeys.keys()],
    remove: (binding) =>
      api.delete([
        "bindings",
        api.vhost,
        "e",
        exchange,
        "q",
        binding.queue,
        propertyKeys.get(binding) as string,
      ]),
  };
}

/**
 * Returns the bindings of our queues that the topology does not have, and the main queues of removed services that have
 * no consumers. Other applications' queues are ignored.
 */
export function findStaleTopology(
  { queues, bindings }: BrokerState,
  topology: Topology,
): StaleTopology {
  const queuesByName = new Map(queues.map((queue) => [queue.name, queue]));
  const declaredQueues = new Set(topology.queues.map(({ name }) => name));
  const declaredBindings = new Set(topology.bindings.map(toBindingKey));
  const isOwnQueue = (queue: string): boolean =>
    declaredQueues.has(queue) || isQueueOfRemovedService(queue, queuesByName);
  return {
    bindings: bindings.filter(
      (binding) =>
        isOwnQueue(binding.queue) && !declaredBindings.has(toBindingKey(binding)),
    ),
    queues: [...queuesByName.keys()].filter(
      (queue) => isOwnQueue(queue) && !declaredQueues.has(queue),
    ),
  };
}

const toBindingKey = ({ queue, pattern }: BindingSpec): string => `${queue} ${pattern}`;

/**
 * Returns whether this is the main queue of a service that we have removed. Other teams use the same naming scheme, so
 * the name is no proof. All the service's queues must also have exactly the arguments that we declare, and no
 * consumers.
 */
function isQueueOfRemovedService(
  queue: string,
  queuesByName: ReadonlyMap<string, FoundQueue>,
): boolean {
  const [, service] = /^([a-z]+)\.q$/.exec(queue) ?? [];
  if (!service) return false;
  return [false, true].some((isOrdered) =>
    buildQueueSpecs(service, isOrdered).every(
      ({ name, arguments: currentArguments, earlier: earlierArguments }) => {
        const brokerQueue = queuesByName.get(name);
        if (!brokerQueue || brokerQueue.consumers) return false;
        return [currentArguments, earlierArguments].some((expectedArguments) =>
          isDeepStrictEqual(brokerQueue.arguments, expectedArguments),
        );
      },
    ),
  );
}
