/**
 * Processes delivered messages. The generator `deliverySteps` decides what to do next, and this class executes each
 * step on MongoDB and RabbitMQ.
 */

import type { Refusal } from "../base/amqp/envelope.ts";
import { CopyRefusedError } from "../base/amqp/send-copy.ts";
import type { Delivery } from "../base/amqp/subscription.ts";
import type { Logger } from "../base/contracts/tools.ts";
import { deepCopy } from "../base/mongo/deep-copy.ts";
import { BackgroundRun } from "../base/telemetry/background-run.ts";
import {
  BookkeepingError,
  bookkeeping,
  countsAsAttempt,
  getErrorCode,
  messageOfError,
} from "../base/util/errors/failure.ts";
import { describeError, logStack } from "../base/util/errors/report.ts";
import { LogThrottle } from "../base/util/process/repeats.ts";
import { LetterClosed, recordDropped } from "../dead-letters/closed.ts";
import type { DeadLetter } from "../dead-letters/dead-letter.ts";
import { EventClosedError } from "../dead-letters/errors.ts";
import { findProcessedIds, isInboxDuplicate } from "../idempotency/inbox.ts";
import type { ConsumerMeter } from "./consumer-meter.ts";
import {
  type AttemptResult,
  type DeliveryStep,
  type DeliverySteps,
  deliverySteps,
  postponeSteps,
} from "./delivery-steps.ts";
import { handleEvents } from "./handle-events.ts";
import { isFinalError } from "./handler.ts";
import { mayWaitForOutage } from "./retry-policy.ts";
import type { RetryRouter } from "./retry-router.ts";
import { traceForwarding, traceHandling } from "./tracing.ts";
import type { ConsumerContext, WorkItem } from "./work-item.ts";

export interface AttemptRunnerOptions {
  context: ConsumerContext;
  logger: Logger;
  router: RetryRouter;
  meter: ConsumerMeter;
  ack: (delivery: Delivery) => void;
  isOrdered: boolean;
  /** Puts the message back into the consumer's in-memory buffer, to be tried again after this many seconds. */
  delayInMemory: (item: WorkItem, seconds: number) => void;
}

type StepOfKind<K extends DeliveryStep["do"]> = Extract<DeliveryStep, { do: K }>;

export class AttemptRunner {
  readonly #options: AttemptRunnerOptions;
  readonly #postponeLog = new LogThrottle();
  constructor(options: AttemptRunnerOptions) {
    this.#options = options;
  }

  /**
   * Processes one message. When this resolves, the message has been acknowledged, or waits in the consumer's buffer for
   * a retry.
   * @throws errors that don't count as a failed attempt, such as outages. It also throws if a failure can't be
   * recorded, or if the message can't be copied to a retry queue or the dead letter queue.
   */
  run(item: WorkItem): Promise<void> {
    const { context, isOrdered } = this.#options;
    const delays =
      item.handler?.retryDelaysSeconds ?? context.backbone.settings.retryDelaysSeconds;
    const wasTriedBefore = item.dueAt !== undefined;
    return this.#runSteps(
      deliverySteps(item.state, wasTriedBefore, { delays, isOrdered }),
      item,
    );
  }

  /**
   * Postpones an event without counting a failed attempt, because `error` says that a service or server is unavailable.
   */
  postpone(item: WorkItem, error: unknown): Promise<void> {
    const { context, logger, meter, isOrdered } = this.#options;
    const { eventType, eventId } = item.event;
    if (this.#postponeLog.isDue(false))
      logger.warn(
        `${context.service}: ${eventType} ${eventId} waits, ${messageOfError(error)}`,
      );
    meter.onPostponed(getErrorCode(error), item.state.waitedMs);
    const delays = context.backbone.settings.retryDelaysSeconds;
    return this.#runSteps(postponeSteps(item.state, { delays, isOrdered }), item);
  }

  async #runSteps(steps: DeliverySteps, item: WorkItem): Promise<void> {
    let next = steps.next();
    while (!next.done) next = steps.next(await this.#execute(next.value, item));
  }

  /**
   * Handles several events in one transaction, and then acknowledges them. If some of them turn out to be duplicates,
   * the transaction is rolled back, and only the duplicates are acknowledged.
   * @returns the events that still have to be handled, which are always fewer than `items`
   * @throws any error of a handler or of MongoDB, after the transaction was rolled back
   */
  async runBatch(items: readonly WorkItem[]): Promise<readonly WorkItem[]> {
    const copiesByEventId = Map.groupBy(items, ({ event }) => event.eventId);
    const firstCopies = new Set(
      [...copiesByEventId.values()].flatMap(([firstCopy]) => firstCopy ?? []),
    );
    try {
      await this.#runTransaction([...firstCopies], (item) => item.state.attempts + 1);
    } catch (error) {
      if (!isInboxDuplicate(error, this.#options.context.db)) throw error;
      const remainingItems = await this.#findUnprocessed(items);
      if (remainingItems.length === items.length) throw error;
      for (const item of items)
        if (!remainingItems.includes(item)) this.#ack(item, "duplicate");
      return remainingItems;
    }
    for (const item of items)
      this.#ack(item, firstCopies.has(item) ? "handled" : "duplicate");
    return [];
  }

  /**
   * Returns the items whose events are not yet in the inbox, the collection that records which events the service has
   * handled.
   * @throws if the inbox can't be read
   */
  async #findUnprocessed(items: readonly WorkItem[]): Promise<readonly WorkItem[]> {
    const { db, service } = this.#options.context;
    const eventIds = items.map(({ event }) => event.eventId);
    const idsWithHandler = items.flatMap(({ event, handler }) =>
      handler ? event.eventId : [],
    );
    const processedIds = await bookkeeping(
      "Reading the inbox",
      findProcessedIds(db, service, eventIds, idsWithHandler),
    );
    return items.filter(({ event }) => !processedIds.has(event.eventId));
  }

  /** Copies an invalid message to the dead letter queue, and then acknowledges the original. */
  async deadLetterInvalid(delivery: Delivery, refusal: Refusal): Promise<void> {
    const { context, logger, router, meter, ack } = this.#options;
    const { code, eventType = "a message", eventId = "" } = refusal;
    logger.warn(
      `${context.service}: refused ${eventType} ${eventId} (${code}); dead letter.`,
    );
    await router.deadLetterInvalid(delivery.message, refusal, context.backbone.clock());
    meter.count("refused");
    ack(delivery);
  }

  async #execute(step: DeliveryStep, item: WorkItem): Promise<unknown> {
    switch (step.do) {
      case "look up":
        return this.#options.router.loadAttempts(item);
      case "attempt":
        return this.#attempt(item, step);
      case "record":
        return this.#recordFailure(item, step);
      case "move on":
        return this.#forward(item, step);
      case "postpone":
        return this.#awaitRetryCopy(
          this.#options.router.postpone(
            item,
            step.seconds,
            step.waitedMs,
            this.#options.context.backbone.clock(),
          ),
        );
      case "hold":
        return this.#delayInMemory(item, step);
      case "ack":
        return this.#ack(item, step.result);
    }
  }

  #ack({ delivery, event }: WorkItem, result: StepOfKind<"ack">["result"]): void {
    const { context, logger, meter, ack } = this.#options;
    if (result === "duplicate") meter.count("duplicates");
    logger.debug(`${context.service}: ${event.eventType} ${event.eventId}, ${result}.`);
    ack(delivery);
  }

  async #attempt(
    item: WorkItem,
    { attempt }: StepOfKind<"attempt">,
  ): Promise<AttemptResult> {
    try {
      await this.#runTransaction([item], () => attempt);
      return { kind: "done" };
    } catch (error) {
      if (error instanceof LetterClosed)
        return this.#dropCopyOfClosedDeadLetter(item, error.deadLetter);
      if (error instanceof EventClosedError)
        return { kind: "failed", error, isFinal: true };
      if (isInboxDuplicate(error, this.#options.context.db)) {
        if ((await this.#findUnprocessed([item])).length === 0)
          return { kind: "duplicate" };
        // Another transaction has recorded this event as handled, which caused the duplicate key error. But that write
        // has not reached a majority of the replica set and may still be rolled back, so the message must not be
        // acknowledged.
        throw new BookkeepingError("The inbox's claim", error);
      }
      if (countsAsAttempt(error))
        return { kind: "failed", error, isFinal: isFinalError(item.handler, error) };
      if (
        mayWaitForOutage(item.state, this.#options.isOrdered) ||
        error instanceof BookkeepingError
      )
        throw error;
      return { kind: "failed", error };
    }
  }

  async #dropCopyOfClosedDeadLetter(
    { event }: WorkItem,
    deadLetter: DeadLetter,
  ): Promise<AttemptResult> {
    const { context, logger } = this.#options;
    const auditWrite = recordDropped(context.db, deadLetter, context.backbone.clock());
    await bookkeeping("The audit of dead letters", auditWrite);
    logger.info(
      `${context.service}: dropped a copy of ${event.eventType} ${event.eventId}, whose dead letter is closed.`,
    );
    return { kind: "duplicate" };
  }

  async #runTransaction(
    items: readonly WorkItem[],
    attempt: (item: WorkItem) => number,
  ): Promise<void> {
    const { context, meter } = this.#options;

    const startedAt = performance.now();
    await traceHandling(context, items, attempt, (tracedItems) =>
      handleEvents(context, tracedItems, attempt),
    );
    meter.onCommitted(items, startedAt);
  }

  #recordFailure(
    item: WorkItem,
    { attempt, error }: StepOfKind<"record">,
  ): Promise<number> {
    const { context, logger, router, meter } = this.#options;
    const { eventType, eventId, payload, meta } = item.event;
    meter.onFailed(eventType);
    item.state.errorCode = getErrorCode(error);
    logger.warn(
      `${context.service}: ${eventType} ${eventId} failed at attempt ${attempt} (${describeError(error)}).`,
    );
    if (attempt === 1) logStack(logger, error);
    void new BackgroundRun(
      { service: context.tools.self, name: eventType, method: "handle" },
      deepCopy(payload),
      meta,
    ).reportFailure(error);
    return router.recordFailure(item, attempt, error, context.backbone.clock());
  }

  #delayInMemory(item: WorkItem, { seconds, state }: StepOfKind<"hold">): void {
    const { context, meter, delayInMemory } = this.#options;
    Object.assign(item.state, state);
    if (state.attempts) {
      item.state.firstFailedAt ??= context.backbone.clock().toISOString();
      meter.count("retried");
    }
    delayInMemory(item, seconds);
  }

  async #forward(
    item: WorkItem,
    { step, attempt, error }: StepOfKind<"move on">,
  ): Promise<"refused" | undefined> {
    const { context, logger, router, meter } = this.#options;
    const destination =
      step.kind === "delay" ? `again in ${step.seconds} s` : "dead letter";
    logger.warn(
      `${context.service}: ${item.event.eventType} ${item.event.eventId}, next: ${destination}.`,
    );
    const copyConfirmed = traceForwarding(context, item, step, () =>
      router.forward(item, step, attempt, error, context.backbone.clock()),
    );
    if (step.kind === "dead-letter") {
      await copyConfirmed;
      meter.count("deadLettered");
      return undefined;
    }
    const refusal = await this.#awaitRetryCopy(copyConfirmed);
    if (!refusal) meter.count("retried");
    return refusal;
  }

  async #awaitRetryCopy(copyConfirmed: Promise<void>): Promise<"refused" | undefined> {
    const { context, logger, meter } = this.#options;
    // Increase the count of messages in retry queues before waiting for RabbitMQ's confirm. The copy may come back from
    // the retry queue, and decrease the count, before that confirm arrives.
    meter.countRetry(1);
    try {
      await copyConfirmed;
    } catch (error) {
      meter.countRetry(-1);
      if (!(error instanceof CopyRefusedError)) throw error;
      logger.warn(`${context.service}: ${error.message}.`);
      return "refused";
    }
    return undefined;
  }
}
