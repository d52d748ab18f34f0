/**
 * Simulates a relay for as long as it holds the lease, the lock that lets only one relay publish. The relay reads the
 * change stream, publishes rows, stores receipts for them, sweeps the outbox for missed rows, and saves its position.
 */

import { cloneDeep } from "mingo/util";
import { FORGET_TOKEN_UPDATE } from "#backbone/operations";
import type { Outcome } from "../../../mixins/base/amqp/unconfirmed.ts";
import { type OutboxRow, REJECTED_ROWS } from "../../../mixins/outbox/row.ts";
import {
  buildHolderFilter,
  buildRenewUpdate,
  type LocalLease,
  RELEASE_UPDATE,
} from "../../../mixins/relay/lease-rules.ts";
import type {
  PipelineCommand,
  PublishPipeline,
} from "../../../mixins/relay/publish-pipeline.ts";
import type { RowChange } from "../../../mixins/relay/row-updates.ts";
import type { StreamPosition } from "../../../mixins/relay/stream-position.ts";
import type { SweepResult, SweepStep, SweepSteps } from "../../../mixins/relay/sweep.ts";
import { SweepRange } from "../../../mixins/relay/sweep-range.ts";
import type { Action, Caller } from "./network.ts";
import type { Position } from "./parts.ts";
import { SimPublisher } from "./publisher.ts";
import type { World } from "./world.ts";

export const LEASE_MS = 100;
const PUBLISH_WINDOW = 3;
const OUTCOME_BATCH_SIZE = 2;
/**
 * The clock for retrying rows that RabbitMQ has rejected runs this much faster, so that a short run covers several
 * retry delays.
 */
const RETRY_CLOCK_SPEEDUP = 500;

interface RowOutcome {
  row: OutboxRow;
  outcome: Outcome;
}

interface LeaderTermOptions {
  world: World;
  caller: Caller;
  holder: string;
  localLease: LocalLease;
  token: Position | undefined;
  onEnd: () => void;
}

export class LeaderTerm {
  readonly publisher: SimPublisher;
  readonly #options: LeaderTermOptions;
  readonly #pipeline: PublishPipeline<Position>;
  readonly #position: StreamPosition<Position>;
  readonly #range: SweepRange;
  /**
   * The next position to read in the change stream. It is undefined while the current position is being fetched from
   * the server.
   */
  #nextPosition: Position | undefined;
  #isStreamOpen = false;
  #unsavedOutcomes: RowOutcome[] = [];
  #isSavingOutcomes = false;
  #isRenewing = false;
  #isFetchingPosition = false;
  #hasEnded = false;
  #sweep: SweepSteps | undefined;
  #gaps: ReturnType<PublishPipeline<Position>["onSweepStart"]> = [];
  /**
   * The step that the sweep (the search for unpublished rows) has requested last, or undefined if no sweep is running.
   */
  #sweepStep: SweepStep | undefined;
  #isStepSent = false;
  #barrierId: string | undefined;
  #probeRowId: string | undefined;
  #cursors = new Map<object, OutboxRow[]>();
  #barrierCount = 0;

  constructor(options: LeaderTermOptions) {
    this.#options = options;
    const { world, token } = options;
    this.#pipeline = world.parts.pipeline();
    this.#position = world.parts.position();
    this.#range = new SweepRange(
      world.parts.horizon(),
      () => world.monotonic,
      token !== undefined,
    );
    this.publisher = new SimPublisher(
      world.broker,
      world.parts.unconfirmed(),
      PUBLISH_WINDOW,
    );
    if (token === undefined) this.#pipeline.holdTokenUntilSweep();
    else this.#openStream(token + 1);
  }

  get #isLeaseValid(): boolean {
    return this.#options.localLease.isValid(this.#options.world.monotonic);
  }
  get #shouldContinue(): boolean {
    return !this.#hasEnded && this.#isLeaseValid;
  }

  actions(): Action[] {
    const actions = [...this.publisher.actions()];
    if (this.#unsavedOutcomes.length > 0 && !this.#isSavingOutcomes && this.#isLeaseValid)
      actions.push({ name: "write marks", weight: 6, run: () => this.#saveOutcomes() });
    if (!this.#shouldContinue)
      return [...actions, { name: "end term", weight: 3, run: () => this.#endTerm() }];
    if (!this.#isStreamOpen) {
      if (!this.#isFetchingPosition)
        actions.push({
          name: "ask time",
          weight: 4,
          run: () => this.#fetchCurrentPosition(),
        });
      return actions;
    }
    if (this.#pipeline.size > 0)
      actions.push({
        name: "relay without broker",
        weight: 1,
        isFault: true,
        run: () => this.#endTerm(),
      });
    if (this.#canRead)
      actions.push({ name: "read stream", weight: 8, run: () => this.#read() });
    if (!this.#isRenewing)
      actions.push({ name: "renew", weight: 3, run: () => this.#renewLease() });
    if (!this.#sweep)
      actions.push({ name: "sweep", weight: 1, run: () => this.#startSweep() });
    if (this.#sweepStep && !this.#isStepSent && this.#canRunSweepStep)
      actions.push({
        name: `sweep ${this.#sweepStep.do}`,
        weight: 6,
        run: () => this.#runSweepStep(),
      });
    return actions;
  }

  #openStream(position: Position): void {
    this.#nextPosition = position;
    this.#isStreamOpen = true;
    this.#startSweep();
  }

  #fetchCurrentPosition(): void {
    const { world, caller } = this.#options;
    this.#isFetchingPosition = true;
    const done = (): void => {
      this.#isFetchingPosition = false;
    };
    world.network.request(
      caller,
      () => world.store.oplog.length,
      (position) => {
        done();
        this.#openStream(position);
      },
      done,
    );
  }

  get #canRead(): boolean {
    return (
      this.#nextPosition !== undefined &&
      this.#nextPosition < this.#options.world.store.oplog.length &&
      this.publisher.hasCapacity
    );
  }

  #read(): void {
    const { store } = this.#options.world;
    const position = this.#nextPosition as Position;
    if (position < store.truncatedTo) return this.#restartStream();
    const entry = store.oplog[position] as (typeof store.oplog)[number];
    if ("foreign" in entry) return this.#onStreamError(position - 1);
    this.#nextPosition = position + 1;
    this.#position.onProgress();
    if ("fence" in entry) {
      this.#pipeline.skipEvent(position);
      if (entry._id === this.#barrierId) this.#resumeSweep(undefined);
      return;
    }
    this.#executeCommands(this.#pipeline.onStreamRow(position, entry._id), entry);
  }

  /** Handles a change stream error that occurred after this position. */
  #onStreamError(position: Position): void {
    if (this.#position.onFailure(new Error("BSONObjectTooLarge"), position) === "lost")
      this.#restartStream();
  }

  /** Restarts the change stream at the current time, after it has lost its history or can't be resumed. */
  #restartStream(): void {
    const { world, caller, holder, localLease } = this.#options;
    this.#pipeline.holdTokenUntilSweep();
    this.#range.requestRescan();
    this.#isStreamOpen = false;
    this.#nextPosition = undefined;
    world.network.request(
      caller,
      () =>
        world.store.updateLease(
          buildHolderFilter(holder, localLease.epoch),
          FORGET_TOKEN_UPDATE,
        ),
      () => {},
    );
    if (this.#barrierId !== undefined) this.#endSweep();
  }

  #executeCommands(commands: readonly PipelineCommand[], row: OutboxRow): void {
    for (const command of commands) {
      if (command.do === "write-receipt")
        this.#unsavedOutcomes.push({ row, outcome: command.outcome });
      else {
        const message = this.#options.world.parts.messageOf(row);
        this.publisher.publish(message, (outcome) =>
          this.#executeCommands(this.#pipeline.onOutcome(row._id, outcome), row),
        );
      }
    }
  }

  /**
   * Stores the outcomes of a batch of published rows. Like the real relay, it first writes the receipt that lists the
   * confirmed rows, and then updates the rows.
   */
  #saveOutcomes(): void {
    const { world, caller } = this.#options;
    const batch = this.#unsavedOutcomes.splice(0, OUTCOME_BATCH_SIZE);
    this.#isSavingOutcomes = true;
    const fail = (): void => {
      this.#isSavingOutcomes = false;
      this.#unsavedOutcomes.unshift(...batch);
    };
    const onSaved = (): void => {
      this.#isSavingOutcomes = false;
      for (const { row, outcome } of batch) this.#onRowFinished(row._id, outcome);
    };
    const publishedIds = batch.flatMap(({ row, outcome }) =>
      outcome.kind === "routed" ? row._id : [],
    );
    const changes = batch.flatMap((rowOutcome) => this.#toRowChange(rowOutcome) ?? []);
    const updateRows = (): void => {
      if (changes.length === 0) return onSaved();
      const execute = (): void => {
        for (const rowChange of changes) world.store.updateRows(rowChange);
      };
      world.network.request(caller, execute, onSaved, fail);
    };
    if (publishedIds.length === 0) return updateRows();
    world.network.request(
      caller,
      () => world.store.addReceipts(publishedIds),
      updateRows,
      fail,
    );
  }

  get #retryClock(): number {
    return this.#options.world.store.now * RETRY_CLOCK_SPEEDUP;
  }

  #toRowChange({ row, outcome }: RowOutcome): RowChange | undefined {
    const { parts } = this.#options.world;
    if (outcome.kind !== "routed")
      return parts.buildUnpublishedUpdate(row._id, outcome, new Date(this.#retryClock));
    return row.waits && parts.buildPublishedUpdate(row._id, row.waits);
  }

  #onRowFinished(id: string, outcome: Outcome): void {
    this.#pipeline.markFinished(id);
    if (id === this.#probeRowId) {
      this.#probeRowId = undefined;
      this.#resumeSweep({ sent: true, outcome });
    }
  }

  #renewLease(token = this.#pipeline.safeToken(this.#idleToken)): void {
    const { world, caller, holder, localLease } = this.#options;
    const requestedAt = world.monotonic;
    this.#isRenewing = true;
    world.network.request(
      caller,
      () =>
        world.store.updateLease(
          buildHolderFilter(holder, localLease.epoch),
          buildRenewUpdate(LEASE_MS, token as never),
        ) !== undefined,
      (isStillHolder) => {
        this.#isRenewing = false;
        if (isStillHolder)
          return localLease.onRenewed(requestedAt, world.monotonic, LEASE_MS);
        localLease.onLost();
        this.#hasEnded = true;
      },
      () => {
        this.#isRenewing = false;
        if (!this.#isLeaseValid) this.#hasEnded = true;
      },
    );
  }

  /**
   * The position of the last change that the stream has read. It is the resume token to save when no row is in
   * progress.
   */
  get #idleToken(): Position | undefined {
    return this.#nextPosition === undefined || this.#nextPosition === 0
      ? undefined
      : this.#nextPosition - 1;
  }

  #endTerm(): void {
    const { world, caller, holder, localLease, onEnd } = this.#options;
    const finishedToken = this.#pipeline.finishedToken;
    const filter = buildHolderFilter(holder, localLease.epoch);
    if (this.#isLeaseValid && finishedToken !== undefined)
      world.network.request(
        caller,
        () =>
          world.store.updateLease(
            filter,
            buildRenewUpdate(LEASE_MS, finishedToken as never),
          ),
        () => {},
      );
    world.network.request(
      caller,
      () => world.store.updateLease(filter, RELEASE_UPDATE),
      () => {},
    );
    localLease.onLost();
    this.publisher.stop(world.randomInt(3));
    onEnd();
  }

  #startSweep(): void {
    if (this.#sweep) return;
    this.#gaps = this.#pipeline.onSweepStart();
    this.#sweep = this.#options.world.parts.sweep({
      databases: ["lab"],
      range: this.#range,
      isKnown: (id) => this.#pipeline.isKnown(id),
      shouldContinue: () => this.#shouldContinue,
    });
    this.#advanceSweep(this.#sweep.next());
  }

  #advanceSweep(next: IteratorResult<SweepStep, SweepResult>): void {
    if (next.done) {
      if (next.value.isComplete) this.#pipeline.onSweepEnd(this.#gaps);
      return this.#endSweep();
    }
    this.#sweepStep = next.value;
    this.#isStepSent = false;
  }

  #endSweep(): void {
    this.#sweep = undefined;
    this.#sweepStep = undefined;
    this.#isStepSent = false;
    this.#barrierId = undefined;
    this.#probeRowId = undefined;
    this.#cursors.clear();
    this.#pipeline.setSweepPublishing(false);
  }

  #resumeSweep(result: unknown): void {
    this.#barrierId = undefined;
    if (this.#sweep) this.#advanceSweep(this.#sweep.next(result));
  }

  get #canRunSweepStep(): boolean {
    const needsCapacity =
      this.#sweepStep?.do === "publish" || this.#sweepStep?.do === "probe";
    return !needsCapacity || this.publisher.hasCapacity;
  }

  #runSweepStep(): void {
    const step = this.#sweepStep as SweepStep;
    const { store } = this.#options.world;
    this.#isStepSent = true;
    switch (step.do) {
      case "ids":
        return this.#queryForSweep(() =>
          store
            .find(step.filter)
            .slice(0, step.limit)
            .map(({ _id }) => _id),
        );
      case "time":
        return this.#queryForSweep(() => BigInt(store.time));
      case "position":
        return this.#queryForSweep(() => store.sweepPosition);
      case "scan":
        return this.#queryForSweep(() => store.scan(step));
      case "save":
        return this.#queryForSweep(() => {
          store.sweepPosition = { ...store.sweepPosition, ...step.position };
        });
      case "rows":
        return this.#queryForSweep(() =>
          cloneDeep(
            [...store.outbox.values()].filter(
              (row) =>
                step.ids.includes(row._id) &&
                (store.isPending(row) || (row.waits && !row.failed)),
            ),
          ),
        );
      case "types":
        return this.#queryForSweep(() => [
          ...new Set(store.find(step.filter).map(({ eventType }) => eventType)),
        ]);
      case "refused keys":
        return this.#queryForSweep(() => [
          ...new Set(store.find(REJECTED_ROWS).map(({ refused }) => refused?.routingKey)),
        ]);
      case "now":
        return this.#resumeSweep(this.#retryClock);
      case "barrier":
        return this.#sendBarrier();
      case "publishing":
        this.#pipeline.setSweepPublishing(step.on);
        return this.#resumeSweep(undefined);
      case "publish":
      case "probe":
        return this.#publishSweptRow(step);
      case "next":
        return this.#readNext(step.filter);
    }
  }

  #queryForSweep(execute: () => unknown): void {
    const { world, caller } = this.#options;
    const sweep = this.#sweep;
    world.network.request(
      caller,
      execute,
      (result) => {
        if (this.#sweep === sweep) this.#resumeSweep(result);
      },
      () => {
        if (this.#sweep === sweep) this.#endSweep();
      },
    );
  }

  #sendBarrier(): void {
    const { world, caller, holder } = this.#options;
    const id = `barrier ${holder} ${this.#barrierCount++}`;
    this.#barrierId = id;
    const sweep = this.#sweep;
    world.network.request(
      caller,
      () => world.store.insert({ _id: id, fence: true }),
      () => {},
      () => {
        if (this.#sweep === sweep && this.#barrierId === id) this.#endSweep();
      },
    );
  }

  #publishSweptRow({
    do: action,
    row,
  }: Extract<SweepStep, { do: "publish" | "probe" }>): void {
    const commands = this.#pipeline.onSweptRow(row._id);
    if (commands.length === 0) return this.#resumeSweep({ sent: false });
    if (action === "probe") this.#probeRowId = row._id;
    this.#executeCommands(commands, row);
    if (action === "publish") this.#resumeSweep({ sent: true });
  }

  /**
   * Gives the sweep the next row that matches the filter. This simulates a cursor that fetches all its rows when it is
   * opened.
   */
  #readNext(filter: object): void {
    const { store } = this.#options.world;
    const cursorRows = this.#cursors.get(filter);
    if (cursorRows) return this.#resumeSweep(cursorRows.shift());
    this.#queryForSweep(() => {
      const rows = cloneDeep(store.find(filter));
      this.#cursors.set(filter, rows);
      return rows.shift();
    });
  }
}
