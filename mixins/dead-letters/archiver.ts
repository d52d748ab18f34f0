/**
 * Moves messages from `{service}.dlq` to the archive: one document per consumer and event with its audit entry in one
 * transaction, then the ack. A dead letter has nowhere else to go, so the archiver waits for any obstacle: it keeps one
 * letter and retries with back-off, and returns the others to the queue once. Each minute it tries another letter, in case
 * only this one can't be stored.
 */

import { setTimeout as delay } from "node:timers/promises";
import type { ConsumeMessage } from "amqplib";
import { readDeliveryCount } from "../amqp/delivery.ts";
import { OutageProber } from "../amqp/probing.ts";
import { ConfirmedPublisher } from "../amqp/publisher.ts";
import { createCopySender, type SendCopy } from "../amqp/send-copy.ts";
import { type Delivery, Subscription } from "../amqp/subscription.ts";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { blankAnswers } from "../idempotency/blank-answers.ts";
import {
  concernsAll,
  isInfrastructureFailure,
  messageOfError,
} from "../util/errors/failure.ts";
import type { Worker } from "../util/process/activity.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { namesOf } from "../util/values/tables.ts";
import { type Archive, archiveBatch } from "./archive-batch.ts";
import { deleteOrphanedChunks } from "./body.ts";
import { brokerCauseHeaders } from "./incoming.ts";
import { resolveHandled, resolveReplays } from "./resolve.ts";

export interface ArchiverOptions extends Pick<Archive, "isCompensated"> {
  service: string;
  backbone: Backbone;
  logger: Logger;
}

const PREFETCH = 50;
/** Maximum size of the bodies in one transaction, in bytes. A larger body gets its own transaction. */
const MAX_BATCH_BYTES = 4 * 1024 * 1024;
/**
 * After this many deliveries without a result, a fresh copy of the letter goes to the end of the queue. This is far
 * below every limit at which RabbitMQ drops messages (since 4.0 it is 20 by default, also for queues declared by older
 * versions).
 */
export const RENEW_AFTER = 8;
/** How long a stop waits for the current batch, in milliseconds. */
const STOP_MS = 8_000;
/**
 * Interval for checking replays in the inbox, and how often all letters are checked, in milliseconds. An erasure of stored
 * responses that has failed is repeated at the same interval.
 */
const RESOLVE_MS = 30_000;
const RESOLVE_ALL_EVERY = 20;

export class DeadLetterArchiver implements Worker {
  readonly #options: ArchiverOptions;
  readonly #archive: Archive;
  readonly #subscription: Subscription;
  readonly #publisher: ConfirmedPublisher;
  readonly #sendCopy: SendCopy;
  readonly #probing: OutageProber;
  #waiting: Delivery[] = [];
  #working: Promise<void> | undefined;
  #resolving: NodeJS.Timeout | undefined;
  #resolved = 0;
  #probeRun: Promise<void> | undefined;
  /**
   * Counters since the start, for metrics. `dropped`: copies of handled events. `known`: second copies. `plain`: stored
   * without properties. `renewed`: moved to the end of the queue. `tries`: writes, including failed ones.
   */
  readonly counts = {
    archived: 0,
    reopened: 0,
    dropped: 0,
    known: 0,
    resolved: 0,
    outages: 0,
    plain: 0,
    renewed: 0,
    tries: 0,
  };

  constructor(options: ArchiverOptions) {
    const { service, backbone, logger, isCompensated } = options;
    this.#options = options;
    this.#archive = { backbone, db: backbone.database(service), service, isCompensated };
    this.#publisher = new ConfirmedPublisher({ connection: backbone.connection, logger });
    this.#sendCopy = createCopySender(this.#publisher, backbone.connection);
    this.#subscription = new Subscription({
      connection: backbone.consuming,
      repair: () => backbone.connection.repair(),
      queue: backbone.settings.queues.deadLetters(service),
      logger,
      onDelivery: (delivery) => this.#receive(delivery),
      // The broker has already returned all of it to the queue.
      onLost: () => {
        this.#waiting = [];
      },
    });
    this.#probing = new OutageProber({
      subscription: this.#subscription,
      prefetch: PREFETCH,
      retry: async (letter) => (await this.#write([letter])) === undefined,
      moveToBack: (letter) => this.#toEnd(letter),
      onMoveFailed: (error) =>
        logger.error(`${service}: archiver fault, ${messageOfError(error)}`),
      onResumed: () => logger.info(`${service}: dead letters are archived again.`),
    });
  }

  async start(): Promise<void> {
    if (this.#probing.state !== "stopped") return;
    this.#probing.start();
    this.#options.backbone.activity.workers.add(this);
    this.#publisher.start();
    this.#subscription.resume(PREFETCH);
    this.#resolving = setInterval(() => void this.#resolveHandled(), RESOLVE_MS);
    this.#resolving.unref();
    void this.#resolveHandled();
  }

  /** Finishes the current batch and returns the rest. */
  async stop(): Promise<void> {
    if (this.#probing.state === "stopped") return;
    this.#options.backbone.activity.workers.delete(this);
    clearInterval(this.#resolving);
    this.#probing.stop();
    await this.#subscription.pause();
    this.#waiting = [];
    // A commit without a response would be retried for 120 s. Letters that were not acked arrive again and are
    // recognised.
    await Promise.race([
      Promise.all([this.#working, this.#probeRun]),
      delay(STOP_MS, undefined, { ref: false }),
    ]);
    await this.#subscription.close();
    await this.#publisher.stop();
  }

  busy(): string | undefined {
    return this.#working && `${this.#options.service} archives dead letters`;
  }

  /** Letters that wait for the end of an outage do not count. */
  async waiting(): Promise<string | undefined> {
    const { backbone, service } = this.#options;
    const depth = this.#isWorking && (await this.#subscription.depth());
    if (Number.isNaN(depth))
      return `${backbone.settings.queues.deadLetters(service)} does not answer`;
    return depth ? `dead letters of ${service} wait: ${depth}` : undefined;
  }

  #receive(delivery: Delivery): void {
    this.#options.backbone.activity.steps++;
    if (readDeliveryCount(delivery.message) >= RENEW_AFTER)
      return void this.#renew(delivery);
    if (!this.#probing.admit(delivery)) return;
    this.#waiting.push(delivery);
    // Letters from one read of the socket share a transaction.
    this.#working ??= new Promise((resolve) => setImmediate(resolve))
      .then(() => this.#work())
      .finally(() => {
        this.#working = undefined;
        const next = this.#isWorking && this.#waiting.pop();
        if (next) this.#receive(next);
      });
  }

  /** Before the letter is parsed, because the parser may be what keeps failing. */
  async #renew(delivery: Delivery): Promise<void> {
    const { service, logger } = this.#options;
    try {
      await this.#toEnd(delivery);
      this.#subscription.ack(delivery);
      this.counts.renewed++;
    } catch (error) {
      this.#subscription.giveBack(delivery);
      logger.warn(
        `${service}: a dead letter could not be sent to the end of its queue (${messageOfError(error)}).`,
      );
    }
  }

  #toEnd({ message }: Delivery): Promise<void> {
    const { service, backbone } = this.#options;
    const { queues } = backbone.settings;
    const added = brokerCauseHeaders(message, queues.main(service));
    return this.#sendCopy(queues.deadLetters(service), message, added);
  }

  get #isWorking(): boolean {
    return this.#probing.state === "running";
  }

  async #work(): Promise<void> {
    while (this.#isWorking && this.#waiting.length > 0) {
      const batch = this.#takeBatch();
      if (batch.length === 0) continue;
      const failure = await this.#write(batch);
      if (!failure) continue;
      // One transaction per letter, so that a letter that can't be written does not block the others.
      if (batch.length === 1 || concernsAll(failure)) await this.#pause(batch, failure);
      else for (const letter of batch) await this.#archiveAlone(letter);
    }
  }

  async #archiveAlone(letter: Delivery): Promise<void> {
    if (!this.#isWorking) return this.#subscription.giveBack(letter);
    const failure = await this.#write([letter]);
    if (failure) await this.#pause([letter], failure);
  }

  /** Writes all letters in one transaction. @returns the error, or undefined if they are archived and acked */
  async #write(letters: readonly Delivery[]): Promise<unknown> {
    const messages = letters.map(({ message }) => message);
    this.counts.tries++;
    try {
      await archiveBatch(this.#archive, messages).then(
        (outcome) => {
          for (const key of namesOf(outcome)) this.counts[key] += outcome[key];
        },
        (error: unknown) => this.#writePlain(messages, error),
      );
    } catch (error) {
      return error;
    }
    crashPoint("archiver.before-ack");
    for (const letter of letters) this.#subscription.ack(letter);
    return undefined;
  }

  /** If something in a single letter can't be stored, its bytes still can. @throws the error otherwise */
  async #writePlain(messages: readonly ConsumeMessage[], error: unknown): Promise<void> {
    if (messages.length > 1 || isInfrastructureFailure(error)) throw error;
    const { service, logger } = this.#options;
    const because = messageOfError(error);
    logger.error(
      `${service}: a dead letter is kept without its properties (${because}).`,
    );
    await archiveBatch(this.#archive, messages, because);
    this.counts.plain++;
  }

  #takeBatch(): Delivery[] {
    const batch: Delivery[] = [];
    let bytes = 0;
    for (const letter of this.#waiting) {
      bytes += letter.message.content.length;
      if (batch.length > 0 && bytes > MAX_BATCH_BYTES) break;
      batch.push(letter);
    }
    this.#waiting.splice(0, batch.length);
    return batch.filter((letter) => this.#subscription.isLive(letter));
  }

  async #pause(letters: readonly Delivery[], error: unknown): Promise<void> {
    if (!(await this.#probing.begin(letters))) return;
    this.counts.outages++;
    for (const letter of this.#waiting.splice(0)) this.#subscription.giveBack(letter);
    this.#options.logger.warn(
      `${this.#options.service}: dead letters can't be archived (${messageOfError(error)}); trying again.`,
    );
    this.#probeRun = this.#probing.run();
  }

  async #resolveHandled(): Promise<void> {
    const { service, logger } = this.#options;
    try {
      await blankAnswers(this.#archive.db);
      const isForAll = this.#resolved++ % RESOLVE_ALL_EVERY === 0;
      const run = isForAll ? resolveHandled : resolveReplays;
      this.counts.resolved += await run(this.#archive);
      if (isForAll) await deleteOrphanedChunks(this.#archive.db);
    } catch (error) {
      logger.warn(
        `${service}: replays could not be looked up in the inbox (${messageOfError(error)}); trying again in ${RESOLVE_MS / 1000} s.`,
      );
    }
  }
}
