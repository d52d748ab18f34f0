/**
 * Finds published events that never reached a service, and sends them once more, directly to that service's queue.
 *
 * This is needed because RabbitMQ confirms an event that reaches any queue, and does not report a deleted binding or
 * idle queue. So each receipt (the relay's record of published events) also lists the services that should get its
 * events. The check waits until a service's queue has been empty, and its nodes have finished the messages that they
 * held then. Each earlier event must now be in the service's inbox, among its dead letters, or waiting for a retry.
 * Otherwise the event is missing.
 */

import type { Db } from "mongodb";
import { checkQueue } from "../base/amqp/check-queue.ts";
import {
  ignoreReplyCodes,
  REPLY_CODE,
  withTemporaryChannel,
} from "../base/amqp/temporary-channel.ts";
import type { Subscriber } from "../base/amqp/topology.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { DAY_MS } from "../base/util/time/clock.ts";
import { matchesAny } from "../consumer/handler.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  DEAD_LETTERS,
} from "../dead-letters/dead-letter.ts";
import {
  findProcessedIds,
  INBOX,
  type InboxEntry,
  inboxKey,
} from "../idempotency/inbox.ts";
import { type ExpectedDelivery, RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { type LeaderTaskContext, resendToQueue } from "./resend-to-queue.ts";

/**
 * How long consumers get to finish their messages before an event can count as missing, in multiples of the setting
 * `leaseMs`.
 */
const MIN_WAIT_PERIODS = 8;
/**
 * How long the check for missing events waits for the dead letter queue to empty, in multiples of the setting
 * `leaseMs`. The check waits because it can search only the dead letters that are already stored in MongoDB.
 */
const MAX_DLQ_WAIT_PERIODS = 120;
/** The number of receipts that are read at once. A receipt is a document that lists up to 1,000 published events. */
const RECEIPTS_PER_PAGE = 20;

/** Lists the services that subscribe to any of these events, each with the ids of the events that it should receive. */
export function listExpectedEvents(
  subscribers: readonly Subscriber[],
  rows: readonly Pick<OutboxRow, "_id" | "eventType" | "target">[],
): ExpectedDelivery[] {
  const events = rows.filter(({ target }) => !target);
  const types = [...new Set(events.map(({ eventType }) => eventType))];
  return subscribers.flatMap(({ service, consumes }) => {
    const boundTypes = new Set(types.filter((type) => matchesAny(consumes, type)));
    if (boundTypes.size === 0) return [];
    const serviceEvents = events.filter(({ eventType }) => boundTypes.has(eventType));
    return { service, eventIds: serviceEvents.map(({ _id }) => _id) };
  });
}

/** Returns the ids of the events that the consumer has neither processed nor stored as a dead letter. */
async function findMissingEventIds(
  db: Db,
  consumer: string,
  eventIds: readonly string[],
): Promise<string[]> {
  // The inbox (the consumer's record of handled events) nearly always has all the events. A count shows that without
  // reading documents.
  const count = await libraryCollection<InboxEntry>(db, INBOX).countDocuments({
    _id: { $in: eventIds.map((eventId) => inboxKey(consumer, eventId)) },
  });
  if (count === eventIds.length) return [];
  const processedIds = await findProcessedIds(db, consumer, eventIds);
  const unprocessedIds = eventIds.filter((eventId) => !processedIds.has(eventId));
  const deadLetterIds = new Set<unknown>(
    await libraryCollection(db, DEAD_LETTERS).distinct("eventId", {
      eventId: { $in: unprocessedIds },
      consumer,
    }),
  );
  return unprocessedIds.filter((eventId) => !deadLetterIds.has(eventId));
}

/**
 * Returns the ids of the events that may still be in one of the consumer's retry queues.
 * @param failedAfter only events that have failed or were postponed after this time are returned
 */
async function findRetryingEventIds(
  db: Db,
  consumer: string,
  eventIds: readonly string[],
  failedAfter: Date,
): Promise<string[]> {
  if (eventIds.length === 0) return [];
  return libraryCollection<AttemptsEntry>(db, ATTEMPTS).distinct("eventId", {
    _id: { $in: eventIds.map((eventId) => inboxKey(consumer, eventId)) },
    seenAt: { $gte: failedAfter },
  });
}

export class DeliveryCheck {
  readonly #options: LeaderTaskContext;
  /**
   * When each service's queue was seen empty. `serverTime` is MongoDB's time, and `monotonicMs` is this process's
   * `performance.now()`.
   */
  readonly #emptyObservations = new Map<
    string,
    { serverTime: Date; monotonicMs: number }
  >();

  constructor(options: LeaderTaskContext) {
    this.#options = options;
  }

  /**
   * Returns the databases whose outbox has published events that are not yet known to have reached their consumers. On
   * an idle system there are none, so the caller can skip the search for lost events.
   */
  async findUncheckedOutboxes(onError: (error: unknown) => undefined): Promise<string[]> {
    const { backbone, databases } = this.#options;
    const filter = { "expected.service": { $in: backbone.record.consumers } };
    const receipts = await Promise.all(
      databases.map((name) =>
        libraryCollection(backbone.client.db(name), RECEIPTS)
          .findOne(filter, { projection: { _id: 1 } })
          .catch(onError),
      ),
    );
    if (!receipts.some(Boolean)) this.#emptyObservations.clear();
    return databases.filter((_, index) => receipts[index]);
  }

  /**
   * Checks that a service has received its events, and resends the missing events. One call notes that the service's
   * queue is empty, and a later call checks the events that were published before that time.
   * @param db the service's database, whose inbox records the events that the service has handled
   */
  async check(service: string, db: Db, outboxes: readonly string[]): Promise<void> {
    const { backbone, logger } = this.#options;
    // Skips a service that is declared in a contract but has never run as a consumer, because it has no record of
    // handled events.
    if (outboxes.length === 0 || !backbone.record.consumers.includes(service)) return;
    const queue = backbone.settings.queues.main(service);
    const emptyObservation = this.#emptyObservations.get(service);
    if (emptyObservation && !this.#hasRestarted(service, emptyObservation.serverTime)) {
      if (!(await this.#isReadyForCheck(service, emptyObservation))) return;
      let sentCount = 0;
      for (const outbox of outboxes)
        sentCount += await this.#resendMissing(
          service,
          db,
          outbox,
          emptyObservation.serverTime,
        );
      this.#emptyObservations.delete(service);
      if (sentCount > 0)
        logger.warn(
          `Relay: sent ${service} ${sentCount} events again that had not reached it. One of its queues was deleted or purged, or ${queue} was unbound.`,
        );
    }
    const { localTime: serverTime } = await db.command({ hello: 1 });
    if (await this.#areEmpty([queue]))
      this.#emptyObservations.set(service, {
        serverTime,
        monotonicMs: performance.now(),
      });
  }

  /**
   * Returns whether a node of the service has started after the given time. The caller then delays its search for lost
   * events, because the node may have crashed. RabbitMQ redelivers a crashed node's messages anyway, and resending a
   * message that caused the crash would double the crashes.
   */
  #hasRestarted(name: string, after: Date): boolean {
    return this.#options.backbone.record.releases.some(
      ({ service, handles, startedAt }) =>
        service === name && handles && startedAt > after,
    );
  }

  async #isReadyForCheck(
    service: string,
    { serverTime, monotonicMs }: { serverTime: Date; monotonicMs: number },
  ): Promise<boolean> {
    const { settings, reports } = this.#options.backbone;
    const { queues, relay } = settings;
    const elapsedPeriods = (performance.now() - monotonicMs) / relay.leaseMs;
    if (elapsedPeriods < MIN_WAIT_PERIODS) return false;
    // A message may have been on its way to a node when the queue was seen empty, so allow `leaseMs` for it to arrive.
    const arrivedBy = serverTime.getTime() + relay.leaseMs;
    const isStillProcessing = (await reports.read()).some((node) =>
      node.workers.some(
        (worker) =>
          "consumer" in worker &&
          worker.consumer === service &&
          node.at.getTime() - worker.holdsForMs <= arrivedBy,
      ),
    );
    // The main queue is checked again, because a node may have requeued a message since the queue was seen empty.
    const queueNames = [
      queues.main(service),
      ...(elapsedPeriods < MAX_DLQ_WAIT_PERIODS ? [queues.deadLetters(service)] : []),
    ];
    return !isStillProcessing && this.#areEmpty(queueNames);
  }

  /** Returns whether all these queues are empty. A queue that does not exist counts as empty. */
  async #areEmpty(queues: readonly string[]): Promise<boolean> {
    for (const queue of queues) {
      const queueInfo = await withTemporaryChannel(
        this.#options.backbone.connection,
        (channel) => checkQueue(channel, queue),
      ).catch(ignoreReplyCodes(REPLY_CODE.notFound));
      if (queueInfo?.messageCount) return false;
    }
    return true;
  }

  /**
   * Resends the events of one outbox that were published before `before` and have not reached the service.
   * @returns the number of events that were sent again
   */
  async #resendMissing(
    service: string,
    db: Db,
    outbox: string,
    before: Date,
  ): Promise<number> {
    const { backbone, shouldContinue } = this.#options;
    const { client, connection, settings, declarations } = backbone;
    const receipts = libraryCollection<Receipt>(client.db(outbox), RECEIPTS);
    // A consumer recognises a duplicate only for `inboxDays` after it has handled the event, so resending an old event
    // could make it take effect twice. Events that were published more than half that time ago, as in an old backup,
    // are therefore not checked.
    const oldestAllowedMs =
      before.getTime() - (settings.retention.inboxDays * DAY_MS) / 2;
    const delayMs = 1_000 * Math.max(0, ...declarations.listDelays(service));
    const retryingSince = new Date(before.getTime() - delayMs - settings.relay.leaseMs);
    let sentCount = 0;
    /**
     * The receipts (lists of published events) that must be checked again later, because some of their events wait for
     * a retry or could not be sent.
     */
    const deferredReceiptIds: Receipt["_id"][] = [];
    while (shouldContinue()) {
      const page = await receipts
        .find<Required<Pick<Receipt, "_id" | "at" | "expected">>>(
          {
            "expected.service": service,
            at: { $lt: before },
            _id: { $nin: deferredReceiptIds },
          },
          { projection: { at: 1, expected: { $elemMatch: { service } } } },
        )
        .limit(RECEIPTS_PER_PAGE)
        .toArray();
      if (page.length === 0) break;
      const listIds = (receipt: (typeof page)[number]): string[] =>
        +receipt.at > oldestAllowedMs
          ? receipt.expected.flatMap(({ eventIds }) => eventIds)
          : [];
      const unprocessedIds = await findMissingEventIds(db, service, [
        ...new Set(page.flatMap(listIds)),
      ]);
      const retryingIds = new Set(
        await findRetryingEventIds(db, service, unprocessedIds, retryingSince),
      );
      const missingIds = unprocessedIds.filter((eventId) => !retryingIds.has(eventId));
      if (missingIds.length > 0 && sentCount === 0) await connection.repair();
      const outboxContext = { ...this.#options, databases: [outbox] };
      const queue = settings.queues.main(service);
      const resendResult = await resendToQueue(outboxContext, missingIds, queue);
      sentCount += resendResult.sentIds.size;
      // Keep the events that wait for a retry or could not be resent in their receipt (the stored list of published
      // events), so that the next check looks at them again.
      const unresolvedIds = new Set([...retryingIds, ...resendResult.failedIds]);
      await receipts.bulkWrite(
        page.map((receipt) => {
          const pendingIds = listIds(receipt).filter((eventId) =>
            unresolvedIds.has(eventId),
          );
          if (pendingIds.length > 0) deferredReceiptIds.push(receipt._id);
          const update =
            pendingIds.length > 0
              ? { $set: { "expected.$.eventIds": pendingIds } }
              : { $pull: { expected: { service } } };
          return {
            updateOne: {
              filter: { _id: receipt._id, "expected.service": service },
              update,
            },
          };
        }),
      );
    }
    return sentCount;
  }
}
