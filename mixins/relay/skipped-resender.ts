/**
 * Resends events that a service has skipped for lack of a handler, once a running release of the service has that
 * handler. A node skips an event while the release with the handler is down.
 *
 * An event stays marked as skipped in the service's inbox until it is handled. So if the copy reaches the wrong node,
 * the next run sends it again. Each run also checks for events that never reached the service.
 */

import type { Collection, Db, Filter } from "mongodb";
import { checkQueue } from "../base/amqp/check-queue.ts";
import { withTemporaryChannel } from "../base/amqp/temporary-channel.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { messageOfError } from "../base/util/errors/failure.ts";
import { inPages } from "../base/util/time/chunks.ts";
import { matches } from "../consumer/handler.ts";
import { INBOX, type InboxEntry, RECOVERABLE_FILTER } from "../idempotency/inbox.ts";
import { readDatabases } from "../installation/databases.ts";
import { findHandledPatterns } from "../installation/releases.ts";
import { DeliveryCheck } from "./delivery-check.ts";
import { type LeaderTaskContext, resendToQueue } from "./resend-to-queue.ts";

const PAGE_SIZE = 100;
/**
 * How far the clock of the node that skipped an event may be behind. The search for skipped events starts this much
 * earlier.
 */
const MAX_CLOCK_SKEW_MS = 60_000;

/**
 * Returns a filter for event types that can use an index. For example, `order.paid` is matched exactly, and `order.*`
 * by the prefix `order`.
 */
function toTypeFilter(pattern: string): string | RegExp {
  const wildcardIndex = pattern.search(/\.?[*#]/);
  return wildcardIndex < 0
    ? pattern
    : new RegExp(`^${pattern.slice(0, wildcardIndex).replaceAll(".", "\\.")}`);
}

async function* readSkippedEntries(
  inbox: Collection<InboxEntry>,
  consumer: string,
  subscribedAtByPattern: ReadonlyMap<string, Date>,
): AsyncGenerator<InboxEntry> {
  for (const [subscribedAtMs, group] of Map.groupBy(
    [...subscribedAtByPattern],
    ([, date]) => date.getTime(),
  )) {
    const patterns = group.map(([pattern]) => pattern);
    const filter: Filter<InboxEntry> = {
      ...RECOVERABLE_FILTER,
      consumer,
      eventType: { $in: patterns.map(toTypeFilter) },
      at: { $gte: new Date(subscribedAtMs - MAX_CLOCK_SKEW_MS) },
    };
    for await (const entry of inbox.find(filter))
      if (patterns.some((pattern) => matches(pattern, entry.eventType))) yield entry;
  }
}

export class SkippedResender {
  readonly #options: LeaderTaskContext;
  readonly #deliveryCheck: DeliveryCheck;

  constructor(options: LeaderTaskContext) {
    this.#options = options;
    this.#deliveryCheck = new DeliveryCheck(options);
  }

  /**
   * Resends the skipped and missing events of all services. Errors are only logged, so that one failing service does
   * not stop the others.
   */
  async run(): Promise<void> {
    const { backbone, logger, shouldContinue } = this.#options;
    const warn = (error: unknown): undefined => {
      if (shouldContinue())
        logger.warn(
          `Relay: skipped and missing events are recovered later (${messageOfError(error)}).`,
        );
    };
    const databaseByService =
      (await readDatabases(backbone).catch(warn)) ?? new Map<string, string>();
    // Search all current outboxes, because the list from when this relay became the leader may lack a new service. A
    // skipped event that is found in none of them is marked as unrecoverable, and is never resent.
    const outboxes = [...new Set(databaseByService.values())];
    const uncheckedOutboxes = await this.#deliveryCheck.findUncheckedOutboxes(warn);
    for (const [service, database] of databaseByService) {
      if (!shouldContinue()) break;
      const db = backbone.client.db(database);
      await this.#deliveryCheck.check(service, db, uncheckedOutboxes).catch(warn);
      await this.#resendSkipped(service, db, outboxes).catch(warn);
    }
  }

  async #resendSkipped(service: string, db: Db, databases: string[]): Promise<void> {
    const { backbone, logger, shouldContinue } = this.#options;
    const { record, settings } = backbone;
    const inbox = libraryCollection<InboxEntry>(db, INBOX);
    const queue = settings.queues.main(service);
    const skippedEntries = readSkippedEntries(
      inbox,
      service,
      findHandledPatterns(record.releases, service),
    );
    let sentCount = 0;
    for await (const page of inPages(skippedEntries, PAGE_SIZE)) {
      if (!shouldContinue() || (sentCount === 0 && (await this.#hasBacklog(queue))))
        break;
      const eventIds = page.map(({ eventId }) => eventId);
      const { sentIds, failedIds } = await resendToQueue(
        { ...this.#options, databases },
        eventIds,
        queue,
      );
      sentCount += sentIds.size;
      await this.#markUnrecoverable(
        inbox,
        page.filter(({ eventId }) => !sentIds.has(eventId) && !failedIds.has(eventId)),
      );
    }
    if (sentCount > 0)
      logger.info(
        `Relay: sent ${service} ${sentCount} events again that it had skipped.`,
      );
  }

  /**
   * Returns whether the queue is long or has no consumer. Skipped events are not resent to such a queue, because it may
   * still contain the copies that were resent last time.
   */
  async #hasBacklog(queue: string): Promise<boolean> {
    const { messageCount, consumerCount } = await withTemporaryChannel(
      this.#options.backbone.connection,
      (channel) => checkQueue(channel, queue),
    );
    return consumerCount === 0 || messageCount > PAGE_SIZE;
  }

  async #markUnrecoverable(
    inbox: Collection<InboxEntry>,
    entries: readonly InboxEntry[],
  ): Promise<void> {
    if (entries.length === 0) return;
    const keys = entries.map(({ _id }) => _id);
    await inbox.updateMany(
      { _id: { $in: keys }, ...RECOVERABLE_FILTER },
      { $set: { reason: "in no outbox" } },
    );
    this.#options.logger.warn(
      `Relay: these events were skipped and are in no outbox; they take effect if their publisher sends them again: ${keys.join(", ")}.`,
    );
  }
}
