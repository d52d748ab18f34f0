/**
 * Sends a service the events again that it has skipped although one of its releases handles them. Nodes of 1.0.0 skip
 * whatever they have no handler for; later ones do so while the release with the handler is down. The inbox is the list of
 * what remains, so a copy that reaches the wrong node is sent again in the next run. Each run also checks for events
 * that have not reached the service at all.
 */
import type { Collection, Db, Filter } from "mongodb";
import { onOwnChannel } from "../amqp/own-channel.ts";
import { matches } from "../consumer/handler.ts";
import { INBOX, type InboxEntry, RECOVERABLE } from "../idempotency/inbox.ts";
import { readDatabases } from "../installation/databases.ts";
import { findHandled } from "../installation/releases.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { inPages } from "../util/time/turns.ts";
import { groupBy } from "../util/values/tables.ts";
import { DeliveryCheck } from "./delivery-check.ts";
import { type Resending, resendToQueue } from "./resend-to-queue.ts";

const PAGE = 100;
/** The node that has skipped an event may have a clock that is behind by this much. */
const CLOCKS_DIFFER_MS = 60_000;

/** Returns a filter that the index can serve: the exact event type, or the part of a pattern before its first wildcard. */
function toTypeFilter(pattern: string): string | RegExp {
  const wildcard = pattern.search(/\.?[*#]/);
  return wildcard < 0
    ? pattern
    : new RegExp(`^${pattern.slice(0, wildcard).replaceAll(".", "\\.")}`);
}

async function* readSkipped(
  inbox: Collection<InboxEntry>,
  consumer: string,
  handled: ReadonlyMap<string, Date>,
): AsyncGenerator<InboxEntry> {
  for (const [since, group] of groupBy([...handled], ([, date]) => date.getTime())) {
    const patterns = group.map(([pattern]) => pattern);
    const filter: Filter<InboxEntry> = {
      ...RECOVERABLE,
      consumer,
      eventType: { $in: patterns.map(toTypeFilter) },
      at: { $gte: new Date(since - CLOCKS_DIFFER_MS) },
    };
    for await (const entry of inbox.find(filter))
      if (patterns.some((pattern) => matches(pattern, entry.eventType))) yield entry;
  }
}

export class SkippedResender {
  readonly #options: Resending;
  readonly #deliveries: DeliveryCheck;

  constructor(options: Resending) {
    this.#options = options;
    this.#deliveries = new DeliveryCheck(options);
  }

  /** Never rejects. A service that fails does not hold up the others. */
  async run(): Promise<void> {
    const { backbone, logger, mayGoOn } = this.#options;
    const warn = (error: unknown): undefined => {
      if (mayGoOn())
        logger.warn(
          `Relay: skipped and missing events are recovered later (${messageOfError(error)}).`,
        );
    };
    const byService =
      (await readDatabases(backbone).catch(warn)) ?? new Map<string, string>();
    // The term's own list may lack the outbox of a new service. All are needed, because an event found in none is given up.
    const outboxes = [...new Set(byService.values())];
    const unchecked = await this.#deliveries.findOpen(warn);
    for (const [service, database] of byService) {
      if (!mayGoOn()) break;
      const db = backbone.client.db(database);
      await this.#deliveries.check(service, db, unchecked).catch(warn);
      await this.#recover(service, db, outboxes).catch(warn);
    }
  }

  async #recover(service: string, db: Db, databases: string[]): Promise<void> {
    const { backbone, logger, mayGoOn } = this.#options;
    const { record, settings } = backbone;
    const inbox = ownCollection<InboxEntry>(db, INBOX);
    const queue = settings.queues.main(service);
    const skipped = readSkipped(inbox, service, findHandled(record.releases, service));
    let sent = 0;
    for await (const page of inPages(skipped, PAGE)) {
      if (!mayGoOn() || (sent === 0 && (await this.#hasBacklog(queue)))) break;
      const eventIds = page.map(({ eventId }) => eventId);
      const found = await resendToQueue({ ...this.#options, databases }, eventIds, queue);
      sent += found.size;
      await this.#giveUp(
        inbox,
        page.filter(({ eventId }) => !found.has(eventId)),
      );
    }
    if (sent > 0)
      logger.info(`Relay: sent ${service} ${sent} events again that it had skipped.`);
  }

  /** A queue that is long or has no consumer gets nothing more, because the copies of the last run may still be in it. */
  async #hasBacklog(queue: string): Promise<boolean> {
    const { messageCount, consumerCount } = await onOwnChannel(
      this.#options.backbone.connection,
      (channel) => channel.checkQueue(queue),
    );
    return consumerCount === 0 || messageCount > PAGE;
  }

  async #giveUp(
    inbox: Collection<InboxEntry>,
    entries: readonly InboxEntry[],
  ): Promise<void> {
    if (entries.length === 0) return;
    const keys = entries.map(({ _id }) => _id);
    await inbox.updateMany(
      { _id: { $in: keys }, ...RECOVERABLE },
      { $set: { reason: "in no outbox" } },
    );
    this.#options.logger.warn(
      `Relay: these events were skipped and are in no outbox; they take effect if their publisher sends them again: ${keys.join(", ")}.`,
    );
  }
}
