/**
 * Describes the releases (deployed versions) of each service, and derives from them which events the service subscribes
 * to and handles.
 */

import { isWildcard } from "../amqp/names.ts";
import type { Subscriber } from "../amqp/topology.ts";
import { groupBy } from "../util/values/records.ts";

export const RELEASES = "service_releases";

/**
 * A deployed version of a service. Nodes with the same subscriptions, handler keys and retry delays count as running
 * the same release.
 */
export interface Release extends Subscriber {
  readonly _id: string;
  /**
   * The name of the relay's database when this entry was written. It differs from the current name if a backup was
   * restored under other names.
   */
  readonly home: string;
  readonly exchange: string;
  readonly queuePrefix: string;
  /**
   * When the release first started, by the node's clock. The same clock dates the records of handled and skipped
   * events.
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
 * Returns each service with the combined subscriptions of its running releases. If none is running, the releases that
 * stopped within `windowMs` of its last release are used.
 */
export function mergeReleases(
  releases: readonly Release[],
  windowMs: number,
): Subscriber[] {
  return [...groupBy(releases, ({ service }) => service)].map(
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
 * Returns whether the service has a new handler, while another running release has a wildcard handler that might take
 * the same events.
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
 * Returns the event patterns that the running releases of a service handle, each with the time since which the service
 * has subscribed to it. That time can be before the handler first ran, because any node with the service's new contract
 * binds the queue.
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
    const cameWithHandler = bindingReleases.every(
      ({ handles }) => handles?.includes(pattern) ?? true,
    );
    const subscribedReleases = [
      ...serviceReleases.filter(({ handles }) => handles?.includes(pattern)),
      ...(cameWithHandler ? bindingReleases : []),
    ];
    return new Date(Math.min(...subscribedReleases.map(({ since }) => since.getTime())));
  };
  const patterns = serviceReleases.flatMap(({ isRunning, handles = [] }) =>
    isRunning ? handles : [],
  );
  return new Map(patterns.map((pattern) => [pattern, findSubscribedSince(pattern)]));
}
