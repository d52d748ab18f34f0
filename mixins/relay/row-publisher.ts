/**
 * The rule of the outbox, second half. The relay publishes each committed row, and writes its receipt only after RabbitMQ has
 * confirmed it. A row without a receipt is published again, so a crash may cause a duplicate, but never a loss.
 * The rows come from `change-stream-reader.ts`, and those that it has missed from `sweep.ts`.
 */

import type { ResumeToken } from "mongodb";
import { messageOf, type OutgoingMessage } from "../amqp/message.ts";
import { ConfirmedPublisher, type Outcome } from "../amqp/publisher.ts";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { traceSend } from "../telemetry/message-spans.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import { DAY_MS } from "../util/time/clock.ts";
import { type Deferred, deferred } from "../util/values/deferred.ts";
import type { BacklogAge } from "./backlog-age.ts";
import { listExpected } from "./delivery-check.ts";
import type { Lease } from "./lease.ts";
import { isOnlyForOmitted, OptionalEvents } from "./optional-events.ts";
import { type Command, PublishPipeline } from "./publish-pipeline.ts";
import type { ReceiptRow } from "./receipt-batches.ts";
import { ReceiptWriter } from "./receipt-writer.ts";
import { isRefusedTooLong, RefusalBackoff } from "./refusal-backoff.ts";

/**
 * For this many milliseconds after becoming the leader, the relay hurries its receipts, so that even a short term stores some.
 */
const YOUNG_MS = 1_000;

const REFUSED_TOO_LONG =
  "A queue has refused it for so long that consumers which have handled it may not recognise another copy.";

interface RowPublisherOptions {
  backbone: Backbone;
  logger: Logger;
  lease: Lease;
}

export class RowPublisher {
  readonly publisher: ConfirmedPublisher;
  readonly receipts: ReceiptWriter;
  readonly pipeline = new PublishPipeline<ResumeToken>();
  readonly refusals = new RefusalBackoff();
  readonly counts = { published: 0, returned: 0, failed: 0, swept: 0 };
  readonly #options: RowPublisherOptions;
  readonly #backlog: BacklogAge;
  /** Rows whose outcome the sweep waits for. */
  readonly #probes = new Map<string, Deferred<Outcome>>();
  readonly #optionalEvents: OptionalEvents;
  readonly #refusalsLog = new LogThrottle();
  /** These callers of `room` wait until more receipts are written. */
  readonly #receiptWaiters: (() => void)[] = [];
  #ended = false;

  constructor(options: RowPublisherOptions, backlog: BacklogAge) {
    const { backbone, logger } = options;
    const { connection, settings } = backbone;
    this.#backlog = backlog;
    this.#options = options;
    this.#optionalEvents = new OptionalEvents(backbone.clock, logger);
    this.publisher = new ConfirmedPublisher({
      connection,
      logger,
      window: settings.relay.window,
    });
    this.receipts = this.#createReceiptWriter();
  }

  /** Sends the row to RabbitMQ. The outcome, which is RabbitMQ's answer or the reason why it can't be sent, goes to `#settle`. */
  #publish(database: string, row: OutboxRow): void {
    const { settings, tracer } = this.#options.backbone;
    const sent = withoutBody(row);
    const onSettled = (outcome: Outcome): void => this.#settle(database, sent, outcome);
    if (isRefusedTooLong(row, Date.now(), settings.retention.inboxDays * DAY_MS))
      return onSettled({ kind: "failed", reason: REFUSED_TOO_LONG });
    let message: OutgoingMessage;
    try {
      message = messageOf(row, settings.exchange);
    } catch (error) {
      return onSettled({ kind: "failed", reason: messageOfError(error) });
    }
    crashPoint("relay.before-publish");
    const tell = tracer ? traceSend(tracer, row, message, onSettled) : onSettled;
    this.publisher.publish(message, tell);
  }

  /** A confirmed row gets its receipt. For any other, the reason is written into the row instead. */
  #settle(database: string, row: SentRow, rawOutcome: Outcome): void {
    const isDropped =
      this.#needsNoQueue(row, rawOutcome) && rawOutcome.kind === "unroutable";
    const outcome: Outcome = isDropped ? { kind: "routed" } : rawOutcome;
    crashPoint("relay.after-confirm");
    this.#count(row, outcome, row.optional);
    // The sweep is told first. If it waited for the receipt, one database that refuses writes would delay the sweep of all.
    this.#probes.get(row._id)?.resolve(outcome);
    this.#probes.delete(row._id);
    for (const command of this.pipeline.settled(row._id, outcome))
      this.#writeReceipt(database, row, command.outcome);
  }

  /** Whether the row counts as published although no queue is bound for it. */
  #needsNoQueue(
    { eventType, target, optional, unroutable }: SentRow,
    outcome: Outcome,
  ): boolean {
    const { backbone } = this.#options;
    if (!target && backbone.settings.relay.unrouted === "drop") return true;
    if (!target && outcome.kind === "unroutable" && isOnlyForOmitted(backbone, eventType))
      return true;
    return (
      !!optional && this.#optionalEvents.mayDrop(eventType, outcome, unroutable?.since)
    );
  }

  #createReceiptWriter(): ReceiptWriter {
    const { backbone, logger, lease } = this.#options;
    const { client, settings } = backbone;
    const since = performance.now();
    return new ReceiptWriter({
      client,
      epoch: () => lease.epoch,
      // This stays true while the term is ending, so that confirmed rows still get their receipts.
      mayWrite: () => lease.valid,
      // Write receipts soon if the term is ending or has only just begun, if many are waiting, or if a test may wait for them
      // with `settled()`. Otherwise collect them for longer.
      mayLinger: () =>
        !this.#ended &&
        performance.now() - since > YOUNG_MS &&
        this.receipts.pending < settings.relay.window / 8 &&
        !backbone.activity.rows,
      listExpected: async (rows) => {
        await backbone.record.refreshIfStale();
        return listExpected(backbone.record.subscribers, rows);
      },
      onError: (error, database) => {
        logger.warn(
          `Relay: receipts of ${database} are tried again (${messageOfError(error)}).`,
        );
        // The rows of this database no longer count towards the window, so there may be room for others.
        this.#wake();
      },
    });
  }

  /** Wakes all callers that wait for room, because the term has ended. */
  end(): void {
    this.#ended = true;
    this.publisher.wake();
    this.#wake();
  }

  /**
   * The window limits both unconfirmed rows and confirmed ones without a receipt, because both are sent again after a crash. Rows
   * of databases that refuse writes have a window of their own, so that the other databases continue.
   */
  get hasRoom(): boolean {
    const withoutReceipt =
      this.pipeline.size - this.publisher.inFlight - this.receipts.held;
    return (
      this.publisher.hasRoom &&
      withoutReceipt < this.#options.backbone.settings.relay.window
    );
  }

  /** A database that refuses writes has its further rows left to a later sweep, once a whole window of receipts is stuck. */
  isHeldBack(database: string): boolean {
    return (
      this.receipts.isStuck(database) &&
      this.receipts.held >= this.#options.backbone.settings.relay.window
    );
  }

  /** Resolves when there may be room, or at the end. Callers must check again. */
  room(): Promise<void> {
    if (this.hasRoom || this.#ended) return Promise.resolve();
    if (!this.publisher.hasRoom) return this.publisher.room();
    return new Promise((resolve) => this.#receiptWaiters.push(resolve));
  }

  #wake(): void {
    for (const resolve of this.#receiptWaiters.splice(0)) resolve();
  }

  /** @returns undefined if the row is not sent, because it is in progress or has just been finished */
  publishSwept(
    database: string,
    row: OutboxRow,
  ): { outcome: Promise<Outcome> } | undefined {
    const commands = this.pipeline.swept(row._id);
    if (commands.length === 0) return undefined;
    const probe = deferred<Outcome>();
    this.#probes.set(row._id, probe);
    this.carryOut(commands, database, row);
    return { outcome: probe.promise };
  }

  carryOut(commands: readonly Command[], database: string, row: OutboxRow): void {
    for (const command of commands) {
      if (command.do === "publish") this.#publish(database, row);
      else this.#writeReceipt(database, row, command.outcome);
    }
  }

  #writeReceipt(database: string, row: ReceiptRow, outcome: Outcome): void {
    const onWritten = (): void => {
      this.pipeline.finished(row._id);
      if (outcome.kind === "refused") this.#onRefused(outcome.routingKey);
      this.#options.backbone.activity.rows?.finished(database, row._id);
      if (this.#receiptWaiters.length > 0 && this.hasRoom) this.#wake();
    };
    this.receipts.add({ database, row, outcome, onWritten });
  }

  #count(
    { eventType, eventId }: Pick<OutboxRow, "eventType" | "eventId">,
    outcome: Outcome,
    isOptional = false,
  ): void {
    this.#backlog.answers++;
    if (outcome.kind === "refused") return;
    if (outcome.kind === "routed") this.counts.published++;
    else if (outcome.kind === "unroutable") this.counts.returned++;
    else this.counts.failed++;
    if (outcome.kind === "routed" || (isOptional && outcome.kind === "unroutable"))
      return;
    const reason = outcome.kind === "failed" ? ` (${outcome.reason})` : "";
    this.#options.logger.warn(
      `Relay: ${eventType} ${eventId} is ${outcome.kind}${reason}.`,
    );
  }

  #onRefused(routingKey: string): void {
    const isNew = !this.refusals.routingKeys.includes(routingKey);
    this.refusals.add(routingKey, performance.now());
    if (!this.#refusalsLog.isDue(isNew)) return;
    this.#options.logger.warn(
      `Relay: RabbitMQ refuses ${this.refusals.routingKeys.join(", ")}: a queue that receives it is full ` +
        "(x-overflow reject-publish) or has no leader. These events wait in their outbox and are tried again; others " +
        "are not delayed. See OutboxOld in docs/operators/operations.md.",
    );
  }
}

type SentRow = Omit<OutboxRow, "body" | "meta">;

/** Saves memory: thousands of rows may wait for their confirm or their receipt. */
const withoutBody = ({ body: _body, meta: _meta, ...rest }: OutboxRow): SentRow => rest;
