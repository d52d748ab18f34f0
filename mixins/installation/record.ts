/** The record of the installation in the relay's database: the releases that run, or ran last, of every service. */
import { createHash } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import type { Collection, Db } from "mongodb";
import type { Subscriber } from "../amqp/topology.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Settings } from "../options.ts";
import { InvalidInputError } from "../util/errors/errors.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { type Clock, DAY_MS } from "../util/time/clock.ts";
import { canonicalJson } from "../util/values/canonical.ts";
import {
  mayOverrideWildcard,
  mergeReleases,
  RELEASES,
  type Release,
} from "./releases.ts";

/** A release counts as running for this many heartbeats after its last one, so that it keeps its events over a restart. */
const GRACE_BEATS = 4;
/** A release that returns after this time is a new one, and does not get what was skipped meanwhile. */
const FORGET_MS = DAY_MS;
/** Whoever needs the record for every event reads it again after this many milliseconds. */
const STALE_MS = 1_000;
/** It also ends the wait for a majority. A start on a busy machine must not fail by it. */
const DEADLINE_MS = 30_000;
const IS_RUNNING = { $gt: ["$runsUntil", "$$NOW"] };

/** @param db the relay's */
export const readReleases = (db: Db): Promise<Release[]> =>
  withDeadline(DEADLINE_MS, (deadline) =>
    ownCollection(db, RELEASES)
      .aggregate<Release>([{ $set: { isRunning: IS_RUNNING } }], deadline)
      .toArray(),
  );

/** Its queues are not declared any more, so an operator can delete them. @throws InvalidInputError while it runs */
export async function retireService(db: Db, service: string): Promise<boolean> {
  const releases = ownCollection<Release>(db, RELEASES);
  const running = await releases.findOne({ service, $expr: IS_RUNNING });
  if (running)
    throw new InvalidInputError(
      `A node still runs ${service}, or has its contract. Stop it, and try again after ${running.runsUntil.toISOString()}.`,
    );
  return (await releases.deleteMany({ service })).deletedCount > 0;
}

export class InstallationRecord {
  readonly #db: Db;
  readonly #collection: Collection<Release>;
  readonly #layout: Pick<Release, "home" | "exchange" | "queuePrefix">;
  readonly #clock: Clock;
  readonly #beatMs: number;
  /** What this node runs, by service. */
  #own = new Map<string, Subscriber & { _id: string }>();
  #stored: readonly Release[] = [];
  /** When the read of `#stored` began, in monotonic milliseconds. */
  #readAt = Number.NEGATIVE_INFINITY;
  #heartbeat: NodeJS.Timeout | undefined;

  constructor(db: Db, { exchange, queues, relay }: Settings, clock: Clock) {
    this.#db = db;
    this.#collection = ownCollection(db, RELEASES);
    this.#layout = { home: db.databaseName, exchange, queuePrefix: queues.prefix };
    this.#clock = clock;
    this.#beatMs = 2 * relay.leaseMs;
  }

  /** As last read, about a heartbeat ago at most. */
  get releases(): readonly Release[] {
    return this.#stored.filter(
      (release) => release.home === this.#layout.home && this.#agrees(release),
    );
  }

  get subscribers(): Subscriber[] {
    return mergeReleases(this.releases, GRACE_BEATS * this.#beatMs);
  }

  /** The services that have consumed from these queues, also in the installation of which this one is a copy. */
  get consumers(): string[] {
    return this.#stored.flatMap((release) =>
      release.handles && this.#agrees(release) ? release.service : [],
    );
  }

  /** @param after a read that began after this monotonic time is recent enough */
  async refresh(after = performance.now()): Promise<void> {
    if (this.#readAt > after) return;
    const begun = performance.now();
    const stored = await readReleases(this.#db);
    if (begun < this.#readAt) return;
    this.#stored = stored;
    this.#readAt = begun;
  }

  refreshIfStale(): Promise<void> {
    return this.refresh(performance.now() - STALE_MS);
  }

  /** One relay publishes for all nodes, so they must agree on the names. @throws SetupError */
  refuseOtherLayout(): void {
    const { home } = this.#layout;
    const other = this.#stored.find(
      (release) => release.home === home && release.isRunning && !this.#agrees(release),
    );
    if (other)
      throw new SetupError(
        `By the record in ${home}, ${other.service} runs with the exchange ${other.exchange} and the queuePrefix "${other.queuePrefix}", which are not this node's`,
        `use the same, or give another application a \`database\` of its own; to change them, stop all nodes for ${(GRACE_BEATS * this.#beatMs) / 1000} s`,
      );
  }

  /** Records the releases of this node, and keeps them running until `leave` or `stop`. */
  async join(services: readonly Subscriber[]): Promise<void> {
    this.#own = new Map(services.map((one) => [one.service, this.#toRelease(one)]));
    await withDeadline(DEADLINE_MS, (deadline) =>
      this.#collection.deleteMany(
        {
          service: { $in: [...this.#own.keys()] },
          $expr: { $lt: ["$runsUntil", { $subtract: ["$$NOW", FORGET_MS] }] },
        },
        deadline,
      ),
    );
    await this.#beat({ isStart: true });
    // After the start, no other node may still give an event of ours to its wildcard.
    if (services.some((one) => mayOverrideWildcard(one, this.releases)))
      await delay(STALE_MS);
  }

  leave(service: string): void {
    this.#own.delete(service);
  }

  start(): void {
    // The relay and the consumers report an outage of MongoDB.
    this.#heartbeat ??= setInterval(
      () => this.#beat().catch(() => {}),
      this.#beatMs,
    ).unref();
  }

  stop(): void {
    clearInterval(this.#heartbeat);
    this.#heartbeat = undefined;
  }

  /** Writes whole documents, so that a lost or restored record fills again. */
  async #beat({ isStart = false } = {}): Promise<void> {
    const times = {
      since: { $ifNull: ["$since", this.#clock()] },
      startedAt: isStart ? "$$NOW" : { $ifNull: ["$startedAt", "$$NOW"] },
      runsUntil: { $add: ["$$NOW", GRACE_BEATS * this.#beatMs] },
    };
    const writes = [...this.#own.values()].map((release) => ({
      updateOne: {
        filter: { _id: release._id },
        update: [{ $replaceWith: { $mergeObjects: [{ $literal: release }, times] } }],
        upsert: true,
      },
    }));
    if (writes.length > 0)
      await withDeadline(DEADLINE_MS, (deadline) =>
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
      ...this.#layout,
    };
    const hash = createHash("sha256").update(canonicalJson(release)).digest("hex");
    return { _id: `${service}/${hash.slice(0, 16)}`, ...release };
  }

  #agrees({ exchange, queuePrefix }: Release): boolean {
    return exchange === this.#layout.exchange && queuePrefix === this.#layout.queuePrefix;
  }
}
