/** Finds bindings that were declared by an earlier version and are no longer in any contract. */
import { isDeepStrictEqual } from "node:util";
import type { ManagementApi } from "./management.ts";
import { type BindingSpec, queuesOf, type Topology } from "./topology.ts";

export interface FoundQueue {
  readonly name: string;
  readonly arguments: object;
  /** Absent until the broker has statistics for the queue. */
  readonly consumers?: number;
}

/** The broker's current state. */
export interface Found {
  readonly queues: readonly FoundQueue[];
  /** Bindings of our exchange. */
  readonly bindings: readonly BindingSpec[];
}

export interface Stale {
  /** Bindings of our queues whose events the service ignores. */
  readonly bindings: readonly BindingSpec[];
  /** Queues of services that no longer consume anything. Their messages are never delivered. */
  readonly queues: readonly string[];
}

interface ListedBinding {
  destination: string;
  destination_type: string;
  routing_key: string;
  properties_key: string;
}

/**
 * Call it before reading the record: a release is recorded before it binds, so none of its bindings looks stale.
 * @returns undefined if the exchange does not exist
 */
export async function readBindings(
  api: ManagementApi,
  exchange: string,
): Promise<
  { bindings: BindingSpec[]; remove(binding: BindingSpec): Promise<void> } | undefined
> {
  const listed = await api.get<ListedBinding[]>([
    "exchanges",
    api.vhost,
    exchange,
    "bindings",
    "source",
  ]);
  if (!listed) return undefined;
  const keys = new Map<BindingSpec, string>(
    listed
      .filter((one) => one.destination_type === "queue")
      .map((one) => [
        { queue: one.destination, pattern: one.routing_key },
        one.properties_key,
      ]),
  );
  return {
    bindings: [...keys.keys()],
    remove: (binding) =>
      api.delete([
        "bindings",
        api.vhost,
        "e",
        exchange,
        "q",
        binding.queue,
        keys.get(binding) as string,
      ]),
  };
}

/** Ignores queues that somebody else has created and bound. */
export function staleIn({ queues, bindings }: Found, topology: Topology): Stale {
  const known = new Map(queues.map((queue) => [queue.name, queue]));
  const named = new Set(topology.queues.map(({ name }) => name));
  const wanted = new Set(topology.bindings.map(textOf));
  const isOurs = (queue: string): boolean =>
    named.has(queue) || isAbandoned(queue, known);
  return {
    bindings: bindings.filter(
      (binding) => isOurs(binding.queue) && !wanted.has(textOf(binding)),
    ),
    queues: [...known.keys()].filter((queue) => isOurs(queue) && !named.has(queue)),
  };
}

const textOf = ({ queue, pattern }: BindingSpec): string => `${queue} ${pattern}`;

/**
 * Whether it is the queue of a service that we no longer have. Other teams follow the same naming rules, so names prove
 * nothing: all its queues must have exactly the arguments that we declare, and nobody may consume any of them.
 */
function isAbandoned(queue: string, known: ReadonlyMap<string, FoundQueue>): boolean {
  const [, service] = /^([a-z]+)\.q$/.exec(queue) ?? [];
  if (!service) return false;
  return [false, true].some((isOrdered) =>
    queuesOf(service, isOrdered).every(({ name, arguments: current, earlier }) => {
      const found = known.get(name);
      if (!found || found.consumers) return false;
      return [current, earlier].some((ours) => isDeepStrictEqual(found.arguments, ours));
    }),
  );
}
