/**
 * Moves messages from the queue `{service}.dlq` into the service's archive in MongoDB. Each dead letter is written
 * together with its audit entry in one transaction, and its message is acknowledged afterwards.
 *
 * A dead letter has nowhere else to go, so the archiver never gives up. If a write fails, it keeps one message and
 * retries that message with back-off, and it returns the other messages to the queue. Every minute it switches to
 * another message, in case only the first one can't be stored.
 */

import { setTimeout as delay } from "node:timers/promises";
import type { ConsumeMessage } from "amqplib";
import type { Backbone } from "../backbone.ts";
import { readDeliveryCount } from "../base/amqp/delivery.ts";
import { OutageProber } from "../base/amqp/probing.ts";
import { ConfirmedPublisher } from "../base/amqp/publisher.ts";
import { createCopySender, type SendCopy } from "../base/amqp/send-copy.ts";
import { type Delivery, Subscription } from "../base/amqp/subscription.ts";
import type { Logger } from "../base/contracts/tools.ts";
import {
  affectsAllOperations,
  isInfrastructureFailure,
  messageOfError,
} from "../base/util/errors/failure.ts";
import type { Worker } from "../base/util/process/activity.ts";
import { crashPoint } from "../base/util/process/crash-point.ts";
import { typedKeys } from "../base/util/values/records.ts";
import { eraseResponses } from "../idempotency/blank-answers.ts";
import { type Archive, archiveBatch } from "./archive-batch.ts";
import { deleteOrphanedChunks } from "./body.ts";
import { brokerCauseHeaders } from "./incoming.ts";
import { resolveAllHandled, resolveReplays } from "./resolve.ts";

export interface ArchiverOptions extends Pick<Archive, "isCompensated"> {
  service: string;
  backbone: Backbone;
  logger: Logger;
}

const PREFETCH = 50;
/** The maximum total size of the bodies in one transaction, in bytes. A larger body gets its own transaction. */
const MAX_BATCH_BYTES = 4 * 1024 * 1024;
/**
 * After this many deliveries of a message without an ack, it is replaced by a fresh copy at the back of the queue,
 * which resets its delivery count. Otherwise RabbitMQ would drop the message at the queue's delivery limit. Since
 * RabbitMQ 4.0, that limit is 20 by default, even for queues that an older version declared.
 */
export const MOVE_AFTER_DELIVERIES = 8;
/** How long `stop()` waits for the current batch. */
const STOP_TIMEOUT_MS = 8_000;
/**
 * How often the archiver checks whether the consumer has handled the replayed dead letters, to mark them as resolved.
 * The same timer also retries a failed erasure of a deleted user's stored responses.
 */
const RESOLVE_INTERVAL_MS = 30_000;
/**
 * The periodic check for handled events normally covers only the dead letters that are being replayed. Every 20th check
 * also covers the open and the discarded ones.
 */
const CHECKS_PER_FULL_CHECK = 20;

export class DeadLetterArchiver implements Worker {
  readonly #options: ArchiverOptions;
  readonly #archive: Archive;
  readonly #subscription: Subscription;
  readonly #publisher: ConfirmedPublisher;
  readonly #sendCopy: SendCopy;
  readonly #prober: OutageProber;
  #pendingDeliveries: Delivery[] = [];
  #currentWork: Promise<void> | undefined;
  #resolveTimer: NodeJS.Timeout | undefined;
  #resolveCheckCount = 0;
  #outageRetries: Promise<void> | undefined;
  /**
   * Counters for the metrics, since the archiver was created.
   * - `dropped`: messages whose event the consumer had already handled.
   * - `known`: duplicates of failures that were already archived.
   * - `plain`: messages that were stored without their AMQP properties.
   * - `renewed`: messages that were moved to the back of the queue.
   * - `tries`: attempts to write, including the failed ones.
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
      // RabbitMQ has put all unacknowledged messages back into the queue, so forget them here.
      onLost: () => {
        this.#pendingDeliveries = [];
      },
    });
    this.#prober = new OutageProber({
      subscription: this.#subscription,
      prefetch: PREFETCH,
      retry: async (delivery) => (await this.#write([delivery])) === undefined,
      moveToBack: (delivery) => this.#copyToBack(delivery),
      onMoveFailed: (error) =>
        logger.error(`${service}: archiver fault, ${messageOfError(error)}`),
      onResumed: () => logger.info(`${service}: dead letters are archived again.`),
    });
  }

  async start(): Promise<void> {
    if (this.#prober.state !== "stopped") return;
    this.#prober.start();
    this.#options.backbone.activity.workers.add(this);
    this.#publisher.start();
    this.#subscription.resume(PREFETCH);
    this.#resolveTimer = setInterval(
      () => void this.#resolveHandledDeadLetters(),
      RESOLVE_INTERVAL_MS,
    );
    this.#resolveTimer.unref();
    void this.#resolveHandledDeadLetters();
  }

  /**
   * Stops consuming, and waits up to 8 seconds for the current batch. All other received messages go back to the queue.
   */
  async stop(): Promise<void> {
    if (this.#prober.state === "stopped") return;
    this.#options.backbone.activity.workers.delete(this);
    clearInterval(this.#resolveTimer);
    this.#prober.stop();
    await this.#subscription.pause();
    this.#pendingDeliveries = [];
    // The wait is limited, because a commit that gets no response is retried for 120 seconds. Giving up is safe:
    // unacknowledged messages are delivered again, and are then recognised as duplicates.
    await Promise.race([
      Promise.all([this.#currentWork, this.#outageRetries]),
      delay(STOP_TIMEOUT_MS, undefined, { ref: false }),
    ]);
    await this.#subscription.close();
    await this.#publisher.stop();
  }

  busy(): string | undefined {
    return this.#currentWork && `${this.#options.service} archives dead letters`;
  }

  /**
   * Describes the messages that wait in the dead-letter queue, or returns undefined if there are none. While the
   * archiver is paused by an outage, it reports no waiting messages.
   */
  async waiting(): Promise<string | undefined> {
    const { backbone, service } = this.#options;
    const depth = this.#isRunning && (await this.#subscription.depth());
    if (Number.isNaN(depth))
      return `${backbone.settings.queues.deadLetters(service)} does not answer`;
    return depth ? `dead letters of ${service} wait: ${depth}` : undefined;
  }

  #receive(delivery: Delivery): void {
    this.#options.backbone.activity.steps++;
    if (readDeliveryCount(delivery.message) >= MOVE_AFTER_DELIVERIES)
      return void this.#moveToBackAndAck(delivery);
    if (!this.#prober.admit(delivery)) return;
    this.#pendingDeliveries.push(delivery);
    // Start after `setImmediate`, so that all messages from the same read of the socket share one transaction.
    this.#currentWork ??= new Promise((resolve) => setImmediate(resolve))
      .then(() => this.#archivePending())
      .finally(() => {
        this.#currentWork = undefined;
        const next = this.#isRunning && this.#pendingDeliveries.pop();
        if (next) this.#receive(next);
      });
  }

  /** Moves a message to the back of the queue. The body is not parsed, because parsing it may be what keeps failing. */
  async #moveToBackAndAck(delivery: Delivery): Promise<void> {
    const { service, logger } = this.#options;
    try {
      await this.#copyToBack(delivery);
      this.#subscription.ack(delivery);
      this.counts.renewed++;
    } catch (error) {
      this.#subscription.giveBack(delivery);
      logger.warn(
        `${service}: a dead letter could not be sent to the end of its queue (${messageOfError(error)}).`,
      );
    }
  }

  #copyToBack({ message }: Delivery): Promise<void> {
    const { service, backbone } = this.#options;
    const { queues } = backbone.settings;
    const extraHeaders = brokerCauseHeaders(message, queues.main(service));
    return this.#sendCopy(queues.deadLetters(service), message, extraHeaders);
  }

  get #isRunning(): boolean {
    return this.#prober.state === "running";
  }

  async #archivePending(): Promise<void> {
    while (this.#isRunning && this.#pendingDeliveries.length > 0) {
      const batch = this.#takeBatch();
      if (batch.length === 0) continue;
      const failure = await this.#write(batch);
      if (!failure) continue;
      // Unless the error would affect any write, retry each message in its own transaction, so that one bad message
      // doesn't block the others.
      if (batch.length === 1 || affectsAllOperations(failure))
        await this.#pause(batch, failure);
      else for (const delivery of batch) await this.#archiveSingleMessage(delivery);
    }
  }

  async #archiveSingleMessage(delivery: Delivery): Promise<void> {
    if (!this.#isRunning) return this.#subscription.giveBack(delivery);
    const failure = await this.#write([delivery]);
    if (failure) await this.#pause([delivery], failure);
  }

  /**
   * Archives the messages in one transaction, and acknowledges them.
   * @returns the error if the write has failed, otherwise undefined
   */
  async #write(deliveries: readonly Delivery[]): Promise<unknown> {
    const messages = deliveries.map(({ message }) => message);
    this.counts.tries++;
    try {
      await archiveBatch(this.#archive, messages).then(
        (outcome) => {
          for (const key of typedKeys(outcome)) this.counts[key] += outcome[key];
        },
        (error: unknown) => this.#writeWithoutProperties(messages, error),
      );
    } catch (error) {
      return error;
    }
    crashPoint("archiver.before-ack");
    for (const delivery of deliveries) this.#subscription.ack(delivery);
    return undefined;
  }

  /**
   * Retries the failed write of a single message without its AMQP properties, because MongoDB may have rejected only
   * those.
   * @throws the given error if it concerns several messages, or is an outage
   */
  async #writeWithoutProperties(
    messages: readonly ConsumeMessage[],
    error: unknown,
  ): Promise<void> {
    if (messages.length > 1 || isInfrastructureFailure(error)) throw error;
    const { service, logger } = this.#options;
    const reason = messageOfError(error);
    logger.error(`${service}: a dead letter is kept without its properties (${reason}).`);
    await archiveBatch(this.#archive, messages, reason);
    this.counts.plain++;
  }

  #takeBatch(): Delivery[] {
    const batch: Delivery[] = [];
    let bytes = 0;
    for (const delivery of this.#pendingDeliveries) {
      bytes += delivery.message.content.length;
      if (batch.length > 0 && bytes > MAX_BATCH_BYTES) break;
      batch.push(delivery);
    }
    this.#pendingDeliveries.splice(0, batch.length);
    return batch.filter((delivery) => this.#subscription.isLive(delivery));
  }

  async #pause(deliveries: readonly Delivery[], error: unknown): Promise<void> {
    if (!(await this.#prober.begin(deliveries))) return;
    this.counts.outages++;
    for (const delivery of this.#pendingDeliveries.splice(0))
      this.#subscription.giveBack(delivery);
    this.#options.logger.warn(
      `${this.#options.service}: dead letters can't be archived (${messageOfError(error)}); trying again.`,
    );
    this.#outageRetries = this.#prober.run();
  }

  async #resolveHandledDeadLetters(): Promise<void> {
    const { service, logger } = this.#options;
    try {
      await eraseResponses(this.#archive.db);
      const isFullCheck = this.#resolveCheckCount++ % CHECKS_PER_FULL_CHECK === 0;
      const resolve = isFullCheck ? resolveAllHandled : resolveReplays;
      this.counts.resolved += await resolve(this.#archive);
      if (isFullCheck) await deleteOrphanedChunks(this.#archive.db);
    } catch (error) {
      logger.warn(
        `${service}: replays could not be looked up in the inbox (${messageOfError(error)}); trying again in ${RESOLVE_INTERVAL_MS / 1000} s.`,
      );
    }
  }
}
