/** Carries out the `deliverySteps` of one message, using MongoDB and RabbitMQ. */

import type { Refusal } from "../amqp/envelope.ts";
import { CopyRefusedError } from "../amqp/send-copy.ts";
import type { Delivery } from "../amqp/subscription.ts";
import type { Logger } from "../contracts/tools.ts";
import { LetterClosed, recordDropped } from "../dead-letters/closed.ts";
import type { DeadLetter } from "../dead-letters/dead-letter.ts";
import { EventClosedError } from "../dead-letters/errors.ts";
import { doneOf, isAlreadyDone } from "../idempotency/inbox.ts";
import {
  BookkeepingError,
  bookkeeping,
  codeOf,
  countsAsAttempt,
  messageOfError,
} from "../util/errors/failure.ts";
import { describeError } from "../util/errors/report.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import { groupBy } from "../util/values/tables.ts";
import type { ConsumerMeter } from "./consumer-meter.ts";
import {
  type AttemptResult,
  type DeliveryStep,
  type DeliverySteps,
  deliverySteps,
  waitingSteps,
} from "./delivery-steps.ts";
import { handleEvents } from "./handle-events.ts";
import { isFinalError } from "./handler.ts";
import { mayWait } from "./retry-policy.ts";
import type { RetryRouter } from "./retry-router.ts";
import { traceMove, traceWorks } from "./tracing.ts";
import type { Work, WorkContext } from "./work-item.ts";

export interface AttemptRunnerOptions {
  context: WorkContext;
  logger: Logger;
  router: RetryRouter;
  meter: ConsumerMeter;
  ack: (delivery: Delivery) => void;
  isOrdered: boolean;
  /** Returns the work to the buffer for that time. */
  hold: (work: Work, seconds: number) => void;
}

type Step<K extends DeliveryStep["do"]> = Extract<DeliveryStep, { do: K }>;

export class AttemptRunner {
  readonly #options: AttemptRunnerOptions;
  readonly #waitsLog = new LogThrottle();
  constructor(options: AttemptRunnerOptions) {
    this.#options = options;
  }

  /**
   * When this resolves, the delivery has been acked, or is held in the buffer.
   * @throws errors that do not count as an attempt, and if a failure could not be recorded or its message not be copied onward
   */
  run(work: Work): Promise<void> {
    const { context, isOrdered } = this.#options;
    const delays =
      work.handler?.retryDelaysSeconds ?? context.backbone.settings.retryDelaysSeconds;
    const isAgain = work.dueAt !== undefined;
    return this.#follow(deliverySteps(work.state, isAgain, { delays, isOrdered }), work);
  }

  /** Lets the event wait for what `error` says is unavailable. */
  wait(work: Work, error: unknown): Promise<void> {
    const { context, logger, meter, isOrdered } = this.#options;
    const { eventType, eventId } = work.event;
    if (this.#waitsLog.isDue(false))
      logger.warn(
        `${context.service}: ${eventType} ${eventId} waits, ${messageOfError(error)}`,
      );
    meter.postponed(codeOf(error), work.state.waitedMs);
    const delays = context.backbone.settings.retryDelaysSeconds;
    return this.#follow(waitingSteps(work.state, { delays, isOrdered }), work);
  }

  async #follow(steps: DeliverySteps, work: Work): Promise<void> {
    let next = steps.next();
    while (!next.done) next = steps.next(await this.#carryOut(next.value, work));
  }

  /**
   * Handles several events in one transaction, then acks them. If some were already handled, it only acks those.
   * @returns the events that remain to be handled, fewer than before
   * @throws any error of a handler or MongoDB; nothing has changed then
   */
  async together(works: readonly Work[]): Promise<readonly Work[]> {
    const copies = groupBy(works, ({ event }) => event.eventId);
    const firsts = new Set([...copies.values()].flatMap(([first]) => first ?? []));
    try {
      await this.#transaction([...firsts], (work) => work.state.attempts + 1);
    } catch (error) {
      if (!isAlreadyDone(error, this.#options.context.db)) throw error;
      const left = await this.#notDone(works);
      if (left.length === works.length) throw error;
      for (const work of works) if (!left.includes(work)) this.#ack(work, "duplicate");
      return left;
    }
    for (const work of works) this.#ack(work, firsts.has(work) ? "handled" : "duplicate");
    return [];
  }

  /** @returns those that have not been handled yet @throws infrastructure failures */
  async #notDone(works: readonly Work[]): Promise<readonly Work[]> {
    const { db, service } = this.#options.context;
    const eventIds = works.map(({ event }) => event.eventId);
    const wanted = works.flatMap(({ event, handler }) => (handler ? event.eventId : []));
    const done = await bookkeeping(
      "Reading the inbox",
      doneOf(db, service, eventIds, wanted),
    );
    return works.filter(({ event }) => !done.has(event.eventId));
  }

  /** Copies an unreadable message to the dead letters, then acks it. */
  async refuse(delivery: Delivery, refusal: Refusal): Promise<void> {
    const { context, logger, router, meter, ack } = this.#options;
    const { code, eventType = "a message", eventId = "" } = refusal;
    logger.warn(
      `${context.service}: refused ${eventType} ${eventId} (${code}); dead letter.`,
    );
    await router.refuse(delivery.message, refusal, context.backbone.clock());
    meter.count("refused");
    ack(delivery);
  }

  async #carryOut(step: DeliveryStep, work: Work): Promise<unknown> {
    switch (step.do) {
      case "look up":
        return this.#options.router.recorded(work);
      case "attempt":
        return this.#attempt(work, step);
      case "record":
        return this.#record(work, step);
      case "move on":
        return this.#moveOn(work, step);
      case "postpone":
        return this.#toRetryQueue(
          this.#options.router.postpone(
            work,
            step.seconds,
            step.waitedMs,
            this.#options.context.backbone.clock(),
          ),
        );
      case "hold":
        return this.#hold(work, step);
      case "ack":
        return this.#ack(work, step.result);
    }
  }

  #ack({ delivery }: Work, result: Step<"ack">["result"]): void {
    if (result === "duplicate") this.#options.meter.count("duplicates");
    this.#options.ack(delivery);
  }

  async #attempt(work: Work, { attempt }: Step<"attempt">): Promise<AttemptResult> {
    try {
      await this.#transaction([work], () => attempt);
      return { kind: "done" };
    } catch (error) {
      if (error instanceof LetterClosed) return this.#drop(work, error.letter);
      if (error instanceof EventClosedError)
        return { kind: "failed", error, isFinal: true };
      if (isAlreadyDone(error, this.#options.context.db)) {
        if ((await this.#notDone([work])).length === 0) return { kind: "duplicate" };
        // The inbox entry that caused the duplicate key has not reached a majority. It may be rolled back, so we must not ack.
        throw new BookkeepingError("The inbox's claim", error);
      }
      if (countsAsAttempt(error))
        return { kind: "failed", error, isFinal: isFinalError(work.handler, error) };
      if (
        mayWait(work.state, this.#options.isOrdered) ||
        error instanceof BookkeepingError
      )
        throw error;
      return { kind: "failed", error };
    }
  }

  async #drop({ event }: Work, letter: DeadLetter): Promise<AttemptResult> {
    const { context, logger } = this.#options;
    const recording = recordDropped(context.db, letter, context.backbone.clock());
    await bookkeeping("The audit of dead letters", recording);
    logger.info(
      `${context.service}: dropped a copy of ${event.eventType} ${event.eventId}, whose dead letter is closed.`,
    );
    return { kind: "duplicate" };
  }

  async #transaction(
    works: readonly Work[],
    attempt: (work: Work) => number,
  ): Promise<void> {
    const { context, meter } = this.#options;

    const since = performance.now();
    await traceWorks(context, works, attempt, (traced) =>
      handleEvents(context, traced, attempt),
    );
    meter.handled(works, since);
  }

  #record(work: Work, { attempt, error }: Step<"record">): Promise<number> {
    const { context, logger, router, meter } = this.#options;
    const { eventType, eventId } = work.event;
    meter.failed(eventType);
    work.state.errorCode = codeOf(error);
    logger.warn(
      `${context.service}: ${eventType} ${eventId} failed at attempt ${attempt} (${describeError(error)}).`,
    );
    return router.record(work, attempt, error, context.backbone.clock());
  }

  #hold(work: Work, { seconds, state }: Step<"hold">): void {
    const { context, meter, hold } = this.#options;
    Object.assign(work.state, state);
    if (state.attempts) {
      work.state.firstFailedAt ??= context.backbone.clock().toISOString();
      meter.count("retried");
    }
    hold(work, seconds);
  }

  async #moveOn(
    work: Work,
    { step, attempt, error }: Step<"move on">,
  ): Promise<"refused" | undefined> {
    const { context, logger, router, meter } = this.#options;
    const next = step.kind === "delay" ? `again in ${step.seconds} s` : "dead letter";
    logger.warn(
      `${context.service}: ${work.event.eventType} ${work.event.eventId}, next: ${next}.`,
    );
    const moved = traceMove(context, work, step, () =>
      router.moveOn(work, step, attempt, error, context.backbone.clock()),
    );
    if (step.kind === "dead-letter") {
      await moved;
      meter.count("deadLettered");
      return undefined;
    }
    const refusal = await this.#toRetryQueue(moved);
    if (!refusal) meter.count("retried");
    return refusal;
  }

  async #toRetryQueue(sending: Promise<void>): Promise<"refused" | undefined> {
    const { context, logger, meter } = this.#options;
    // Counted first, because the copy may come back before its confirm does.
    meter.countRetry(1);
    try {
      await sending;
    } catch (refusal) {
      meter.countRetry(-1);
      if (!(refusal instanceof CopyRefusedError)) throw refusal;
      logger.warn(`${context.service}: ${refusal.message}.`);
      return "refused";
    }
    return undefined;
  }
}
