/**
 * Runs one term of the relay's leader. A term lasts from acquiring the lease (a lock that expires) until losing or
 * releasing it. During the term, the leader reads the change stream, publishes the outbox rows, and saves its position
 * in the stream.
 */

import { setTimeout as delay } from "node:timers/promises";
import type { ResumeToken } from "mongodb";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../base/contracts/tools.ts";
import { isSharded } from "../base/mongo/sharding.ts";
import { messageOfError } from "../base/util/errors/failure.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { BacklogAge } from "./backlog-age.ts";
import {
  ChangeStreamReader,
  type InsertEvent,
  isFromBackup,
  type StreamFault,
} from "./change-stream-reader.ts";
import { HintedRowPublisher } from "./hinted-row-publisher.ts";
import { startLeaderTasks } from "./leader-tasks.ts";
import type { Lease } from "./lease.ts";
import { RowPublisher } from "./row-publisher.ts";
import { STREAM_STALL_TIMEOUT_MS, SweepBarriers } from "./sweep-barriers.ts";
import { CommitHorizon, SweepRange } from "./sweep-range.ts";
import { SweepScheduler } from "./sweep-scheduler.ts";

export interface LeaderTermOptions {
  backbone: Backbone;
  logger: Logger;
  lease: Lease;
  databases: readonly string[];
  /**
   * The resume token that the previous leader saved. Without one, the change stream starts now, and the outboxes are
   * searched for older rows.
   */
  token: ResumeToken | undefined;
}

export interface LeaderTermStatus {
  /** The number of rows that were sent to RabbitMQ and are not confirmed yet. */
  inFlight: number;
  /** The number of rows whose publishing result is known, but is not yet stored in MongoDB. */
  unmarked: number;
  /**
   * The number of change events that were read, but that lie beyond the resume token that is safe to save, because they
   * or an earlier event are not finished.
   */
  pending: number;
  /** The number of rows that were published successfully since this relay became the leader. */
  published: number;
  /** The number of times that RabbitMQ returned a row because no queue was bound for it. */
  returned: number;
  /** The number of rows that can't be published at all. */
  failed: number;
  /** The number of rows that were sent by the sweep, the periodic search for unpublished rows. */
  swept: number;
  /** The routing keys of the rows that are waiting for a retry because a queue has rejected them. */
  refusedKeys: string[];
  /** How often the change stream could not resume at its position, and restarted at the current time. */
  lostPlaces: number;
  /** The number of seconds since the change stream last made progress. */
  streamStalledSeconds: number;
  /**
   * How many seconds the oldest unpublished row has been waiting, or 0 if no row is waiting. Rows that RabbitMQ has
   * returned or refused are left out.
   */
  oldestWaitingSeconds: number;
  /** True if rows are ready to be published, but the relay has published nothing for a while. */
  stalled: boolean;
  /** True while RabbitMQ blocks publishing on this connection, for example because it is low on memory. */
  blocked: boolean;
}

/** How often the change stream's resume token is saved, if it has advanced. */
const CHECKPOINT_INTERVAL_MS = 250;
/** How often the age of the oldest unpublished row is measured. */
const BACKLOG_CHECK_INTERVAL_MS = 5_000;
/**
 * When this relay stops being the leader, it waits this long for outstanding confirms, and for their results to be
 * stored. The time is shorter than the default lease (the leader's expiring lock), so the lease still covers those
 * writes.
 */
const DRAIN_TIMEOUT_MS = 3_000;

export class LeaderTerm {
  /**
   * Publishes the rows that nodes announce directly to the relay. It exists only on a sharded cluster, where the change
   * stream is slow.
   */
  readonly hints: HintedRowPublisher | undefined;
  readonly #options: LeaderTermOptions;
  readonly #rowPublisher: RowPublisher;
  readonly #sweepScheduler: SweepScheduler;
  readonly #markerWaits = new SweepBarriers(() => this.#stream.stalledMs);
  readonly #backlog: BacklogAge;
  readonly #stream: ChangeStreamReader;
  #hasEnded = false;
  readonly #endSignal = Promise.withResolvers<void>();
  /** The resume token that `#saveCheckpoint` saved last. */
  #savedToken: ResumeToken | undefined;
  readonly #sweepRange: SweepRange;

  constructor(options: LeaderTermOptions) {
    const { backbone, logger, databases, token } = options;
    const { client } = backbone;
    this.#options = options;
    this.#backlog = new BacklogAge({ client, databases, clock: backbone.clock });
    const rowPublisher = new RowPublisher(options, this.#backlog);
    this.#rowPublisher = rowPublisher;
    const shouldContinue = (): boolean => this.#isActive;
    const relayDatabase = backbone.database("relay").databaseName;
    this.#stream = new ChangeStreamReader({
      client,
      logger,
      databases: [...databases, relayDatabase],
      token,
      shouldContinue,
      waitForCapacity: () =>
        rowPublisher.window.hasCapacity
          ? undefined
          : rowPublisher.window.waitForCapacity(),
      onInsert: (change) => this.#onInsert(change),
      onPositionLost: () => this.#onPositionLost(),
    });
    if (isSharded(client))
      this.hints = new HintedRowPublisher({
        backbone,
        databases,
        waitForCapacity: (database) =>
          rowPublisher.window
            .waitForCapacity()
            .then(() => shouldContinue() && !rowPublisher.window.isThrottled(database)),
        publish: (database, row) =>
          rowPublisher.execute(rowPublisher.pipeline.onSweptRow(row._id), database, row),
      });
    this.#sweepRange = new SweepRange(
      new CommitHorizon(),
      () => performance.now(),
      token !== undefined,
    );
    this.#sweepScheduler = new SweepScheduler({
      client,
      databases,
      relayDatabase,
      rowPublisher,
      logger,
      range: this.#sweepRange,
      onRow: (database) => this.#backlog.markActive(database),
      waitForBarrier: (id) => this.#markerWaits.wait(id),
      shouldContinue,
    });
  }

  /** Publishes outbox rows until `end` is called or this relay loses its lease as the leader. */
  async run(): Promise<void> {
    const { backbone, lease } = this.#options;
    const { publisher } = this.#rowPublisher;
    publisher.start();
    const timers = [
      setInterval(() => void this.#renewLease(), lease.ms / 3),
      setInterval(() => void this.#saveCheckpoint(), CHECKPOINT_INTERVAL_MS),
      setInterval(
        () => void this.#backlog.refresh(this.#isStreamCurrent),
        BACKLOG_CHECK_INTERVAL_MS,
      ),
      ...this.#sweepScheduler.startTimers(
        backbone.settings.relay.sweepMs,
        () => this.#stream.stalledMs,
      ),
      ...startLeaderTasks({
        ...this.#options,
        publisher,
        shouldContinue: () => this.#isActive,
      }),
    ];
    if (this.#options.token === undefined)
      this.#rowPublisher.pipeline.holdTokenUntilSweep();
    try {
      await this.#stream.prepare();
      // The sweep (a search for unpublished rows) starts only after the stream's starting point is fixed, so that no
      // row is missed by both.
      this.#sweepScheduler.run();
      // The race lets the leader stop even if a read hangs on an unresponsive MongoDB server.
      await Promise.race([this.#stream.read(), this.#endSignal.promise]);
    } finally {
      for (const timer of timers) clearInterval(timer);
      this.#stream.close();
      await this.#finish();
    }
  }

  end(): void {
    this.#hasEnded = true;
    this.#endSignal.resolve();
    this.#markerWaits.close("the term ended");
    this.#stream.close();
    this.#rowPublisher.window.end();
  }

  sweepNow(): void {
    this.#sweepScheduler.run();
  }

  get healthInputs(): { backlog: BacklogAge; streamFault: StreamFault | undefined } {
    return { backlog: this.#backlog, streamFault: this.#stream.fault };
  }

  status(): LeaderTermStatus {
    return {
      inFlight: this.#rowPublisher.publisher.inFlight,
      unmarked: this.#rowPublisher.window.receipts.pending,
      pending: this.#rowPublisher.pipeline.pending,
      ...this.#rowPublisher.outcomes.counts,
      refusedKeys: this.#rowPublisher.outcomes.refusals.routingKeys,
      lostPlaces: this.#stream.lostPositions,
      streamStalledSeconds: Math.round(this.#stream.stalledMs / 1000),
      oldestWaitingSeconds: this.#backlog.oldestSeconds,
      stalled: this.#backlog.isStalled,
      blocked: this.#options.backbone.connection.blocked,
    };
  }

  /**
   * Whether this relay is still the leader. If its lease has expired, reading this property also stops the publishing.
   */
  get #isActive(): boolean {
    if (!this.#hasEnded && !this.#options.lease.valid) this.end();
    return !this.#hasEnded;
  }

  /** Whether the change stream has caught up: no event is buffered, and the stream has made progress recently. */
  get #isStreamCurrent(): boolean {
    return (
      this.#stream.idleToken !== undefined &&
      this.#stream.stalledMs < STREAM_STALL_TIMEOUT_MS / 2
    );
  }

  #onInsert(change: InsertEvent): void {
    const { _id: token, fullDocument: row, ns } = change;
    if (row.fence) {
      this.#markerWaits.markRead(row._id);
      return this.#rowPublisher.pipeline.skipEvent(token);
    }
    // Rows from a restored backup are skipped, because most were published already. The sweep, which searches the
    // outboxes for unpublished rows, starts over to find the rest.
    if (isFromBackup(change)) this.#sweepRange.requestRescan();
    else if (!row.failed) return this.#onRow(token, ns.db, row);
    this.#rowPublisher.pipeline.skipEvent(token);
  }

  #onRow(token: ResumeToken, database: string, row: OutboxRow): void {
    this.#backlog.markActive(database);
    if (this.#rowPublisher.window.isThrottled(database))
      return this.#rowPublisher.pipeline.deferToSweep();
    const wasAlreadySeen = this.hints?.markSeen(row._id) === false;
    if (wasAlreadySeen && !this.#rowPublisher.pipeline.isInProgress(row._id))
      return this.#rowPublisher.pipeline.skipEvent(token);
    this.#rowPublisher.execute(
      this.#rowPublisher.pipeline.onStreamRow(token, row._id),
      database,
      row,
    );
  }

  async #onPositionLost(): Promise<void> {
    this.#rowPublisher.pipeline.holdTokenUntilSweep();
    this.#sweepRange.requestRescan();
    await this.#options.lease.forgetToken();
    // A running sweep (the search for unpublished rows) may be waiting for the change stream to deliver its marker row.
    // The restarted stream begins after that row and would never deliver it, so the wait is rejected.
    this.#markerWaits.rejectPending("the change stream starts again");
    void this.#sweepScheduler.runNext();
  }

  async #renewLease(): Promise<void> {
    if (!this.#isActive) return;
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

  /**
   * Saves the resume token if it has advanced since the last save. The token is stored in the lease document, so this
   * also renews the lease.
   */
  async #saveCheckpoint(): Promise<void> {
    const finishedToken = this.#rowPublisher.pipeline.finishedToken;
    if (!finishedToken || finishedToken === this.#savedToken || !this.#isActive) return;
    this.#savedToken = finishedToken;
    await this.#renewLease();
  }

  /**
   * Stops publishing cleanly. It waits briefly until the rows in progress are confirmed and recorded, and then saves
   * the resume token.
   */
  async #finish(): Promise<void> {
    const { lease } = this.#options;
    const deadline = performance.now() + DRAIN_TIMEOUT_MS;
    while (
      this.#rowPublisher.pipeline.size > 0 &&
      lease.valid &&
      performance.now() < deadline
    ) {
      await delay(20);
    }
    const finishedToken = this.#rowPublisher.pipeline.finishedToken;
    // Don't save the token if it was saved before. A lease renewal may have saved a later position while the stream was
    // idle, and this write would overwrite it.
    if (lease.valid && finishedToken && finishedToken !== this.#savedToken)
      await lease.renew(finishedToken).catch(() => {});
    await this.#rowPublisher.publisher.stop();
    this.#rowPublisher.window.receipts.clear();
  }
}
