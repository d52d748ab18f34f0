/** The time from taking the lease to losing or releasing it. */

import { setTimeout as delay } from "node:timers/promises";
import type { ResumeToken } from "mongodb";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { isSharded } from "../mongo/sharding.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { deferred } from "../util/values/deferred.ts";
import { Backlog } from "./backlog-age.ts";
import {
  ChangeStreamReader,
  type Insert,
  isFromBackup,
  type StreamFault,
} from "./change-stream.ts";
import { startMaintenance } from "./leader-tasks.ts";
import type { Lease } from "./lease.ts";
import { HintPath } from "./publish-hinted-rows.ts";
import { Sender } from "./publish-rows.ts";
import { STALLED_MS, SweepBarriers } from "./sweep-barriers.ts";
import { Horizon, SweepRange } from "./sweep-range.ts";
import { Sweeper } from "./sweep-scheduler.ts";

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
/** Maximum wait for confirms and marks at the end of a term. Shorter than the lease. */
const FINISH_MS = 3_000;

export class LeaderTerm {
  /** Only on a sharded cluster. */
  readonly hints: HintPath | undefined;
  readonly #options: LeaderTermOptions;
  readonly #sender: Sender;
  readonly #sweeper: Sweeper;
  readonly #barriers = new SweepBarriers(() => this.#stream.stalledMs);
  readonly #backlog: Backlog;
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
    this.#backlog = new Backlog({ client, databases, clock: backbone.clock });
    const sender = new Sender(options, this.#backlog);
    this.#sender = sender;
    const mayGoOn = (): boolean => this.#mayGoOn;
    const relayDatabase = backbone.database("relay").databaseName;
    this.#stream = new ChangeStreamReader({
      client,
      logger,
      databases: [...databases, relayDatabase],
      token,
      mayGoOn,
      room: () => (sender.hasRoom ? undefined : sender.room()),
      onInsert: (change) => this.#onInsert(change),
      onLost: () => this.#onLost(),
    });
    if (isSharded(client))
      this.hints = new HintPath({
        backbone,
        databases,
        room: (database) =>
          sender.room().then(() => mayGoOn() && !sender.isHeldBack(database)),
        publish: (database, row) =>
          sender.carryOut(sender.pipeline.swept(row._id), database, row),
      });
    this.#range = new SweepRange(
      new Horizon(),
      () => performance.now(),
      token !== undefined,
    );
    this.#sweeper = new Sweeper({
      client,
      databases,
      relayDatabase,
      sender,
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
    const { publisher } = this.#sender;
    publisher.start();
    const timers = [
      setInterval(() => void this.#renew(), lease.ms / 3),
      setInterval(() => void this.#save(), SAVE_MS),
      setInterval(() => void this.#backlog.look(this.#isUpToDate), WAITING_MS),
      ...this.#sweeper.startTimers(
        backbone.settings.relay.sweepMs,
        () => this.#stream.stalledMs,
      ),
      ...startMaintenance({ ...this.#options, publisher, mayGoOn: () => this.#mayGoOn }),
    ];
    if (this.#options.token === undefined) this.#sender.pipeline.beginAnew();
    try {
      await this.#stream.begin();
      // The sweep starts only when the stream has its starting point, so that every row is seen by one of them.
      this.#sweeper.run();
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
    this.#sender.end();
  }

  sweepNow(): void {
    this.#sweeper.run();
  }

  get measures(): { backlog: Backlog; streamFault: StreamFault | undefined } {
    return { backlog: this.#backlog, streamFault: this.#stream.fault };
  }

  status(): LeaderTermStatus {
    return {
      inFlight: this.#sender.publisher.inFlight,
      unmarked: this.#sender.results.pending,
      pending: this.#sender.pipeline.pending,
      ...this.#sender.counts,
      refusedKeys: this.#sender.refusals.routingKeys,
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
      return this.#sender.pipeline.passed(token);
    }
    // Most of its rows were published. The sweep finds the others.
    if (isFromBackup(change)) this.#range.startOver();
    else if (!row.failed) return this.#onRow(token, ns.db, row);
    this.#sender.pipeline.passed(token);
  }

  #onRow(token: ResumeToken, database: string, row: OutboxRow): void {
    this.#backlog.noticed(database);
    if (this.#sender.isHeldBack(database)) return this.#sender.pipeline.leaveToSweep();
    const wasHinted = this.hints?.claim(row._id) === false;
    if (wasHinted && !this.#sender.pipeline.isInProgress(row._id))
      return this.#sender.pipeline.passed(token);
    this.#sender.carryOut(this.#sender.pipeline.read(token, row._id), database, row);
  }

  async #onLost(): Promise<void> {
    this.#sender.pipeline.beginAnew();
    this.#range.startOver();
    await this.#options.lease.forgetToken();
    // Barriers sent before this moment will never arrive.
    this.#barriers.cut("the change stream starts again");
    void this.#sweeper.runNext();
  }

  async #renew(): Promise<void> {
    if (!this.#mayGoOn) return;
    const { lease, logger } = this.#options;
    const token = this.#sender.pipeline.safeToken(this.#stream.idleToken);
    const { fault } = this.#stream;
    const report = {
      stalled: this.#backlog.isStalled,
      oldestWaitingSeconds: this.#backlog.oldestSeconds,
      refusedKeys: this.#sender.refusals.routingKeys,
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

  /** Between renewals, only if events were processed since. */
  async #save(): Promise<void> {
    const passed = this.#sender.pipeline.passedToken;
    if (!passed || passed === this.#savedAt || !this.#mayGoOn) return;
    this.#savedAt = passed;
    await this.#renew();
  }

  /** Clean end: waits briefly for confirms and marks, then saves the token. */
  async #finish(): Promise<void> {
    const { lease } = this.#options;
    const deadline = performance.now() + FINISH_MS;
    while (
      this.#sender.pipeline.size > 0 &&
      lease.valid &&
      performance.now() < deadline
    ) {
      await delay(20);
    }
    const passed = this.#sender.pipeline.passedToken;
    // If it is saved, an idle stream may have saved a later position since.
    if (lease.valid && passed && passed !== this.#savedAt)
      await lease.renew(passed).catch(() => {});
    await this.#sender.publisher.stop();
    this.#sender.results.clear();
  }
}
