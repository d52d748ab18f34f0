/**
 * Versioned migrations of a service's database: forward only, in order, by one node at a time. Nodes of an earlier
 * version keep writing old documents during an upgrade, so a migration runs twice: before the first new node serves,
 * and after the last old one has gone (docs/operators/upgrades.md).
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Collection, Db } from "mongodb";
import type { Logger } from "../contracts/tools.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { newId } from "../util/values/ids.ts";
import { ownCollection } from "./own-collection.ts";

export const MIGRATIONS = "migrations";

type Log = Pick<Logger, "info" | "warn">;
/** Must change only documents that are still outdated: it is repeated after a crash, and runs while nodes serve. */
export type Migration = (db: Db, logger: Log) => Promise<void>;

/** Stored with the data, so a restored or emptied database tells the truth about itself. */
export interface MigrationState {
  _id: "state";
  /** Number of migrations that have run. */
  version: number;
  /** Number of migrations that have run again after the last node without them had gone. */
  settled: number;
  holder: string | null;
  leasedUntil: Date;
}
type Mark = "version" | "settled";

const STATE = { _id: "state" } as const;
const FREE = { holder: null, leasedUntil: new Date(0) };
/** A killed holder delays the next start by this time at most. MongoDB's clock measures it. */
const LEASE_MS = 3_000;
const LEASED = { leasedUntil: { $add: ["$$NOW", LEASE_MS] } };
const ASK_AGAIN_MS = 200;
const LOOK_MS = 5_000;
/**
 * The second run waits for this many checks in a row without an old node, because a stopping node leaves Moleculer's registry
 * before it has finished its work.
 */
const CALM_LOOKS = 6;

export class Migrations {
  readonly #states: Collection<MigrationState>;
  readonly #list: readonly Migration[];
  readonly #logger: Log;
  readonly #stop = new AbortController();
  #watching: Promise<void> | undefined;

  constructor(db: Db, list: readonly Migration[], logger: Log) {
    this.#states = ownCollection(db, MIGRATIONS);
    this.#list = list;
    this.#logger = logger;
  }

  /**
   * Resolves when this node or another has run all migrations. If none is missing, it costs one read.
   * @param oldest the smallest number of migrations that a running node of the service knows
   */
  async start(oldest: () => number, lookMs = LOOK_MS): Promise<void> {
    const { settled } = await this.#advance("version");
    if (settled > this.#list.length) await this.#unsettle(this.#list.length);
    this.#watching = this.#watch(oldest, lookMs);
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#watching;
  }

  async #watch(oldest: () => number, lookMs: number): Promise<void> {
    const timer = { signal: this.#stop.signal, ref: false };
    let calm = 0;
    while (await delay(lookMs, true, timer).catch(() => false)) {
      try {
        const known = oldest();
        calm = known < this.#list.length ? 0 : calm + 1;
        if (calm === 0) await this.#unsettle(known);
        if (calm === CALM_LOOKS) await this.#advance("settled");
      } catch (error) {
        calm = 0;
        this.#logger.warn(`Migrations will be tried again: ${messageOfError(error)}`);
      }
    }
  }

  async #unsettle(settled: number): Promise<void> {
    await this.#states.updateOne(STATE, { $min: { settled } });
  }

  async #advance(mark: Mark): Promise<MigrationState> {
    for (;;) {
      const state = await this.#read();
      const next = this.#list[state[mark]];
      if (!next || this.#stop.signal.aborted) return state;
      if (!(await this.#runLeased(next, mark, state[mark]))) await delay(ASK_AGAIN_MS);
    }
  }

  async #read(): Promise<MigrationState> {
    const state = await this.#states.findOne(STATE);
    if (state) return state;
    const first = { version: 0, settled: 0, ...FREE };
    await this.#states.updateOne(STATE, { $setOnInsert: first }, { upsert: true });
    return { ...STATE, ...first };
  }

  /** @returns false if another node is running this migration, or has just done so */
  async #runLeased(migration: Migration, mark: Mark, done: number): Promise<boolean> {
    const states = this.#states;
    const due = { ...STATE, [mark]: done };
    const held = { ...STATE, holder: newId() };
    const { matchedCount } = await states.updateOne(
      { ...due, $expr: { $lte: ["$leasedUntil", "$$NOW"] } },
      [{ $set: { holder: held.holder, ...LEASED } }],
    );
    if (matchedCount === 0) return false;
    // A lost lease only means that another node does the same work.
    const renew = () => states.updateOne(held, [{ $set: LEASED }]).catch(() => {});
    const renewals = setInterval(renew, LEASE_MS / 3);
    await migration(states.db, this.#logger).finally(() => clearInterval(renewals));
    await states.updateOne(due, { $set: { [mark]: done + 1, ...FREE } });
    return true;
  }
}
