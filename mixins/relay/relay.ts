/**
 * The relay publishes the outbox rows of a MongoDB deployment to an exchange (by default `app.events`), with publisher
 * confirms. Several relays compete for a lease, a lock in MongoDB that expires. Only its holder, the leader, publishes.
 * The time during which a relay leads is called a term.
 */
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../base/contracts/tools.ts";
import { messageOfError } from "../base/util/errors/failure.ts";
import { Pause } from "../base/util/time/pause.ts";
import { newId } from "../base/util/values/ids.ts";
import { readDatabases } from "../installation/databases.ts";
import type { Hint } from "../outbox/commit-hints.ts";
import { LeaderTerm, type LeaderTermStatus } from "./leader-term.ts";
import { Lease } from "./lease.ts";

export interface RelayOptions {
  backbone: Backbone;
  logger: Logger;
  nodeId: string;
  /**
   * The databases whose `outbox` this relay publishes. By default, these are the databases of all registered services.
   */
  databases?: readonly string[];
}

export interface RelayStatus {
  /**
   * `holder` means that this relay holds the lease and publishes. `standby` means that another relay holds it, or that
   * RabbitMQ is unreachable.
   */
  state: "stopped" | "standby" | "holder";
  holder: string | null;
  epoch: number | null;
  /** The counters of this relay since it became the leader, or null if it is not the leader. */
  tenure: LeaderTermStatus | null;
  /** Why the change stream of the publishing relay does not work. */
  streamFault?: string;
}

export type TermSnapshot = { epoch: number } & LeaderTermStatus &
  LeaderTerm["healthInputs"];

export class Relay {
  readonly #options: RelayOptions;
  readonly #lease: Lease;
  #isRunning = false;
  #loop: Promise<void> = Promise.resolve();
  #term: LeaderTerm | undefined;
  readonly #pause = new Pause();

  constructor(options: RelayOptions) {
    const { backbone, nodeId } = options;
    const { client, settings } = backbone;
    this.#options = options;
    const database = backbone.database("relay").databaseName;
    this.#lease = new Lease({
      client,
      database,
      holder: `${nodeId}/${newId()}`,
      leaseMs: settings.relay.leaseMs,
    });
  }

  /**
   * Starts competing for the lease, which allows one relay to publish. The relay can be started and stopped any number
   * of times.
   */
  start(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#loop = this.#loop.then(() => this.#run());
  }

  /** Stops publishing cleanly, and releases the lease so that another relay can take over. */
  async stop(): Promise<void> {
    this.#isRunning = false;
    this.#term?.end();
    this.#pause.wake();
    await this.#loop;
  }

  /**
   * Starts a sweep, which searches the outboxes for unpublished rows.
   * @returns false if this relay is not the leader, in which case nothing happens
   */
  sweepNow(): boolean {
    this.#term?.sweepNow();
    return this.#term !== undefined;
  }

  /** The state of this relay's current term as the leader, or undefined if it is not the leader. */
  get term(): TermSnapshot | undefined {
    const term = this.#term;
    return term && { epoch: this.#lease.epoch, ...term.status(), ...term.healthInputs };
  }

  hint(hint: Hint): void {
    this.#term?.hints?.add(hint);
  }

  async status(): Promise<RelayStatus> {
    const lease = await this.#lease.read();
    const state = !this.#isRunning ? "stopped" : this.#term ? "holder" : "standby";
    return {
      state,
      holder: lease?.holder ?? null,
      epoch: lease?.epoch ?? null,
      tenure: this.#term?.status() ?? null,
      ...(lease?.report?.streamFault && { streamFault: lease.report.streamFault }),
    };
  }

  async #run(): Promise<void> {
    const { backbone, logger } = this.#options;
    while (this.#isRunning) {
      try {
        const acquiredLease =
          backbone.connection.connected && (await this.#lease.acquire());
        if (acquiredLease) await this.#runAsLeader(acquiredLease.token);
      } catch (error) {
        logger.warn(`Relay: ${messageOfError(error)}; trying again.`);
      }
      if (this.#isRunning) await this.#pause.wait(backbone.settings.relay.leaseMs / 4);
    }
  }

  async #listDatabases(): Promise<readonly string[]> {
    const { databases, backbone } = this.#options;
    return databases ?? [...new Set((await readDatabases(backbone)).values())];
  }

  /**
   * Returns whether a service with a new database has appeared. The leader watches a fixed list of outboxes, so it must
   * then restart. After the restart, it searches the new outbox for the rows that were written in the meantime.
   */
  async #hasNewOutbox(watchedDatabases: readonly string[]): Promise<boolean> {
    const currentDatabases = await this.#listDatabases().catch(() => watchedDatabases);
    const newDatabases = currentDatabases.filter(
      (database) => !watchedDatabases.includes(database),
    );
    if (newDatabases.length === 0) return false;
    this.#options.logger.info(
      `Relay: starts again, with the outbox of ${newDatabases.join(", ")}.`,
    );
    return true;
  }

  /**
   * Makes this relay give up the leadership if it can't reach RabbitMQ, because another node may still reach it. Two
   * checks in a row must fail, so that a quick reconnect does not cause a change of leader.
   */
  #watchConnection(term: LeaderTerm): NodeJS.Timeout {
    const { backbone, logger } = this.#options;
    let failedChecks = 0;
    return setInterval(() => {
      failedChecks = backbone.connection.connected ? 0 : failedChecks + 1;
      if (failedChecks !== 2) return;
      logger.warn("Relay: gives up the lease, because RabbitMQ is not reachable.");
      term.end();
    }, backbone.settings.relay.leaseMs / 2);
  }

  /**
   * Publishes as the leader for one term, which lasts until this relay stops, loses its lease, or must restart.
   * @returns true if the term has ended because a new service's outbox has appeared, which the next term must watch
   */
  async #runTerm(token: unknown): Promise<boolean> {
    const { backbone, logger } = this.#options;
    const databases = await this.#listDatabases();
    const lease = this.#lease;
    const term = new LeaderTerm({ backbone, logger, lease, databases, token });
    this.#term = term;
    logger.info(`Relay: holds the lease, epoch ${lease.epoch}.`);
    let isOutdated = false;
    const outboxWatch = setInterval(async () => {
      isOutdated = (await this.#hasNewOutbox(databases)) || isOutdated;
      if (isOutdated) term.end();
    }, backbone.settings.relay.leaseMs / 2);
    const connectionWatch = this.#watchConnection(term);
    try {
      if (this.#isRunning) await term.run();
      return isOutdated;
    } finally {
      clearInterval(outboxWatch);
      clearInterval(connectionWatch);
      this.#term = undefined;
    }
  }

  async #runAsLeader(token: unknown): Promise<void> {
    const { logger } = this.#options;
    try {
      let acquiredLease: { token: unknown } | false = { token };
      // The relay keeps its lease while it restarts to watch a new outbox, so that a health check never finds the lease
      // without a holder.
      while (acquiredLease && (await this.#runTerm(acquiredLease.token)))
        acquiredLease =
          this.#isRunning && this.#lease.valid && (await this.#lease.acquire());
    } finally {
      const hasExpired = !this.#lease.valid;
      const releasePromise = this.#lease.release().catch(() => {});
      // If the lease has expired, MongoDB is probably slow, so the release is not awaited. A late release can't affect
      // a newer lease, because its filter contains the old fencing token (`epoch`).
      if (!hasExpired) await releasePromise;
      logger.info(
        hasExpired
          ? `Relay: its term ended, because the lease was not renewed in time. The next one lasts ${this.#lease.ms} ms.`
          : "Relay: its term ended.",
      );
    }
  }
}
