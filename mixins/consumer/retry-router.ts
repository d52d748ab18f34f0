/**
 * Routes failed messages. A message whose handler has failed is copied to a retry queue, which sends it back after a
 * delay. After the last attempt, it is copied to the dead letter queue, `{service}.dlq`. The original is acknowledged
 * only after RabbitMQ has confirmed the copy, so no message is lost.
 *
 * `dead-letters/archiver.ts` stores the dead letters in MongoDB, where operators can inspect, correct and replay them.
 */
import type { ConsumeMessage } from "amqplib";
import type { Db, UpdateFilter } from "mongodb";
import { type Failure, failureHeaders } from "../base/amqp/delivery.ts";
import type { Refusal } from "../base/amqp/envelope.ts";
import { HEADER, type QueueNames } from "../base/amqp/names.ts";
import type { SendCopy } from "../base/amqp/send-copy.ts";
import { findPersonIds } from "../base/contracts/personal.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { bookkeeping } from "../base/util/errors/failure.ts";
import { RecordedError, toErrorReport } from "../base/util/errors/report.ts";
import { crashPoint } from "../base/util/process/crash-point.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  DEAD_LETTERS,
  type DeadLetter,
  type FailedAttempt,
} from "../dead-letters/dead-letter.ts";
import { inboxKey } from "../idempotency/inbox.ts";
import { isErased } from "../outbox/erased-people.ts";
import type { RecordedAttempts } from "./delivery-steps.ts";
import type { NextStep } from "./retry-policy.ts";
import type { ConsumerContext, WorkItem } from "./work-item.ts";

export class RetryRouter {
  readonly #service: string;
  readonly #db: Db;
  readonly #sendCopy: SendCopy;
  readonly #queues: QueueNames;
  readonly #registry: Registry;
  constructor({ service, db, backbone }: ConsumerContext, sendCopy: SendCopy) {
    this.#queues = backbone.settings.queues;
    this.#registry = backbone.registry;
    this.#service = service;
    this.#db = db;
    this.#sendCopy = sendCopy;
  }

  /**
   * Sends a copy of the failed message, with its error, to a retry queue or the dead letter queue, and waits for
   * RabbitMQ's confirm.
   */
  async forward(
    item: WorkItem,
    step: Exclude<NextStep, { kind: "again" }>,
    attempt: number,
    error: unknown,
    now: Date,
  ): Promise<void> {
    const failure: Failure = {
      consumer: this.#service,
      attempt,
      firstFailedAt: item.state.firstFailedAt ?? now.toISOString(),
      ...toErrorReport(error),
    };
    const queue =
      step.kind === "delay"
        ? this.#queues.retry(this.#service, step.seconds)
        : this.#queues.deadLetters(this.#service);
    await this.#sendCopy(queue, item.delivery.message, failureHeaders(failure));
    crashPoint(
      step.kind === "delay"
        ? "consumer.after-retry-confirm"
        : "consumer.after-dead-letter-confirm",
    );
  }

  /** Sends a copy of an invalid message to the dead letter queue, and waits for RabbitMQ's confirm. */
  async deadLetterInvalid(
    message: ConsumeMessage,
    refusal: Refusal,
    now: Date,
  ): Promise<void> {
    const { code, message: text } = refusal;
    const failure = {
      consumer: this.#service,
      attempt: 1,
      firstFailedAt: now.toISOString(),
      code,
      message: text,
    };
    const queue = this.#queues.deadLetters(this.#service);
    await this.#sendCopy(queue, message, failureHeaders(failure));
    crashPoint("consumer.after-dead-letter-confirm");
  }

  /**
   * Loads the number of the event's failed attempts, and the last error. MongoDB may know more attempts than the
   * message's header, for example if a process crashed before its ack.
   */
  async loadAttempts(item: WorkItem): Promise<RecordedAttempts> {
    const { event, state } = item;
    const _id = inboxKey(this.#service, event.eventId);
    const entry = await bookkeeping(
      "Reading the attempts",
      this.#attemptsCollection().findOne({ _id }),
    );
    const failures = await this.#listFailures(entry, item, state.attempts);
    const lastFailure = failures.at(-1);
    return {
      attempts: failures.length,
      error: lastFailure && new RecordedError(lastFailure),
    };
  }

  /**
   * Stores a failed attempt in the event's history. All copies of an event share that history, so a duplicate gets no
   * additional attempts.
   * @returns the number of failures since the event arrived or was last replayed, including this failure
   */
  async recordFailure(
    item: WorkItem,
    attempt: number,
    error: unknown,
    now: Date,
  ): Promise<number> {
    const { event, state } = item;
    const failure = { attempt, episode: state.episode, at: now, ...toErrorReport(error) };
    const people = findPersonIds(
      this.#registry.event(event.eventType)?.def,
      event.payload,
    );
    // The message may quote the payload, and the event may arrive after the erasure of its person.
    for (const id of people)
      if (await bookkeeping("Reading the erased people", isErased(this.#db, id)))
        failure.message = "";
    const update = this.#attemptsCollection().findOneAndUpdate(
      { _id: inboxKey(this.#service, event.eventId) },
      {
        ...this.#buildLastSeenUpdate(event, now),
        $push: { failures: failure },
        ...(people.length > 0 && { $addToSet: { people: { $each: people } } }),
      },
      {
        upsert: true,
        returnDocument: "after",
        projection: { "failures.episode": 1, "failures.at": 1 },
      },
    );
    const entry = await bookkeeping("Recording the attempt", update);
    return (await this.#listFailures(entry, item, attempt)).length;
  }

  /**
   * Returns the event's failed attempts since it arrived, or since an operator last replayed it (the current
   * `episode`). If an operator has discarded the event's dead letter, the failures before that are left out, so that a
   * corrected event with the same id gets a full set of attempts.
   * @param failuresInHeader the number of failures according to this message's header
   */
  async #listFailures(
    entry: AttemptsEntry | null,
    { event: { eventId }, state }: WorkItem,
    failuresInHeader: number,
  ): Promise<FailedAttempt[]> {
    const cycleFailures =
      entry?.failures.filter(({ episode }) => episode === state.episode) ?? [];
    if (cycleFailures.length <= failuresInHeader) return cycleFailures;
    const query = libraryCollection<DeadLetter>(this.#db, DEAD_LETTERS).findOne(
      { eventId, consumer: this.#service, status: "discarded" },
      { projection: { updatedAt: 1 } },
    );
    const discardedDeadLetter = await bookkeeping("Reading the dead letters", query);
    return discardedDeadLetter
      ? cycleFailures.filter(
          ({ at: failedAt }) => failedAt > discardedDeadLetter.updatedAt,
        )
      : cycleFailures;
  }

  /**
   * Sends a copy of the message to a retry queue during an outage. The copy keeps its number of attempts, and
   * RabbitMQ's delivery count starts again.
   */
  async postpone(
    { event, delivery }: WorkItem,
    seconds: number,
    waitedMs: number,
    now: Date,
  ): Promise<void> {
    // Record in MongoDB that the event has arrived. Otherwise the relay, which looks for events that never reached
    // their consumer, would send it again. An error is ignored, because it can only cause a harmless duplicate.
    void this.#attemptsCollection()
      .updateOne(
        { _id: inboxKey(this.#service, event.eventId) },
        { ...this.#buildLastSeenUpdate(event, now), $setOnInsert: { failures: [] } },
        { upsert: true },
      )
      .catch(() => {});
    const queue = this.#queues.retry(this.#service, seconds);
    await this.#sendCopy(queue, delivery.message, { [HEADER.waitedMs]: waitedMs });
  }

  #buildLastSeenUpdate(
    { eventId, eventType }: WorkItem["event"],
    now: Date,
  ): UpdateFilter<AttemptsEntry> {
    return {
      $set: { consumer: this.#service, eventId, eventType, at: now },
      $currentDate: { seenAt: true },
    };
  }

  #attemptsCollection() {
    return libraryCollection<AttemptsEntry>(this.#db, ATTEMPTS);
  }
}
