/**
 * Keeps the list of each service's releases in the relay's database. A release is a version of a service with its
 * subscriptions and handlers. Nodes send heartbeats for their releases, so the list shows which releases are running,
 * and which ran last.
 */
import { createHash } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import type { Collection, Db } from "mongodb";
import type { Subscriber } from "../base/amqp/topology.ts";
import { withDeadline } from "../base/mongo/deadline.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { InvalidInputError } from "../base/util/errors/errors.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import { type Clock, DAY_MS } from "../base/util/time/clock.ts";
import { canonicalJson } from "../base/util/values/canonical.ts";
import type { Settings } from "../options.ts";
import {
  mayOverrideWildcard,
  mergeReleases,
  RELEASES,
  type Release,
} from "./releases.ts";

/**
 * A release (a deployed version of a service) counts as running for this many heartbeat intervals after its last
 * heartbeat. So during a restart, other releases still leave its events to it.
 */
const GRACE_HEARTBEATS = 4;
/**
 * If a release (a deployed version of a service) starts again after being down for this long, it counts as new. The
 * events that the service skipped in the meantime, because only this release handles them, are then not resent.
 */
const RELEASE_EXPIRY_MS = DAY_MS;
/** How long `refreshIfStale` uses the cached list of releases before it reads the list again. */
const CACHE_MS = 1_000;
/**
 * The time limit of each query, including the wait for a majority of the replica set. It is long, so that a start on a
 * busy machine does not fail.
 */
const QUERY_TIMEOUT_MS = 30_000;
const IS_RUNNING = { $gt: ["$runsUntil", "$$NOW"] };

/**
 * Loads the stored releases of all services, and computes whether each release is running.
 * @param db the relay's database
 */
export const readReleases = (db: Db): Promise<Release[]> =>
  withDeadline(QUERY_TIMEOUT_MS, (deadline) =>
    libraryCollection(db, RELEASES)
      .aggregate<Release>([{ $set: { isRunning: IS_RUNNING } }], deadline)
      .toArray(),
  );

/**
 * Deletes a service's stored releases, so that nodes stop recreating its queues and an operator can delete them.
 * @returns whether the service had any stored release
 * @throws InvalidInputError if a running node still has the service or its contract
 */
export async function retireService(db: Db, service: string): Promise<boolean> {
  const releases = libraryCollection<Release>(db, RELEASES);
  const runningRelease = await releases.findOne({ service, $expr: IS_RUNNING });
  if (runningRelease)
    throw new InvalidInputError(
      `A node still runs ${service}, or has its contract. Stop it, and try again after ${runningRelease.runsUntil.toISOString()}.`,
    );
  return (await releases.deleteMany({ service })).deletedCount > 0;
}

export class ReleaseRegistry {
  readonly #db: Db;
  readonly #collection: Collection<Release>;
  readonly #installationNames: Pick<Release, "home" | "exchange" | "queuePrefix">;
  readonly #clock: Clock;
  readonly #heartbeatMs: number;
  /** The releases (deployed versions of services) that this node runs, by service name. */
  #localReleases = new Map<string, Subscriber & { _id: string }>();
  #storedReleases: readonly Release[] = [];
  /** When the query that loaded `#storedReleases` began, by `performance.now()`. */
  #readAt = Number.NEGATIVE_INFINITY;
  #heartbeat: NodeJS.Timeout | undefined;

  constructor(db: Db, { exchange, queues, relay }: Settings, clock: Clock) {
    this.#db = db;
    this.#collection = libraryCollection(db, RELEASES);
    this.#installationNames = {
      home: db.databaseName,
      exchange,
      queuePrefix: queues.prefix,
    };
    this.#clock = clock;
    this.#heartbeatMs = 2 * relay.leaseMs;
  }

  /**
   * The releases (deployed versions) of all services that use this node's relay database, exchange and queue prefix.
   * The list is cached, and is normally at most one heartbeat interval old.
   */
  get releases(): readonly Release[] {
    return this.#storedReleases.filter(
      (release) =>
        release.home === this.#installationNames.home && this.#hasSameNames(release),
    );
  }

  get subscribers(): Subscriber[] {
    return mergeReleases(this.releases, GRACE_HEARTBEATS * this.#heartbeatMs);
  }

  /**
   * The names of the services that have run as consumers with this node's exchange and queue prefix. If the database
   * was restored from another installation's backup, this includes that installation's services.
   */
  get consumers(): string[] {
    return this.#storedReleases.flatMap((release) =>
      release.handles && this.#hasSameNames(release) ? release.service : [],
    );
  }

  /**
   * Reloads the list of releases from MongoDB.
   * @param freshAfter the list is not reloaded if its last query began after this `performance.now()` time
   */
  async refresh(freshAfter = performance.now()): Promise<void> {
    if (this.#readAt > freshAfter) return;
    const startedAt = performance.now();
    const storedReleases = await readReleases(this.#db);
    if (startedAt < this.#readAt) return;
    this.#storedReleases = storedReleases;
    this.#readAt = startedAt;
  }

  refreshIfStale(): Promise<void> {
    return this.refresh(performance.now() - CACHE_MS);
  }

  /**
   * Checks that all running nodes use the same exchange and queue prefix, because one relay publishes for all of them.
   * @throws SetupError if a running node uses other names
   */
  refuseOtherLayout(): void {
    const { home: relayDatabaseName } = this.#installationNames;
    const conflictingRelease = this.#storedReleases.find(
      (release) =>
        release.home === relayDatabaseName &&
        release.isRunning &&
        !this.#hasSameNames(release),
    );
    if (conflictingRelease)
      throw new SetupError(
        `By the record in ${relayDatabaseName}, ${conflictingRelease.service} runs with the exchange ${conflictingRelease.exchange} and the queuePrefix "${conflictingRelease.queuePrefix}", which are not this node's`,
        `use the same, or give another application a \`database\` of its own; to change them, stop all nodes for ${(GRACE_HEARTBEATS * this.#heartbeatMs) / 1000} s`,
      );
  }

  /**
   * Stores which version (release) of each of these services this node runs. Heartbeats keep the releases marked as
   * running until `leave` or `stop` is called.
   */
  async join(services: readonly Subscriber[]): Promise<void> {
    this.#localReleases = new Map(
      services.map((subscriber) => [subscriber.service, this.#toRelease(subscriber)]),
    );
    await withDeadline(QUERY_TIMEOUT_MS, (deadline) =>
      this.#collection.deleteMany(
        {
          service: { $in: [...this.#localReleases.keys()] },
          $expr: { $lt: ["$runsUntil", { $subtract: ["$$NOW", RELEASE_EXPIRY_MS] }] },
        },
        deadline,
      ),
    );
    await this.#writeHeartbeat({ isStart: true });
    // Wait until the other nodes' cached lists of running releases have expired, so that they know about this one.
    // Otherwise an older release could pass an event to its handler for `order.*`, although this release has one for
    // `order.paid`.
    if (services.some((subscriber) => mayOverrideWildcard(subscriber, this.releases)))
      await delay(CACHE_MS);
  }

  leave(service: string): void {
    this.#localReleases.delete(service);
  }

  start(): void {
    // Errors are not logged, because the relay and the consumers already report a MongoDB outage.
    this.#heartbeat ??= setInterval(
      () => this.#writeHeartbeat().catch(() => {}),
      this.#heartbeatMs,
    ).unref();
  }

  stop(): void {
    clearInterval(this.#heartbeat);
    this.#heartbeat = undefined;
  }

  /**
   * Marks this node's releases as running, and reloads the list. It writes whole documents, so that they come back if
   * the collection was lost or restored.
   */
  async #writeHeartbeat({ isStart = false } = {}): Promise<void> {
    const times = {
      since: { $ifNull: ["$since", this.#clock()] },
      startedAt: isStart ? "$$NOW" : { $ifNull: ["$startedAt", "$$NOW"] },
      runsUntil: { $add: ["$$NOW", GRACE_HEARTBEATS * this.#heartbeatMs] },
    };
    const writes = [...this.#localReleases.values()].map((release) => ({
      updateOne: {
        filter: { _id: release._id },
        update: [{ $replaceWith: { $mergeObjects: [{ $literal: release }, times] } }],
        upsert: true,
      },
    }));
    if (writes.length > 0)
      await withDeadline(QUERY_TIMEOUT_MS, (deadline) =>
        this.#collection.bulkWrite(writes, deadline),
      );
    await this.refresh();
  }

  #toRelease({
    service,
    consumes,
    extraDelays = [],
    handles,
    handlerKeys,
  }: Subscriber): Subscriber & { _id: string } {
    const release = {
      service,
      consumes,
      extraDelays,
      ...(handles && { handles }),
      ...(handlerKeys && { handlerKeys }),
      ...this.#installationNames,
    };
    const hash = createHash("sha256").update(canonicalJson(release)).digest("hex");
    return { _id: `${service}/${hash.slice(0, 16)}`, ...release };
  }

  #hasSameNames({ exchange, queuePrefix }: Release): boolean {
    return (
      exchange === this.#installationNames.exchange &&
      queuePrefix === this.#installationNames.queuePrefix
    );
  }
}
