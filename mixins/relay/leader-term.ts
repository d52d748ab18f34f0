/** The time from taking the lease to losing or releasing it. */

import { setTimeout as delay } from "node:timers/promises";
import type { ResumeToken } from "mongodb";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { isSharded } from "../mongo/sharding.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { deferred } from "../util/values/deferred.ts";
import { BacklogAge } from "./backlog-age.ts";
import {
  ChangeStreamReader,
  type Insert,
  isFromBackup,
  type StreamFault,
} from "./change-stream-reader.ts";
import { HintedRowPublisher } from "./hinted-row-publisher.ts";
import { startLeaderTasks } from "./leader-tasks.ts";
import type { Lease } from "./lease.ts";
import { RowPublisher } from "./row-publisher.ts";
import { STALLED_MS, SweepBarriers } from "./sweep-barriers.ts";
import { Horizon, SweepRange } from "./sweep-range.ts";
import { SweepScheduler } from "./sweep-scheduler.ts";

export interface LeaderTermOptions {
  backbone: Backbone;
  logger: Logger;
  lease: Lease;
  databases: readonly string[];
  /** Saved by the previous holder. undefined: start now and sweep all older rows. */
  token: ResumeToken | undefined;
}

export interface LeaderTermStatus {
  /** Published, but not confirmed. */
  inFlight: number;
  /** Confirmed, but without a receipt. */
  unmarked: number;
  /** Read from the change stream, but not finished. */
  pending: number;
  published: number;
  returned: number;
  failed: number;
  swept: number;
  /** Routing keys of rows that wait because a queue refuses them. */
  refusedKeys: string[];
  /** Positions of the change stream that were skipped after repeated failures. */
  lostPlaces: number;
  /** Seconds since the change stream last made progress. */
  streamStalledSeconds: number;
  /** Age of the oldest waiting row in seconds. 0: none is waiting. */
  oldestWaitingSeconds: number;
  /** Publishable rows are waiting, and nothing was published for a while. */
  stalled: boolean;
  blocked: boolean;
}

/** Interval for saving the checkpoint. */
const SAVE_MS = 250;
/** Interval for checking waiting rows. */
const WAITING_MS = 5_000;
/** Maximum wait for confirms and receipts at the end of a term. Shorter than the lease. */
const FINISH_MS = 3_000;

export class LeaderTerm {
  /** Only on a sharded cluster. */
  readonly hints: HintedRowPublisher | undefined;
  readonly #options: LeaderTermOptions;
  readonly #rowPublisher: RowPublisher;
  readonly #sweeps: SweepScheduler;
  readonly #barriers = new SweepBarriers(() => this.#stream.stalledMs);
  readonly #backlog: BacklogAge;
  readonly #stream: ChangeStreamReader;
  #ended = false;
  readonly #end = deferred<void>();
  /** The last saved watermark. */
  #savedAt: ResumeToken | undefined;
  readonly #range: SweepRange;

  constructor(options: LeaderTermOptions) {
    const { backbone, logger, databases, token } = options;
    const { client } = backbone;
    this.#options = options;
    this.#backlog = new BacklogAge({ client, databases, clock: backbone.clock });
    const rowPublisher = new RowPublisher(options, this.#backlog);
    this.#rowPublisher = rowPublisher;
    const mayGoOn = (): boolean => this.#mayGoOn;
    const relayDatabase = backbone.database("relay").databaseName;
    this.#stream = new ChangeStreamReader({
      client,
      logger,
      databases: [...databases, relayDatabase],
      token,
      mayGoOn,
      room: () => (rowPublisher.window.hasRoom ? undefined : rowPublisher.window.room()),
      onInsert: (change) => this.#onInsert(change),
      onLost: () => this.#onLost(),
    });
    if (isSharded(client))
      this.hints = new HintedRowPublisher({
        backbone,
        databases,
        room: (database) =>
          rowPublisher.window
            .room()
            .then(() => mayGoOn() && !rowPublisher.window.isHeldBack(database)),
        publish: (database, row) =>
          rowPublisher.carryOut(rowPublisher.pipeline.swept(row._id), database, row),
      });
    this.#range = new SweepRange(
      new Horizon(),
      () => performance.now(),
      token !== undefined,
    );
    this.#sweeps = new SweepScheduler({
      client,
      databases,
      relayDatabase,
      rowPublisher,
      logger,
      range: this.#range,
      onRow: (database) => this.#backlog.noticed(database),
      barrierPassed: (id) => this.#barriers.wait(id),
      mayGoOn,
    });
  }

  /** Runs until `end` is called or the lease is lost. */
  async run(): Promise<void> {
    const { backbone, lease } = this.#options;
    const { publisher } = this.#rowPublisher;
    publisher.start();
    const timers = [
      setInterval(() => void this.#renew(), lease.ms / 3),
      setInterval(() => void this.#save(), SAVE_MS),
      setInterval(() => void this.#backlog.look(this.#isUpToDate), WAITING_MS),
      ...this.#sweeps.startTimers(
        backbone.settings.relay.sweepMs,
        () => this.#stream.stalledMs,
      ),
      ...startLeaderTasks({ ...this.#options, publisher, mayGoOn: () => this.#mayGoOn }),
    ];
    if (this.#options.token === undefined) this.#rowPublisher.pipeline.beginAnew();
    try {
      await this.#stream.begin();
      // The sweep starts only when the stream has its starting point, so that every row is seen by one of them.
      this.#sweeps.run();
      // Does not wait for a read on a hanging server.
      await Promise.race([this.#stream.read(), this.#end.promise]);
    } finally {
      for (const timer of timers) clearInterval(timer);
      this.#stream.close();
      await this.#finish();
    }
  }

  end(): void {
    this.#ended = true;
    this.#end.resolve();
    this.#barriers.close("the term ended");
    this.#stream.close();
    this.#rowPublisher.window.end();
  }

  sweepNow(): void {
    this.#sweeps.run();
  }

  get measures(): { backlog: BacklogAge; streamFault: StreamFault | undefined } {
    return { backlog: this.#backlog, streamFault: this.#stream.fault };
  }

  status(): LeaderTermStatus {
    return {
      inFlight: this.#rowPublisher.publisher.inFlight,
      unmarked: this.#rowPublisher.window.receipts.pending,
      pending: this.#rowPublisher.pipeline.pending,
      ...this.#rowPublisher.outcomes.counts,
      refusedKeys: this.#rowPublisher.outcomes.refusals.routingKeys,
      lostPlaces: this.#stream.lostPlaces,
      streamStalledSeconds: Math.round(this.#stream.stalledMs / 1000),
      oldestWaitingSeconds: this.#backlog.oldestSeconds,
      stalled: this.#backlog.isStalled,
      blocked: this.#options.backbone.connection.blocked,
    };
  }

  /** Ends the term if the lease has lapsed. */
  get #mayGoOn(): boolean {
    if (!this.#ended && !this.#options.lease.valid) this.end();
    return !this.#ended;
  }

  /** The change stream has handed over every row that was committed. */
  get #isUpToDate(): boolean {
    return (
      this.#stream.idleToken !== undefined && this.#stream.stalledMs < STALLED_MS / 2
    );
  }

  #onInsert(change: Insert): void {
    const { _id: token, fullDocument: row, ns } = change;
    if (row.fence) {
      this.#barriers.passed(row._id);
      return this.#rowPublisher.pipeline.passed(token);
    }
    // Most rows of a restored backup were published already, so they are skipped here. The sweep finds those that were not.
    if (isFromBackup(change)) this.#range.startOver();
    else if (!row.failed) return this.#onRow(token, ns.db, row);
    this.#rowPublisher.pipeline.passed(token);
  }

  #onRow(token: ResumeToken, database: string, row: OutboxRow): void {
    this.#backlog.noticed(database);
    if (this.#rowPublisher.window.isHeldBack(database))
      return this.#rowPublisher.pipeline.leaveToSweep();
    const wasHinted = this.hints?.claim(row._id) === false;
    if (wasHinted && !this.#rowPublisher.pipeline.isInProgress(row._id))
      return this.#rowPublisher.pipeline.passed(token);
    this.#rowPublisher.carryOut(
      this.#rowPublisher.pipeline.read(token, row._id),
      database,
      row,
    );
  }

  async #onLost(): Promise<void> {
    this.#rowPublisher.pipeline.beginAnew();
    this.#range.startOver();
    await this.#options.lease.forgetToken();
    // Barriers sent before this moment will never arrive.
    this.#barriers.cut("the change stream starts again");
    void this.#sweeps.runNext();
  }

  async #renew(): Promise<void> {
    if (!this.#mayGoOn) return;
    const { lease, logger } = this.#options;
    const token = this.#rowPublisher.pipeline.safeToken(this.#stream.idleToken);
    const { fault } = this.#stream;
    const report = {
      stalled: this.#backlog.isStalled,
      oldestWaitingSeconds: this.#backlog.oldestSeconds,
      refusedKeys: this.#rowPublisher.outcomes.refusals.routingKeys,
      streamFault: fault && `${fault.message}. Remedy: ${fault.remedy}.`,
    };
    try {
      if (await lease.renew(token, report)) return;
      logger.warn("Relay: another replica holds the lease now.");
    } catch (error) {
      if (lease.valid) return;
      logger.warn(
        `Relay: the lease could not be renewed in time (${messageOfError(error)}).`,
      );
    }
    this.end();
  }

  /** Saves the checkpoint between the regular renewals of the lease, if it has advanced since the last save. */
  async #save(): Promise<void> {
    const passed = this.#rowPublisher.pipeline.passedToken;
    if (!passed || passed === this.#savedAt || !this.#mayGoOn) return;
    this.#savedAt = passed;
    await this.#renew();
  }

  /** Clean end: waits briefly for confirms and receipts, then saves the token. */
  async #finish(): Promise<void> {
    const { lease } = this.#options;
    const deadline = performance.now() + FINISH_MS;
    while (
      this.#rowPublisher.pipeline.size > 0 &&
      lease.valid &&
      performance.now() < deadline
    ) {
      await delay(20);
    }
    const passed = this.#rowPublisher.pipeline.passedToken;
    // A token is not saved twice, because it could overwrite a later position that the idle stream has saved since.
    if (lease.valid && passed && passed !== this.#savedAt)
      await lease.renew(passed).catch(() => {});
    await this.#rowPublisher.publisher.stop();
    this.#rowPublisher.window.receipts.clear();
  }
}
