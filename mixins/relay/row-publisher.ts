/**
 * The rule of the outbox, second half. The relay publishes each committed row, and writes its receipt only after RabbitMQ has
 * confirmed it. A row without a receipt is published again, so a crash may cause a duplicate, but never a loss.
 * The rows come from `change-stream-reader.ts`, and those that it has missed from `sweep.ts`.
 */

import type { ResumeToken } from "mongodb";
import { messageOf, type OutgoingMessage } from "../amqp/message.ts";
import { ConfirmedPublisher, type Outcome } from "../amqp/publisher.ts";
import type { Backbone } from "../backbone.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { traceSend } from "../telemetry/message-spans.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { DAY_MS } from "../util/time/clock.ts";
import type { BacklogAge } from "./backlog-age.ts";
import { OptionalEvents } from "./optional-events.ts";
import { OutcomeLog } from "./outcome-log.ts";
import { type Command, PublishPipeline } from "./publish-pipeline.ts";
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

  /** Does what the pipeline has decided for a row that was read. */
  carryOut(commands: readonly Command[], database: string, row: OutboxRow): void {
    for (const command of commands) {
      if (command.do === "publish") this.#publish(database, row);
      else this.#writeReceipt(database, row, command.outcome);
    }
  }

  /** 1. Sends the row to RabbitMQ. The outcome is RabbitMQ's answer, or the reason why the row can't be sent. */
  #publish(database: string, row: OutboxRow): void {
    const { settings, tracer } = this.#backbone;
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

  /** 2. The outcome is known. A confirmed row gets its receipt. For any other, the reason is written into the row instead. */
  #settle(database: string, row: SentRow, rawOutcome: Outcome): void {
    const isDropped =
      this.#optionalEvents.needsNoQueue(row, rawOutcome) &&
      rawOutcome.kind === "unroutable";
    const outcome: Outcome = isDropped ? { kind: "routed" } : rawOutcome;
    crashPoint("relay.after-confirm");
    this.outcomes.add(row, outcome);
    this.probes.resolve(row._id, outcome);
    for (const command of this.pipeline.settled(row._id, outcome))
      this.#writeReceipt(database, row, command.outcome);
  }

  /** 3. Only when that is stored, the row is finished, and the change stream's saved position may pass it. */
  #writeReceipt(database: string, row: ReceiptRow, outcome: Outcome): void {
    const onWritten = (): void => {
      this.pipeline.finished(row._id);
      if (outcome.kind === "refused") this.outcomes.addRefusal(outcome.routingKey);
      this.#backbone.activity.rows?.finished(database, row._id);
      this.window.wakeIfRoom();
    };
    this.window.receipts.add({ database, row, outcome, onWritten });
  }
}

type SentRow = Omit<OutboxRow, "body" | "meta">;

/** Saves memory: thousands of rows may wait for their confirm or their receipt. */
const withoutBody = ({ body: _body, meta: _meta, ...rest }: OutboxRow): SentRow => rest;
