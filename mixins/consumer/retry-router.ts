/**
 * The rule of dead letters. A message whose handler has failed is copied to a retry queue, which returns it after its delay. After
 * the last attempt it is copied to `{service}.dlq`. The original is acknowledged only when the copy is confirmed, so none is lost.
 * `dead-letters/archiver.ts` stores what arrives there, and `dead-letters/operations.ts` lets operators inspect, fix and replay it.
 */
import type { ConsumeMessage } from "amqplib";
import type { Db, UpdateFilter } from "mongodb";
import { type Failure, failureHeaders } from "../amqp/delivery.ts";
import type { Refusal } from "../amqp/envelope.ts";
import { HEADER, type QueueNames } from "../amqp/names.ts";
import type { SendCopy } from "../amqp/send-copy.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  DEAD_LETTERS,
  type DeadLetter,
  type FailedAttempt,
} from "../dead-letters/dead-letter.ts";
import { inboxKey } from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { bookkeeping } from "../util/errors/failure.ts";
import { RecordedError, reportError } from "../util/errors/report.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import type { Recorded } from "./delivery-steps.ts";
import type { NextStep } from "./retry-policy.ts";
import type { Work, WorkContext } from "./work-item.ts";

export class RetryRouter {
  readonly #service: string;
  readonly #db: Db;
  readonly #sendCopy: SendCopy;
  readonly #queues: QueueNames;
  constructor({ service, db, backbone }: WorkContext, sendCopy: SendCopy) {
    this.#queues = backbone.settings.queues;
    this.#service = service;
    this.#db = db;
    this.#sendCopy = sendCopy;
  }

  /** Sends a copy of the message, with its error, to the queue that `nextStep` has chosen, and waits for RabbitMQ's confirm. */
  async moveOn(
    work: Work,
    step: Exclude<NextStep, { kind: "again" }>,
    attempt: number,
    error: unknown,
    at: Date,
  ): Promise<void> {
    const failure: Failure = {
      consumer: this.#service,
      attempt,
      firstFailedAt: work.state.firstFailedAt ?? at.toISOString(),
      ...reportError(error),
    };
    const queue =
      step.kind === "delay"
        ? this.#queues.retry(this.#service, step.seconds)
        : this.#queues.deadLetters(this.#service);
    await this.#sendCopy(queue, work.delivery.message, failureHeaders(failure));
    crashPoint(
      step.kind === "delay"
        ? "consumer.after-retry-confirm"
        : "consumer.after-dead-letter-confirm",
    );
  }

  /** Moves an unreadable message to the dead letters. */
  async refuse(message: ConsumeMessage, refusal: Refusal, at: Date): Promise<void> {
    const { code, message: text } = refusal;
    const failure = {
      consumer: this.#service,
      attempt: 1,
      firstFailedAt: at.toISOString(),
      code,
      message: text,
    };
    const queue = this.#queues.deadLetters(this.#service);
    await this.#sendCopy(queue, message, failureHeaders(failure));
    crashPoint("consumer.after-dead-letter-confirm");
  }

  /** Recorded attempts of this retry cycle. There are some if a process died between an attempt and its ack. */
  async recorded(work: Work): Promise<Recorded> {
    const { event, state } = work;
    const _id = inboxKey(this.#service, event.eventId);
    const entry = await bookkeeping(
      "Reading the attempts",
      this.#attempts().findOne({ _id }),
    );
    const failures = await this.#listFailures(entry, work, state.attempts);
    const last = failures.at(-1);
    return { attempts: failures.length, error: last && new RecordedError(last) };
  }

  /**
   * Records the attempt for the event's history. The count covers all copies of the event, so duplicates do not get
   * additional attempts.
   * @returns failures of this retry cycle, including this one
   */
  async record(work: Work, attempt: number, error: unknown, at: Date): Promise<number> {
    const { event, state } = work;
    const failure = { attempt, episode: state.episode, at, ...reportError(error) };
    const update = this.#attempts().findOneAndUpdate(
      { _id: inboxKey(this.#service, event.eventId) },
      { ...this.#seen(event, at), $push: { failures: failure } },
      {
        upsert: true,
        returnDocument: "after",
        projection: { "failures.episode": 1, "failures.at": 1 },
      },
    );
    const entry = await bookkeeping("Recording the attempt", update);
    return (await this.#listFailures(entry, work, attempt)).length;
  }

  /**
   * Lists the failures of this retry cycle. Those before a discard of the dead letter do not count, because only a corrected
   * event can run after it, and that gets attempts of its own.
   * @param known the number of failures that the message itself knows of
   */
  async #listFailures(
    entry: AttemptsEntry | null,
    { event: { eventId }, state }: Work,
    known: number,
  ): Promise<FailedAttempt[]> {
    const all = entry?.failures.filter(({ episode }) => episode === state.episode) ?? [];
    if (all.length <= known) return all;
    const finding = ownCollection<DeadLetter>(this.#db, DEAD_LETTERS).findOne(
      { eventId, consumer: this.#service, status: "discarded" },
      { projection: { updatedAt: 1 } },
    );
    const letter = await bookkeeping("Reading the dead letters", finding);
    return letter ? all.filter(({ at }) => at > letter.updatedAt) : all;
  }

  /** Sends a copy to a retry queue. It has a new delivery count, and the attempts that it had. */
  async postpone(
    { event, delivery }: Work,
    seconds: number,
    waitedMs: number,
    at: Date,
  ): Promise<void> {
    // This tells the relay's delivery check that the event is not lost. If it fails, the relay may send a harmless duplicate.
    void this.#attempts()
      .updateOne(
        { _id: inboxKey(this.#service, event.eventId) },
        { ...this.#seen(event, at), $setOnInsert: { failures: [] } },
        { upsert: true },
      )
      .catch(() => {});
    const queue = this.#queues.retry(this.#service, seconds);
    await this.#sendCopy(queue, delivery.message, { [HEADER.waitedMs]: waitedMs });
  }

  #seen({ eventId, eventType }: Work["event"], at: Date): UpdateFilter<AttemptsEntry> {
    return {
      $set: { consumer: this.#service, eventId, eventType, at },
      $currentDate: { seenAt: true },
    };
  }

  #attempts() {
    return ownCollection<AttemptsEntry>(this.#db, ATTEMPTS);
  }
}
