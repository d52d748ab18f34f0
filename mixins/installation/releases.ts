/**
 * Describes the releases (deployed versions) of each service, and derives from them which events the service subscribes
 * to and handles.
 */

import { isWildcard } from "../base/amqp/names.ts";
import type { Subscriber } from "../base/amqp/topology.ts";

export const RELEASES = "service_releases";

/**
 * A deployed version of a service. Nodes with the same subscriptions, handler keys and retry delays count as running
 * the same release.
 */
export interface Release extends Subscriber {
  readonly _id: string;
  /**
   * The name of the relay's database when this entry was written. If that database has another name now, the entry
   * comes from a backup that was restored under new database names.
   */
  readonly home: string;
  readonly exchange: string;
  readonly queuePrefix: string;
  /**
   * When the release first started. The time comes from the node's clock instead of MongoDB's, because it is compared
   * with the times at which nodes have skipped events.
   */
  readonly since: Date;
  /** When a node with this release last started, by MongoDB's clock. */
  readonly startedAt: Date;
  /**
   * The release counts as running until this time, by MongoDB's clock. Each heartbeat of one of its nodes extends the
   * time.
   */
  readonly runsUntil: Date;
  /** Whether `runsUntil` lies in the future. It is not stored, but computed by the query. */
  readonly isRunning: boolean;
}

/**
 * Returns each service with the combined subscriptions of its running releases (deployed versions). For a service that
 * is down, it combines the release that stopped last with those that stopped less than `windowMs` earlier.
 */
export function mergeReleases(
  releases: readonly Release[],
  windowMs: number,
): Subscriber[] {
  return [...Map.groupBy(releases, ({ service }) => service)].map(
    ([service, serviceReleases]) => {
      const lastRunsUntil = Math.max(
        ...serviceReleases.map(({ runsUntil }) => runsUntil.getTime()),
      );
      const runningReleases = serviceReleases.filter(({ isRunning }) => isRunning);
      const currentReleases =
        runningReleases.length > 0
          ? runningReleases
          : serviceReleases.filter(
              ({ runsUntil }) => lastRunsUntil - runsUntil.getTime() < windowMs,
            );
      return {
        service,
        consumes: [...new Set(currentReleases.flatMap(({ consumes }) => consumes))],
        extraDelays: [
          ...new Set(currentReleases.flatMap(({ extraDelays = [] }) => extraDelays)),
        ],
      };
    },
  );
}

/**
 * Returns whether `subscriber` has a handler that a running release (deployed version) of the same service lacks, while
 * that release has a wildcard handler such as `order.*`. The wildcard handler might then take events that are meant for
 * the new handler.
 */
export const mayOverrideWildcard = (
  subscriber: Subscriber,
  releases: readonly Release[],
): boolean =>
  releases.some(
    ({ service, isRunning, handlerKeys = [] }) =>
      service === subscriber.service &&
      isRunning &&
      handlerKeys.some(isWildcard) &&
      subscriber.handlerKeys?.some((key) => !handlerKeys.includes(key)),
  );

/**
 * Maps each event pattern that a running release (deployed version) of the service handles to the time when the service
 * subscribed to it. That time can be before the handler was deployed, because any node that has the service's new
 * contract already binds the service's queue.
 */
export function findHandledPatterns(
  releases: readonly Release[],
  service: string,
): Map<string, Date> {
  const serviceReleases = releases.filter((release) => release.service === service);
  const findSubscribedSince = (pattern: string): Date => {
    const bindingReleases = serviceReleases.filter(({ consumes }) =>
      consumes.includes(pattern),
    );
    const wasAlwaysBoundWithHandler = bindingReleases.every(
      ({ handles }) => handles?.includes(pattern) ?? true,
    );
    const subscribedReleases = [
      ...serviceReleases.filter(({ handles }) => handles?.includes(pattern)),
      ...(wasAlwaysBoundWithHandler ? bindingReleases : []),
    ];
    return new Date(Math.min(...subscribedReleases.map(({ since }) => since.getTime())));
  };
  const patterns = serviceReleases.flatMap(({ isRunning, handles = [] }) =>
    isRunning ? handles : [],
  );
  return new Map(patterns.map((pattern) => [pattern, findSubscribedSince(pattern)]));
}
