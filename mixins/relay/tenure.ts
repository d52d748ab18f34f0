/** The time from taking the lease to losing or releasing it. */

import { setTimeout as delay } from "node:timers/promises";
import type { ResumeToken } from "mongodb";
import { messageOf, type OutgoingMessage } from "../amqp/message.ts";
import { ConfirmedPublisher, type Outcome } from "../amqp/publisher.ts";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { isSharded } from "../mongo/sharding.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { traceSend } from "../telemetry/message-spans.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { Seldom } from "../util/process/repeats.ts";
import { DAY_MS } from "../util/time/clock.ts";
import { type Deferred, deferred } from "../util/values/deferred.ts";
import { Backlog } from "./backlog.ts";
import { listExpected } from "./delivery-check.ts";
import { EXPIRY_MS, Expiry } from "./expiry.ts";
import { Fences, STALLED_MS } from "./fences.ts";
import { HintPath } from "./hint-path.ts";
import type { Lease } from "./lease.ts";
import { type Insert, isFromBackup, LivePath, type StreamFault } from "./live-path.ts";
import { Marker } from "./marker.ts";
import type { MarkedRow } from "./marks-of-database.ts";
import { type Command, Pipeline } from "./pipeline.ts";
import { Recovery } from "./recovery.ts";
import { isRefusedTooLong, Refusals } from "./refusals.ts";
import { SweepRun } from "./sweep-run.ts";
import { UnheardTypes } from "./unheard.ts";
import { reportSharded } from "./unsharded.ts";
import { Horizon, Progress } from "./verified.ts";

export interface TenureOptions {
  backbone: Backbone;
  logger: Logger;
  lease: Lease;
  databases: readonly string[];
  /** Saved by the previous holder. undefined: start now and sweep all older rows. */
  token: ResumeToken | undefined;
}

export interface TenureStatus {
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
/** Interval for checking whether refused rows are due. */
const REFUSED_MS = 500;
/** Interval for declaring the topology again. RabbitMQ tells nobody that a binding, or a queue without a consumer, was deleted. */
const DECLARE_MS = 60_000;
/** Interval for checking that nobody has sharded our collections. */
const SHARDED_MS = 60_000;
/** Maximum wait for confirms and marks at the end of a tenure. Shorter than the lease. */
const FINISH_MS = 3_000;

const REFUSED_TOO_LONG =
  "A queue has refused it for so long that consumers which have handled it may not recognise another copy.";

export class Tenure {
  /** Only on a sharded cluster. */
  readonly hints: HintPath | undefined;
  readonly #options: TenureOptions;
  readonly #publisher: ConfirmedPublisher;
  readonly #marker: Marker;
  readonly #sweep: SweepRun;
  readonly #expiry: Expiry;
  readonly #recovery: Recovery;
  readonly #pipeline = new Pipeline<ResumeToken>();
  /** Rows whose result the sweep waits for. */
  readonly #probes = new Map<string, Deferred<Outcome>>();
  readonly #fences = new Fences(() => this.#live.stalledMs);
  readonly #backlog: Backlog;
  readonly #unheard: UnheardTypes;
  readonly #refusals = new Refusals();
  readonly #tellingRefusals = new Seldom();
  /** Waiting until more rows are marked. */
  #markWaiters: (() => void)[] = [];
  readonly #live: LivePath;
  readonly #counts = { published: 0, returned: 0, failed: 0, swept: 0 };
  #ended = false;
  readonly #end = deferred<void>();
  /** The last saved watermark. */
  #savedAt: ResumeToken | undefined;
  readonly #progress: Progress;
  #isSweeping = false;
  /** The current sweep has skipped some rows. */
  #sweepLeftOut = false;
  #sweeping: Promise<void> = Promise.resolve();

  constructor(options: TenureOptions) {
    const { backbone, logger, lease, databases, token } = options;
    const { client, connection, settings } = backbone;
    this.#options = options;
    this.#unheard = new UnheardTypes(backbone.clock, logger);
    this.#publisher = new ConfirmedPublisher({
      connection,
      logger,
      window: settings.relay.window,
    });
    const mayGoOn = (): boolean => this.#mayGoOn;
    const since = performance.now();
    this.#marker = new Marker({
      client,
      epoch: () => lease.epoch,
      // Also at the end of the tenure, so that confirmed rows are marked.
      mayWrite: () => lease.valid,
      // A short tenure has to get on, a small window fills up, and `settled()` waits for the marks.
      mayLinger: () =>
        !this.#ended &&
        performance.now() - since > SAVE_MS * 4 &&
        this.#marker.pending < settings.relay.window / 8 &&
        !backbone.activity.rows,
      listExpected: async (rows) => {
        await backbone.record.refreshIfStale();
        return listExpected(backbone.record.subscribers, rows);
      },
      onError: (error, database) => {
        logger.warn(
          `Relay: marks of ${database} are tried again (${messageOfError(error)}).`,
        );
        // Its marks no longer count towards the window, so there may be room.
        this.#wake();
      },
    });
    const relayDatabase = backbone.database("relay").databaseName;
    this.#live = new LivePath({
      client,
      logger,
      databases: [...databases, relayDatabase],
      token,
      mayGoOn,
      room: () => (this.#hasRoom ? undefined : this.#room()),
      onInsert: (change) => this.#onInsert(change),
      onLost: () => this.#onLost(),
    });
    if (isSharded(client))
      this.hints = new HintPath({
        backbone,
        databases,
        room: (database) =>
          this.#room().then(() => mayGoOn() && !this.#isHeldBack(database)),
        publish: (database, row) =>
          this.#carryOut(this.#pipeline.swept(row._id), database, row),
      });
    this.#progress = new Progress(
      new Horizon(),
      () => performance.now(),
      token !== undefined,
    );
    this.#backlog = new Backlog({ client, databases, clock: backbone.clock });
    this.#expiry = new Expiry({ backbone, databases, logger, mayGoOn });
    this.#recovery = new Recovery({
      backbone,
      databases,
      publisher: this.#publisher,
      logger,
      mayGoOn,
    });
    this.#sweep = new SweepRun({
      client,
      databases,
      relayDatabase,
      progress: this.#progress,
      isKnown: (id) => this.#pipeline.isKnown(id),
      publishing: (on) => this.#pipeline.sweepPublishes(on),
      publish: (database, row) => this.#publishSwept(database, row),
      fencePassed: (id) => this.#fences.wait(id),
      mayGoOn,
    });
  }

  /** Runs until `end` is called or the lease is lost. */
  async run(): Promise<void> {
    const { backbone, databases, lease, logger } = this.#options;
    this.#publisher.start();
    const timers = [
      setInterval(() => void this.#renew(), lease.ms / 3),
      setInterval(() => void this.#save(), SAVE_MS),
      setInterval(() => void this.#runSweep(), backbone.settings.relay.sweepMs),
      setInterval(() => void this.#sweepWhereStalled(), STALLED_MS / 2),
      setInterval(() => void this.#sweepWhereRefused(), REFUSED_MS),
      setInterval(() => void this.#backlog.look(this.#isUpToDate), WAITING_MS),
      setInterval(() => void this.#expiry.run(), EXPIRY_MS),
      setInterval(() => void this.#recovery.run(), backbone.settings.relay.sweepMs),
      setInterval(() => void backbone.connection.repair(), DECLARE_MS),
      setInterval(
        () => void reportSharded(backbone.client, databases, logger),
        SHARDED_MS,
      ),
    ];
    if (this.#options.token === undefined) this.#pipeline.beginAnew();
    try {
      await this.#live.begin();
      // The sweep starts only when the stream has its starting point, so that every row is seen by one of them.
      void this.#runSweep();
      // Does not wait for a read on a hanging server.
      await Promise.race([this.#live.read(), this.#end.promise]);
    } finally {
      for (const timer of timers) clearInterval(timer);
      this.#live.close();
      await this.#finish();
    }
  }

  end(): void {
    this.#ended = true;
    this.#end.resolve();
    this.#fences.close("the tenure ended");
    this.#live.close();
    this.#publisher.wake();
    this.#wake();
  }

  sweepNow(): void {
    void this.#runSweep();
  }

  get measures(): { backlog: Backlog; streamFault: StreamFault | undefined } {
    return { backlog: this.#backlog, streamFault: this.#live.fault };
  }

  status(): TenureStatus {
    return {
      inFlight: this.#publisher.inFlight,
      unmarked: this.#marker.pending,
      pending: this.#pipeline.pending,
      ...this.#counts,
      refusedKeys: this.#refusals.routingKeys,
      lostPlaces: this.#live.lostPlaces,
      streamStalledSeconds: Math.round(this.#live.stalledMs / 1000),
      oldestWaitingSeconds: this.#backlog.oldestSeconds,
      stalled: this.#backlog.isStalled,
      blocked: this.#options.backbone.connection.blocked,
    };
  }

  /** Ends the tenure if the lease has lapsed. */
  get #mayGoOn(): boolean {
    if (!this.#ended && !this.#options.lease.valid) this.end();
    return !this.#ended;
  }

  /**
   * Limits both unconfirmed rows and confirmed ones without a mark, because both are sent again after a crash. Marks of
   * a database that refuses writes have their own window, so that others continue.
   */
  get #hasRoom(): boolean {
    const unmarked = this.#pipeline.size - this.#publisher.inFlight - this.#marker.held;
    return (
      this.#publisher.hasRoom && unmarked < this.#options.backbone.settings.relay.window
    );
  }

  /** The change stream has handed over every row that was committed. */
  get #isUpToDate(): boolean {
    return this.#live.idleToken !== undefined && this.#live.stalledMs < STALLED_MS / 2;
  }

  /** If a window of marks is waiting for a database that refuses them, its further rows are left to a later sweep. */
  #isHeldBack(database: string): boolean {
    return (
      this.#marker.isStuck(database) &&
      this.#marker.held >= this.#options.backbone.settings.relay.window
    );
  }

  /** Resolves when there may be room, or at the end. Callers must check again. */
  #room(): Promise<void> {
    if (this.#hasRoom || this.#ended) return Promise.resolve();
    if (!this.#publisher.hasRoom) return this.#publisher.room();
    return new Promise((resolve) => this.#markWaiters.push(resolve));
  }

  #wake(): void {
    for (const resolve of this.#markWaiters.splice(0)) resolve();
  }

  #onInsert(change: Insert): void {
    const { _id: token, fullDocument: row, ns } = change;
    if (row.fence) {
      this.#fences.passed(row._id);
      return this.#pipeline.passed(token);
    }
    // Most of its rows were published. The sweep finds the others.
    if (isFromBackup(change)) this.#progress.startOver();
    else if (!row.failed) return this.#onRow(token, ns.db, row);
    this.#pipeline.passed(token);
  }

  #onRow(token: ResumeToken, database: string, row: OutboxRow): void {
    this.#backlog.noticed(database);
    if (this.#isHeldBack(database)) return this.#pipeline.leaveToSweep();
    const wasHinted = this.hints?.claim(row._id) === false;
    if (wasHinted && !this.#pipeline.isInProgress(row._id))
      return this.#pipeline.passed(token);
    this.#carryOut(this.#pipeline.read(token, row._id), database, row);
  }

  async #publishSwept(
    database: string,
    row: OutboxRow,
  ): Promise<{ outcome: Promise<Outcome> } | undefined> {
    this.#backlog.noticed(database);
    await this.#room();
    if (this.#isHeldBack(database)) {
      this.#sweepLeftOut = true;
      return undefined;
    }
    const commands = this.#pipeline.swept(row._id);
    if (commands.length === 0) return undefined;
    const probe = deferred<Outcome>();
    this.#probes.set(row._id, probe);
    this.#carryOut(commands, database, row);
    return { outcome: probe.promise };
  }

  #carryOut(commands: readonly Command[], database: string, row: OutboxRow): void {
    for (const command of commands) {
      if (command.do === "publish") this.#publish(database, row);
      else this.#mark(database, row, command.outcome);
    }
  }

  #publish(database: string, row: OutboxRow): void {
    // Keeps only these fields, because thousands of rows may be in progress, and the message already contains the body.
    const { _id: id, eventType, eventId, arrived, waits, optional, unroutable } = row;
    const marked = {
      _id: id,
      eventType,
      arrived,
      ...(waits && { waits }),
      ...(row.target && { target: row.target }),
    };
    const { settings } = this.#options.backbone;
    const dropsAll = settings.relay.unrouted === "drop" && !row.target;
    const onSettled = (answer: Outcome): void => {
      const mayGoUnheard =
        dropsAll ||
        (optional && this.#unheard.mayDrop(eventType, answer, unroutable?.since));
      const outcome: Outcome =
        mayGoUnheard && answer.kind === "unroutable" ? { kind: "routed" } : answer;
      crashPoint("relay.after-confirm");
      this.#count({ eventType, eventId }, outcome, optional);
      // Before the mark is written: a database that refuses marks would otherwise delay the sweep of all databases.
      this.#probes.get(id)?.resolve(outcome);
      this.#probes.delete(id);
      for (const command of this.#pipeline.settled(id, outcome))
        this.#mark(database, marked, command.outcome);
    };
    const retentionMs = this.#options.backbone.settings.retention.inboxDays * DAY_MS;
    if (isRefusedTooLong(row, Date.now(), retentionMs))
      return onSettled({ kind: "failed", reason: REFUSED_TOO_LONG });
    let message: OutgoingMessage;
    try {
      message = messageOf(row, settings.exchange);
    } catch (error) {
      return onSettled({ kind: "failed", reason: messageOfError(error) });
    }
    crashPoint("relay.before-publish");
    const { tracer } = this.#options.backbone;
    const tell = tracer ? traceSend(tracer, row, message, onSettled) : onSettled;
    this.#publisher.publish(message, tell);
  }

  #mark(database: string, row: MarkedRow, outcome: Outcome): void {
    const onMarked = (): void => {
      this.#pipeline.marked(row._id);
      if (outcome.kind === "refused") this.#onRefused(outcome.routingKey);
      this.#options.backbone.activity.rows?.marked(database, row._id);
      if (this.#markWaiters.length > 0 && this.#hasRoom) this.#wake();
    };
    this.#marker.add({ database, row, outcome, onMarked });
  }

  #count(
    { eventType, eventId }: Pick<OutboxRow, "eventType" | "eventId">,
    outcome: Outcome,
    isOptional = false,
  ): void {
    this.#backlog.answers++;
    if (outcome.kind === "refused") return;
    if (outcome.kind === "routed") this.#counts.published++;
    else if (outcome.kind === "unroutable") this.#counts.returned++;
    else this.#counts.failed++;
    if (outcome.kind === "routed" || (isOptional && outcome.kind === "unroutable"))
      return;
    const reason = outcome.kind === "failed" ? ` (${outcome.reason})` : "";
    this.#options.logger.warn(
      `Relay: ${eventType} ${eventId} is ${outcome.kind}${reason}.`,
    );
  }

  #onRefused(routingKey: string): void {
    const isNew = !this.#refusals.routingKeys.includes(routingKey);
    this.#refusals.marked(routingKey, performance.now());
    if (!this.#tellingRefusals.isDue(isNew)) return;
    this.#options.logger.warn(
      `Relay: RabbitMQ refuses ${this.#refusals.routingKeys.join(", ")}: a queue that receives it is full ` +
        "(x-overflow reject-publish) or has no leader. These events wait in their outbox and are tried again; others " +
        "are not delayed. See OutboxOld in docs/operations.md.",
    );
  }

  async #onLost(): Promise<void> {
    this.#pipeline.beginAnew();
    this.#progress.startOver();
    await this.#options.lease.forgetToken();
    // Fences sent before this moment will never arrive.
    this.#fences.cut("the change stream starts again");
    void this.#sweeping.then(() => this.#runSweep());
  }

  /** Starts a sweep at once if the live path has stalled. */
  #sweepWhereStalled(): Promise<void> | undefined {
    return this.#live.stalledMs >= STALLED_MS ? this.#runSweep() : undefined;
  }

  #sweepWhereRefused(): Promise<void> | undefined {
    return this.#refusals.isDue(performance.now()) ? this.#runSweep() : undefined;
  }

  #runSweep(): Promise<void> {
    if (!this.#isSweeping && this.#mayGoOn) this.#sweeping = this.#sweepOnce();
    return this.#sweeping;
  }

  async #sweepOnce(): Promise<void> {
    this.#isSweeping = true;
    try {
      const gaps = this.#pipeline.sweepBegins();
      this.#sweepLeftOut = false;
      this.#refusals.sweepBegins();
      const { sent: swept, isComplete, refused } = await this.#sweep.run();
      this.#refusals.sweepEnds(refused, performance.now());
      if (isComplete && !this.#sweepLeftOut) this.#pipeline.sweepEnds(gaps);
      this.#counts.swept += swept;
      if (swept > 0)
        this.#options.logger.info(`Relay: the sweep published ${swept} rows.`);
    } catch (error) {
      this.#refusals.sweepFailed(performance.now());
      if (this.#mayGoOn)
        this.#options.logger.warn(
          `Relay: sweep not finished (${messageOfError(error)}).`,
        );
    } finally {
      this.#isSweeping = false;
    }
  }

  async #renew(): Promise<void> {
    if (!this.#mayGoOn) return;
    const { lease, logger } = this.#options;
    const token = this.#pipeline.safeToken(this.#live.idleToken);
    const { fault } = this.#live;
    const report = {
      stalled: this.#backlog.isStalled,
      oldestWaitingSeconds: this.#backlog.oldestSeconds,
      refusedKeys: this.#refusals.routingKeys,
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
    const passed = this.#pipeline.passedToken;
    if (!passed || passed === this.#savedAt || !this.#mayGoOn) return;
    this.#savedAt = passed;
    await this.#renew();
  }

  /** Clean end: waits briefly for confirms and marks, then saves the token. */
  async #finish(): Promise<void> {
    const { lease } = this.#options;
    const deadline = performance.now() + FINISH_MS;
    while (this.#pipeline.size > 0 && lease.valid && performance.now() < deadline) {
      await delay(20);
    }
    const passed = this.#pipeline.passedToken;
    // If it is saved, an idle stream may have saved a later position since.
    if (lease.valid && passed && passed !== this.#savedAt)
      await lease.renew(passed).catch(() => {});
    await this.#publisher.stop();
    this.#marker.clear();
  }
}
