/** Carries out the `deliverySteps` of one message, using MongoDB and RabbitMQ. */

import type { Refusal } from "../amqp/envelope.ts";
import { MAX_ROUNDS } from "../amqp/pausing.ts";
import { CopyRefusedError } from "../amqp/send-copy.ts";
import type { Delivery } from "../amqp/subscription.ts";
import type { Logger } from "../contracts/tools.ts";
import {
  BookkeepingError,
  bookkeeping,
  codeOf,
  isInfrastructureFailure,
  isWriteConflict,
} from "../errors/failure.ts";
import { doneOf, isAlreadyDone } from "../idempotency/inbox.ts";
import { groupBy } from "../values/tables.ts";
import {
  type AttemptResult,
  type DeliveryStep,
  deliverySteps,
} from "./delivery-steps.ts";
import type { Failures } from "./failures.ts";
import type { ConsumerMeter } from "./meter.ts";
import { traceMove, traceWorks } from "./trace.ts";
import { runTransaction, type Work, type WorkContext } from "./work.ts";

export interface AttemptsOptions {
  context: WorkContext;
  logger: Logger;
  failures: Failures;
  meter: ConsumerMeter;
  ack: (delivery: Delivery) => void;
}

type Step<K extends DeliveryStep["do"]> = Extract<DeliveryStep, { do: K }>;

export class Attempts {
  readonly #options: AttemptsOptions;
  constructor(options: AttemptsOptions) {
    this.#options = options;
  }

  /**
   * @throws after infrastructure failures, and when a failure could not be recorded or moved on. Everything else ends
   * with an ack.
   */
  async run(work: Work, isAgain = false): Promise<void> {
    const { retryDelaysSeconds } = this.#options.context.backbone.settings;
    const steps = deliverySteps(work.state, isAgain, retryDelaysSeconds);
    let next = steps.next();
    while (!next.done) next = steps.next(await this.#carryOut(next.value, work, isAgain));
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
    const done = await bookkeeping("Reading the inbox", doneOf(db, service, eventIds));
    return works.filter(({ event }) => !done.has(event.eventId));
  }

  /** Copies an unreadable message to the dead letters, then acks it. */
  async refuse(delivery: Delivery, refusal: Refusal): Promise<void> {
    const { context, logger, failures, meter, ack } = this.#options;
    const { code, eventType = "a message", eventId = "" } = refusal;
    logger.warn(
      `${context.service}: refused ${eventType} ${eventId} (${code}); dead letter.`,
    );
    await failures.refuse(delivery.message, refusal, context.backbone.clock());
    meter.refused();
    ack(delivery);
  }

  async #carryOut(step: DeliveryStep, work: Work, isAgain: boolean): Promise<unknown> {
    switch (step.do) {
      case "look up":
        return this.#options.failures.recorded(work);
      case "attempt":
        return this.#attempt(work, step, isAgain);
      case "record":
        return this.#record(work, step);
      case "move on":
        return this.#moveOn(work, step);
      case "put back":
        return this.#putBack(work);
      case "ack":
        return this.#ack(work, step.result);
    }
  }

  #ack({ delivery }: Work, result: Step<"ack">["result"]): void {
    if (result === "duplicate") this.#options.meter.duplicate();
    this.#options.ack(delivery);
  }

  /** @param isAgain the consumer is paused, so an outage can't be distinguished from a failure of this message */
  async #attempt(
    work: Work,
    { attempt }: Step<"attempt">,
    isAgain: boolean,
  ): Promise<AttemptResult> {
    try {
      await this.#transaction([work], () => attempt);
      return { kind: "done" };
    } catch (error) {
      if (isAlreadyDone(error, this.#options.context.db)) {
        const left = await this.#notDone([work]);
        return { kind: left.length === 0 ? "duplicate" : "busy" };
      }
      const failsAlone =
        !isAgain &&
        work.state.rounds >= MAX_ROUNDS &&
        !(error instanceof BookkeepingError);
      if (isInfrastructureFailure(error) && !failsAlone) throw error;
      return isWriteConflict(error) ? { kind: "busy" } : { kind: "failed", error };
    }
  }

  async #transaction(
    works: readonly Work[],
    attempt: (work: Work) => number,
  ): Promise<void> {
    const { context, meter } = this.#options;
    const { service, db } = context;
    const { tracer } = context.backbone;
    const since = performance.now();
    if (tracer) {
      const isDone = (error: unknown): boolean => isAlreadyDone(error, db);
      const { queues } = context.backbone.settings;
      await traceWorks({ tracer, service, queues, works, attempt, isDone }, (traced) =>
        runTransaction(context, traced, attempt),
      );
    } else await runTransaction(context, works, attempt);
    meter.handled(works, since);
  }

  #record(work: Work, { attempt, error }: Step<"record">): Promise<number> {
    const { context, logger, failures, meter } = this.#options;
    const { eventType, eventId } = work.event;
    meter.failed(eventType);
    logger.warn(
      `${context.service}: ${eventType} ${eventId} failed at attempt ${attempt} (${codeOf(error)}).`,
    );
    return failures.record(work, attempt, error, context.backbone.clock());
  }

  #putBack({ event, delivery }: Work): Promise<void> {
    const { context, logger, failures } = this.#options;
    logger.warn(
      `${context.service}: ${event.eventType} ${event.eventId} is held by another transaction; put back.`,
    );
    return failures.requeueAtEnd(delivery.message);
  }

  async #moveOn(
    work: Work,
    { step, attempt, error }: Step<"move on">,
  ): Promise<"refused" | undefined> {
    const { context, logger, failures, meter } = this.#options;
    const next = step.kind === "delay" ? `again in ${step.seconds} s` : "dead letter";
    logger.warn(
      `${context.service}: ${work.event.eventType} ${work.event.eventId}, next: ${next}.`,
    );
    const { tracer, clock } = context.backbone;
    const move = () => failures.moveOn(work, step, attempt, error, clock());
    try {
      await (tracer ? traceMove(tracer, context, work, step, move) : move());
    } catch (refusal) {
      if (!(refusal instanceof CopyRefusedError) || step.kind !== "delay") throw refusal;
      logger.warn(`${context.service}: ${refusal.message}.`);
      return "refused";
    }
    meter.movedOn(step.kind);
    return undefined;
  }
}
