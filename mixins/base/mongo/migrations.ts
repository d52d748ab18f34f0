/**
 * Runs the versioned migrations of a service's database. They run forward only, in order, and on one node at a time.
 *
 * During a rolling upgrade, old nodes keep writing documents in the old format. So each migration runs twice: before
 * the first new node serves requests, and again after the last old node has stopped (docs/operators/upgrades.md).
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Collection, Db } from "mongodb";
import type { Logger } from "../contracts/tools.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { newId } from "../util/values/ids.ts";
import { libraryCollection } from "./library-collection.ts";

export const MIGRATIONS = "migrations";

type MigrationLogger = Pick<Logger, "info" | "warn">;
/**
 * A migration must change only documents that still have the old format, because it runs more than once, and also while
 * nodes serve requests.
 */
export type Migration = (db: Db, logger: MigrationLogger) => Promise<void>;

/**
 * The progress of the migrations. It is stored in the service's own database, so it stays correct when that database is
 * restored or emptied.
 */
export interface MigrationState {
  _id: "state";
  /**
   * The number of migrations that have run for the first time. Each migration runs twice, to convert what old nodes
   * write during a rolling upgrade.
   */
  version: number;
  /**
   * The number of migrations that have also had their second run, which follows when the last node of an older release
   * has stopped.
   */
  settled: number;
  /** Identifies the holder of the lease, a lock that expires at `leasedUntil`. Only the holder runs a migration. */
  holder: string | null;
  leasedUntil: Date;
}
type CounterName = "version" | "settled";

const STATE_FILTER = { _id: "state" } as const;
const RELEASED_LEASE = { holder: null, leasedUntil: new Date(0) };
/**
 * The duration of the migration lock (lease), by MongoDB's clock. If its holder crashes, other nodes wait at most this
 * long.
 */
const LEASE_MS = 3_000;
const LEASE_EXTENSION = { leasedUntil: { $add: ["$$NOW", LEASE_MS] } };
const LEASE_RETRY_MS = 200;
const CHECK_INTERVAL_MS = 5_000;
/**
 * Each migration runs a second time once no node of an older release is left. This many consecutive checks must have
 * found no such node. One check is not enough, because a stopping node leaves Moleculer's registry before it has
 * finished its work.
 */
const REQUIRED_CLEAN_CHECKS = 6;

export class Migrations {
  readonly #states: Collection<MigrationState>;
  readonly #migrations: readonly Migration[];
  readonly #logger: MigrationLogger;
  readonly #stop = new AbortController();
  #watching: Promise<void> | undefined;

  constructor(db: Db, migrations: readonly Migration[], logger: MigrationLogger) {
    this.#states = libraryCollection(db, MIGRATIONS);
    this.#migrations = migrations;
    this.#logger = logger;
  }

  /**
   * Runs the missing migrations, and resolves when this node or another node has run them all. If none is missing, it
   * costs one read.
   * @param getLowestVersion returns the number of migrations that the oldest running release of the service has
   */
  async start(
    getLowestVersion: () => number,
    checkIntervalMs = CHECK_INTERVAL_MS,
  ): Promise<void> {
    const { settled: secondRunCount } = await this.#runPending("version");
    if (secondRunCount > this.#migrations.length)
      await this.#requireSecondRun(this.#migrations.length);
    this.#watching = this.#watchForOldNodes(getLowestVersion, checkIntervalMs);
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#watching;
  }

  async #watchForOldNodes(
    getLowestVersion: () => number,
    checkIntervalMs: number,
  ): Promise<void> {
    const timerOptions = { signal: this.#stop.signal, ref: false };
    let cleanChecks = 0;
    while (await delay(checkIntervalMs, true, timerOptions).catch(() => false)) {
      try {
        const lowestVersion = getLowestVersion();
        cleanChecks = lowestVersion < this.#migrations.length ? 0 : cleanChecks + 1;
        if (cleanChecks === 0) await this.#requireSecondRun(lowestVersion);
        if (cleanChecks === REQUIRED_CLEAN_CHECKS) await this.#runPending("settled");
      } catch (error) {
        cleanChecks = 0;
        this.#logger.warn(`Migrations will be tried again: ${messageOfError(error)}`);
      }
    }
  }

  async #requireSecondRun(secondRunCount: number): Promise<void> {
    await this.#states.updateOne(STATE_FILTER, { $min: { settled: secondRunCount } });
  }

  async #runPending(counter: CounterName): Promise<MigrationState> {
    for (;;) {
      const state = await this.#loadState();
      const migration = this.#migrations[state[counter]];
      if (!migration || this.#stop.signal.aborted) return state;
      if (!(await this.#runUnderLease(migration, counter, state[counter])))
        await delay(LEASE_RETRY_MS);
    }
  }

  async #loadState(): Promise<MigrationState> {
    const state = await this.#states.findOne(STATE_FILTER);
    if (state) return state;
    const initialState = { version: 0, settled: 0, ...RELEASED_LEASE };
    await this.#states.updateOne(
      STATE_FILTER,
      { $setOnInsert: initialState },
      { upsert: true },
    );
    return { ...STATE_FILTER, ...initialState };
  }

  /**
   * Takes the lease, runs one migration, and increases the counter.
   * @returns false if another node is running this migration, or has just run it
   */
  async #runUnderLease(
    migration: Migration,
    counter: CounterName,
    completedCount: number,
  ): Promise<boolean> {
    const states = this.#states;
    const pendingFilter = { ...STATE_FILTER, [counter]: completedCount };
    const leaseFilter = { ...STATE_FILTER, holder: newId() };
    const { matchedCount } = await states.updateOne(
      { ...pendingFilter, $expr: { $lte: ["$leasedUntil", "$$NOW"] } },
      [{ $set: { holder: leaseFilter.holder, ...LEASE_EXTENSION } }],
    );
    if (matchedCount === 0) return false;
    // A failed renewal is ignored. If the lease expires, another node only repeats the migration, which is harmless.
    const renew = () =>
      states.updateOne(leaseFilter, [{ $set: LEASE_EXTENSION }]).catch(() => {});
    const renewals = setInterval(renew, LEASE_MS / 3);
    await migration(states.db, this.#logger).finally(() => clearInterval(renewals));
    await states.updateOne(pendingFilter, {
      $set: { [counter]: completedCount + 1, ...RELEASED_LEASE },
    });
    return true;
  }
}
