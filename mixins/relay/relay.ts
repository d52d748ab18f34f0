/**
 * The relay publishes the outbox rows of a MongoDB deployment to `app.events` with confirms. Several relays compete for
 * a lease. Its holder runs a term: change stream, sweep, receipts and checkpoint.
 */
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { readDatabases } from "../installation/databases.ts";
import type { Hint } from "../outbox/commit-hints.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { Pause } from "../util/time/pause.ts";
import { newId } from "../util/values/ids.ts";
import { LeaderTerm, type LeaderTermStatus } from "./leader-term.ts";
import { Lease } from "./lease.ts";

export interface RelayOptions {
  backbone: Backbone;
  logger: Logger;
  nodeId: string;
  /** Databases whose `outbox` it publishes. Default: those of all services in the record. */
  databases?: readonly string[];
}

export interface RelayStatus {
  /** `standby`: another relay holds the lease, or this one can't reach RabbitMQ. */
  state: "stopped" | "standby" | "holder";
  holder: string | null;
  epoch: number | null;
  tenure: LeaderTermStatus | null;
  /** Why the holder's change stream does not work. */
  streamFault?: string;
}

export type Term = { epoch: number } & LeaderTermStatus & LeaderTerm["measures"];

export class Relay {
  readonly #options: RelayOptions;
  readonly #lease: Lease;
  #running = false;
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

  /** Can be started and stopped any number of times. */
  start(): void {
    if (this.#running) return;
    this.#running = true;
    this.#loop = this.#loop.then(() => this.#run());
  }

  /** Ends the term cleanly and releases the lease. */
  async stop(): Promise<void> {
    this.#running = false;
    this.#term?.end();
    this.#pause.wake();
    await this.#loop;
  }

  /** @returns false if this relay does not hold the lease */
  sweepNow(): boolean {
    this.#term?.sweepNow();
    return this.#term !== undefined;
  }

  /** undefined: this relay does not hold the lease. */
  get term(): Term | undefined {
    const term = this.#term;
    return term && { epoch: this.#lease.epoch, ...term.status(), ...term.measures };
  }

  hint(hint: Hint): void {
    this.#term?.hints?.add(hint);
  }

  async status(): Promise<RelayStatus> {
    const lease = await this.#lease.read();
    const state = !this.#running ? "stopped" : this.#term ? "holder" : "standby";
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
    while (this.#running) {
      try {
        const acquired = backbone.connection.connected && (await this.#lease.acquire());
        if (acquired) await this.#serve(acquired.token);
      } catch (error) {
        logger.warn(`Relay: ${messageOfError(error)}; trying again.`);
      }
      if (this.#running) await this.#pause.wait(backbone.settings.relay.leaseMs / 4);
    }
  }

  async #databases(): Promise<readonly string[]> {
    const { databases, backbone } = this.#options;
    return databases ?? [...new Set((await readDatabases(backbone)).values())];
  }

  /** A term has a fixed list of outboxes. The next one sweeps what a new service has written until then. */
  async #hasMore(known: readonly string[]): Promise<boolean> {
    const all = await this.#databases().catch(() => known);
    const added = all.filter((database) => !known.includes(database));
    if (added.length === 0) return false;
    this.#options.logger.info(
      `Relay: starts again, with the outbox of ${added.join(", ")}.`,
    );
    return true;
  }

  /**
   * Ends the term if RabbitMQ is gone, as another node may reach it. Two checks in a row must fail, so that a quick reconnect
   * keeps the lease.
   */
  #watchConnection(term: LeaderTerm): NodeJS.Timeout {
    const { backbone, logger } = this.#options;
    let misses = 0;
    return setInterval(() => {
      misses = backbone.connection.connected ? 0 : misses + 1;
      if (misses !== 2) return;
      logger.warn("Relay: gives up the lease, because RabbitMQ is not reachable.");
      term.end();
    }, backbone.settings.relay.leaseMs / 2);
  }

  /** @returns whether the term has ended because a new outbox has appeared, which the next term must watch */
  async #runTerm(token: unknown): Promise<boolean> {
    const { backbone, logger } = this.#options;
    const databases = await this.#databases();
    const lease = this.#lease;
    const term = new LeaderTerm({ backbone, logger, lease, databases, token });
    this.#term = term;
    logger.info(`Relay: holds the lease, epoch ${lease.epoch}.`);
    let isOutdated = false;
    const watching = setInterval(async () => {
      isOutdated = (await this.#hasMore(databases)) || isOutdated;
      if (isOutdated) term.end();
    }, backbone.settings.relay.leaseMs / 2);
    const connectionWatch = this.#watchConnection(term);
    try {
      if (this.#running) await term.run();
      return isOutdated;
    } finally {
      clearInterval(watching);
      clearInterval(connectionWatch);
      this.#term = undefined;
    }
  }

  async #serve(token: unknown): Promise<void> {
    const { logger } = this.#options;
    try {
      let held: { token: unknown } | false = { token };
      // The relay keeps its lease while it restarts for a new outbox, so that no health check finds the lease without a holder.
      while (held && (await this.#runTerm(held.token)))
        held = this.#running && this.#lease.valid && (await this.#lease.acquire());
    } finally {
      const hasLapsed = !this.#lease.valid;
      const releasing = this.#lease.release().catch(() => {});
      // After a lapse, MongoDB is probably slow, so the release is not awaited. If it arrives late, it can't end the next term,
      // because it names the old epoch.
      if (!hasLapsed) await releasing;
      logger.info(
        hasLapsed
          ? `Relay: its term ended, because the lease was not renewed in time. The next one lasts ${this.#lease.ms} ms.`
          : "Relay: its term ended.",
      );
    }
  }
}
