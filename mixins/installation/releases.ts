/** What the releases of the services bind and handle, and what follows from that. */

import { isWildcard } from "../amqp/names.ts";
import type { Subscriber } from "../amqp/topology.ts";
import { groupBy } from "../util/values/tables.ts";

export const RELEASES = "service_releases";

/** All nodes that declare the same for a service run the same release of it. */
export interface Release extends Subscriber {
  readonly _id: string;
  /** The relay's database. It differs in a copy that was restored under other names. */
  readonly home: string;
  readonly exchange: string;
  readonly queuePrefix: string;
  /** Its first start, by the clock that dates the inbox. */
  readonly since: Date;
  /** The latest start of one of its nodes, by MongoDB's clock. */
  readonly startedAt: Date;
  /** It counts as running until then, by MongoDB's clock. Its nodes keep extending this. */
  readonly runsUntil: Date;
  /** Not stored, but computed by the read. */
  readonly isRunning: boolean;
}

/** Each service with the bindings of its running releases; if none runs, of those that ran in its last `spanMs`. */
export function mergeReleases(
  releases: readonly Release[],
  spanMs: number,
): Subscriber[] {
  return [...groupBy(releases, ({ service }) => service)].map(([service, all]) => {
    const end = Math.max(...all.map(({ runsUntil }) => runsUntil.getTime()));
    const running = all.filter(({ isRunning }) => isRunning);
    const current =
      running.length > 0
        ? running
        : all.filter(({ runsUntil }) => end - runsUntil.getTime() < spanMs);
    return {
      service,
      consumes: [...new Set(current.flatMap(({ consumes }) => consumes))],
      extraDelays: [...new Set(current.flatMap(({ extraDelays = [] }) => extraDelays))],
    };
  });
}

/** Whether it has a handler that a running release with a wildcard lacks. */
export const mayOverrideWildcard = (
  own: Subscriber,
  releases: readonly Release[],
): boolean =>
  releases.some(
    ({ service, isRunning, handlerKeys = [] }) =>
      service === own.service &&
      isRunning &&
      handlerKeys.some(isWildcard) &&
      own.handlerKeys?.some((key) => !handlerKeys.includes(key)),
  );

/**
 * The patterns that running releases of a service handle, each with the time since which its events are wanted. That may
 * be before the handler started, because any node with the new contract binds the queue.
 */
export function findHandled(
  releases: readonly Release[],
  service: string,
): Map<string, Date> {
  const own = releases.filter((release) => release.service === service);
  const wantedSince = (pattern: string): Date => {
    const binding = own.filter(({ consumes }) => consumes.includes(pattern));
    const cameWithHandler = binding.every(
      ({ handles }) => handles?.includes(pattern) ?? true,
    );
    const wanting = [
      ...own.filter(({ handles }) => handles?.includes(pattern)),
      ...(cameWithHandler ? binding : []),
    ];
    return new Date(Math.min(...wanting.map(({ since }) => since.getTime())));
  };
  const patterns = own.flatMap(({ isRunning, handles = [] }) =>
    isRunning ? handles : [],
  );
  return new Map(patterns.map((pattern) => [pattern, wantedSince(pattern)]));
}
