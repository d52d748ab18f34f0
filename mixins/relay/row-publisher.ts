/**
 * Publishes outbox rows so that none is lost. The relay sends each committed row to RabbitMQ, waits for the confirm,
 * and only then stores a receipt, which records that the row was published. A row without a receipt is published again,
 * so a crash can cause a duplicate, but never a loss.
 *
 * The rows come from the change stream (`change-stream-reader.ts`). A periodic search (`sweep.ts`) finds the rows that
 * the stream has missed.
 */

import type { ResumeToken } from "mongodb";
import type { Backbone } from "../backbone.ts";
import { type OutgoingMessage, toAmqpMessage } from "../base/amqp/message.ts";
import { ConfirmedPublisher, type Outcome } from "../base/amqp/publisher.ts";
import { traceSend } from "../base/telemetry/message-spans.ts";
import { messageOfError } from "../base/util/errors/failure.ts";
import { crashPoint } from "../base/util/process/crash-point.ts";
import { DAY_MS } from "../base/util/time/clock.ts";
import type { OutboxRow } from "../outbox/row.ts";
import type { BacklogAge } from "./backlog-age.ts";
import { OptionalEvents } from "./optional-events.ts";
import { OutcomeLog } from "./outcome-log.ts";
import { type PipelineCommand, PublishPipeline } from "./publish-pipeline.ts";
import { PublishWindow, type PublishWindowOptions } from "./publish-window.ts";
import type { ReceiptRow } from "./receipt-batches.ts";
import { isRefusedTooLong, REFUSED_TOO_LONG } from "./refusal-backoff.ts";
import { SweepProbes } from "./sweep-probes.ts";

export class RowPublisher {
  readonly publisher: ConfirmedPublisher;
  readonly pipeline = new PublishPipeline<ResumeToken>();
  readonly window: PublishWindow;
  readonly probes = new SweepProbes();
  readonly outcomes: OutcomeLog;
  readonly #backbone: Backbone;
  readonly #optionalEvents: OptionalEvents;

  constructor(options: PublishWindowOptions, backlog: BacklogAge) {
    const { backbone, logger } = options;
    const { connection, settings } = backbone;
    this.#backbone = backbone;
    this.#optionalEvents = new OptionalEvents(backbone, logger);
    this.outcomes = new OutcomeLog(logger, backlog);
    this.publisher = new ConfirmedPublisher({
      connection,
      logger,
      window: settings.relay.window,
    });
    this.window = new PublishWindow(options, this.publisher, this.pipeline);
  }

  /** Executes the commands for one outbox row: it publishes the row, or stores the result of publishing it. */
  execute(commands: readonly PipelineCommand[], database: string, row: OutboxRow): void {
    for (const command of commands) {
      if (command.do === "publish") this.#publish(database, row);
      else this.#writeReceipt(database, row, command.outcome);
    }
  }

  /**
   * Step 1 of 3: sends the row to RabbitMQ. The outcome is RabbitMQ's response, or the reason why the row can't be
   * sent.
   */
  #publish(database: string, row: OutboxRow): void {
    const { settings, tracer } = this.#backbone;
    const sentRow = withoutBody(row);
    const onSettled = (outcome: Outcome): void =>
      this.#handleOutcome(database, sentRow, outcome);
    if (isRefusedTooLong(row, Date.now(), settings.retention.inboxDays * DAY_MS))
      return onSettled({ kind: "failed", reason: REFUSED_TOO_LONG });
    let message: OutgoingMessage;
    try {
      message = toAmqpMessage(row, settings.exchange);
    } catch (error) {
      return onSettled({ kind: "failed", reason: messageOfError(error) });
    }
    crashPoint("relay.before-publish");
    const onOutcome = tracer ? traceSend(tracer, row, message, onSettled) : onSettled;
    this.publisher.publish(message, onOutcome);
  }

  /**
   * Step 2 of 3: handles RabbitMQ's response or the error. A confirmed row will be recorded as published. For any other
   * row, the reason will be stored in the row.
   */
  #handleOutcome(database: string, row: SentRow, rawOutcome: Outcome): void {
    const isDropped =
      this.#optionalEvents.needsNoQueue(row, rawOutcome) &&
      rawOutcome.kind === "unroutable";
    const outcome: Outcome = isDropped ? { kind: "routed" } : rawOutcome;
    crashPoint("relay.after-confirm");
    this.outcomes.add(row, outcome);
    this.probes.resolve(row._id, outcome);
    for (const command of this.pipeline.onOutcome(row._id, outcome))
      this.#writeReceipt(database, row, command.outcome);
  }

  /**
   * Step 3 of 3: stores the outcome in MongoDB. Only after that write may the change stream's saved resume token move
   * past the row.
   */
  #writeReceipt(database: string, row: ReceiptRow, outcome: Outcome): void {
    const onWritten = (): void => {
      this.pipeline.markFinished(row._id);
      if (outcome.kind === "refused") this.outcomes.addRefusal(outcome.routingKey);
      this.#backbone.activity.rows?.finished(database, row._id);
      this.window.wakeIfCapacity();
    };
    this.window.receipts.add({ database, row, outcome, onWritten });
  }
}

type SentRow = Omit<OutboxRow, "body" | "meta">;

/**
 * Drops a row's body and metadata to save memory, because thousands of sent rows may be waiting for their confirm or
 * their write.
 */
const withoutBody = ({ body: _body, meta: _meta, ...rest }: OutboxRow): SentRow => rest;
