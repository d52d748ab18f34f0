/**
 * Finds events that were published but never reached a service. RabbitMQ confirms an event that reaches any queue, and tells
 * nobody that a binding or an idle queue was deleted. So a receipt names the services that expect its events. Once a service's
 * queue has been empty, and its nodes have finished what they had taken by then, each earlier event must be in its inbox, among
 * its dead letters, or waiting for a retry. Any other event is sent straight to its queue, once.
 */
import type { Db } from "mongodb";
import { ignoreReplies, onOwnChannel, REPLY } from "../amqp/own-channel.ts";
import type { Subscriber } from "../amqp/topology.ts";
import { matchesAny } from "../consumer/handler.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  DEAD_LETTERS,
} from "../dead-letters/dead-letter.ts";
import { doneOf, INBOX, type InboxEntry, inboxKey } from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { type Expected, RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { DAY_MS } from "../util/time/clock.ts";
import { type Resending, resendToQueue } from "./resend-to-queue.ts";

/** Consumers get at least this many lease lengths to finish their messages. Nodes before 1.2.0 do not report what they hold. */
const GRACE_LEASES = 8;
/** The check waits up to this many lease lengths for the dead letter queue to empty, because it can't search a queue. */
const ARCHIVING_LEASES = 120;
/** Receipts read at once, of up to 1,000 events each. */
const PAGE = 20;

/** Lists the services whose queues are bound for these events, each with the ids that it should receive. */
export function listExpected(
  subscribers: readonly Subscriber[],
  rows: readonly Pick<OutboxRow, "_id" | "eventType" | "target">[],
): Expected[] {
  const events = rows.filter(({ target }) => !target);
  const types = [...new Set(events.map(({ eventType }) => eventType))];
  return subscribers.flatMap(({ service, consumes }) => {
    const bound = new Set(types.filter((type) => matchesAny(consumes, type)));
    if (bound.size === 0) return [];
    const own = events.filter(({ eventType }) => bound.has(eventType));
    return { service, eventIds: own.map(({ _id }) => _id) };
  });
}

async function findMissing(
  db: Db,
  consumer: string,
  eventIds: readonly string[],
): Promise<string[]> {
  // Nearly always the inbox has all the events. A count shows that from the index, without reading documents.
  const count = await ownCollection<InboxEntry>(db, INBOX).countDocuments({
    _id: { $in: eventIds.map((eventId) => inboxKey(consumer, eventId)) },
  });
  if (count === eventIds.length) return [];
  const done = await doneOf(db, consumer, eventIds);
  const open = eventIds.filter((eventId) => !done.has(eventId));
  const dead = new Set<unknown>(
    await ownCollection(db, DEAD_LETTERS).distinct("eventId", {
      eventId: { $in: open },
      consumer,
    }),
  );
  return open.filter((eventId) => !dead.has(eventId));
}

/** @param since an event that has failed or begun to wait after this time may still be in a retry queue */
async function findRetrying(
  db: Db,
  consumer: string,
  eventIds: readonly string[],
  since: Date,
): Promise<string[]> {
  if (eventIds.length === 0) return [];
  return ownCollection<AttemptsEntry>(db, ATTEMPTS).distinct("eventId", {
    _id: { $in: eventIds.map((eventId) => inboxKey(consumer, eventId)) },
    $expr: { $gte: [{ $ifNull: ["$seenAt", "$at"] }, since] },
  });
}

export class DeliveryCheck {
  readonly #options: Resending;
  /** When each service's queue was seen empty. `at` is by MongoDB's clock, like the receipts, and `since` is monotonic. */
  readonly #drained = new Map<string, { at: Date; since: number }>();

  constructor(options: Resending) {
    this.#options = options;
  }

  /** @returns the outboxes with events to check. On an idle installation there are none, and nothing else is read. */
  async findOpen(onError: (error: unknown) => undefined): Promise<string[]> {
    const { backbone, databases } = this.#options;
    const filter = { "expected.service": { $in: backbone.record.consumers } };
    const found = await Promise.all(
      databases.map((name) =>
        ownCollection(backbone.client.db(name), RECEIPTS)
          .findOne(filter, { projection: { _id: 1 } })
          .catch(onError),
      ),
    );
    if (!found.some(Boolean)) this.#drained.clear();
    return databases.filter((_, at) => found[at]);
  }

  /** @param db the database that has the service's inbox */
  async check(service: string, db: Db, outboxes: readonly string[]): Promise<void> {
    const { backbone, logger } = this.#options;
    // A service that only a contract names has no inbox, or none yet.
    if (outboxes.length === 0 || !backbone.record.consumers.includes(service)) return;
    const queue = backbone.settings.queues.main(service);
    const drained = this.#drained.get(service);
    if (drained && !this.#hasRestarted(service, drained.at)) {
      if (!(await this.#isDue(service, drained))) return;
      let sent = 0;
      for (const outbox of outboxes)
        sent += await this.#sendMissing(service, db, outbox, drained.at);
      this.#drained.delete(service);
      if (sent > 0)
        logger.warn(
          `Relay: sent ${service} ${sent} events again that had not reached it. One of its queues was deleted or purged, or ${queue} was unbound.`,
        );
    }
    const { localTime: at } = await db.command({ hello: 1 });
    if (await this.#areEmpty([queue]))
      this.#drained.set(service, { at, since: performance.now() });
  }

  /**
   * A restart postpones the check: a dead node's messages return, and a copy of one that kills nodes would double the crashes.
   */
  #hasRestarted(name: string, after: Date): boolean {
    return this.#options.backbone.record.releases.some(
      ({ service, handles, startedAt }) =>
        service === name && handles && startedAt > after,
    );
  }

  async #isDue(
    service: string,
    { at, since }: { at: Date; since: number },
  ): Promise<boolean> {
    const { settings, reports } = this.#options.backbone;
    const { queues, relay } = settings;
    const leases = (performance.now() - since) / relay.leaseMs;
    if (leases < GRACE_LEASES) return false;
    // A message may have been on its way to a node when the queue was seen empty, so it gets one lease length to arrive.
    const arrivedBy = at.getTime() + relay.leaseMs;
    const isHeld = (await reports.read()).some((node) =>
      node.workers.some(
        (one) =>
          "consumer" in one &&
          one.consumer === service &&
          node.at.getTime() - one.holdsForMs <= arrivedBy,
      ),
    );
    // What a node has held may have returned to the queue.
    const waiting = [
      queues.main(service),
      ...(leases < ARCHIVING_LEASES ? [queues.deadLetters(service)] : []),
    ];
    return !isHeld && this.#areEmpty(waiting);
  }

  /** A queue that is missing holds nothing. */
  async #areEmpty(queues: readonly string[]): Promise<boolean> {
    for (const queue of queues) {
      const found = await onOwnChannel(this.#options.backbone.connection, (channel) =>
        channel.checkQueue(queue),
      ).catch(ignoreReplies(REPLY.notFound));
      if (found?.messageCount) return false;
    }
    return true;
  }

  /** @returns the number of events that were sent again */
  async #sendMissing(
    service: string,
    db: Db,
    outbox: string,
    before: Date,
  ): Promise<number> {
    const { backbone, mayGoOn } = this.#options;
    const { client, connection, settings, declarations } = backbone;
    const receipts = ownCollection<Receipt>(client.db(outbox), RECEIPTS);
    // Receipts older than half the inbox's retention, as in an old backup, are not checked. The inbox may have forgotten that
    // their events were handled, and they must not take effect again.
    const oldest = before.getTime() - (settings.retention.inboxDays * DAY_MS) / 2;
    const delayMs = 1_000 * Math.max(0, ...declarations.listDelays(service));
    const retryingSince = new Date(before.getTime() - delayMs - settings.relay.leaseMs);
    let sent = 0;
    /** Receipts that stay open, because some of their events wait for a retry. */
    const kept: Receipt["_id"][] = [];
    while (mayGoOn()) {
      const page = await receipts
        .find<Required<Pick<Receipt, "_id" | "at" | "expected">>>(
          { "expected.service": service, at: { $lt: before }, _id: { $nin: kept } },
          { projection: { at: 1, expected: { $elemMatch: { service } } } },
        )
        .limit(PAGE)
        .toArray();
      if (page.length === 0) break;
      const listIds = (one: (typeof page)[number]): string[] =>
        +one.at > oldest ? one.expected.flatMap(({ eventIds }) => eventIds) : [];
      const open = await findMissing(db, service, [...new Set(page.flatMap(listIds))]);
      const retrying = new Set(await findRetrying(db, service, open, retryingSince));
      const missing = open.filter((eventId) => !retrying.has(eventId));
      if (missing.length > 0 && sent === 0) await connection.repair();
      const from = { ...this.#options, databases: [outbox] };
      sent += (await resendToQueue(from, missing, settings.queues.main(service))).size;
      await receipts.bulkWrite(
        page.map((one) => {
          const left = listIds(one).filter((eventId) => retrying.has(eventId));
          if (left.length > 0) kept.push(one._id);
          const update =
            left.length > 0
              ? { $set: { "expected.$.eventIds": left } }
              : { $pull: { expected: { service } } };
          return {
            updateOne: { filter: { _id: one._id, "expected.service": service }, update },
          };
        }),
      );
    }
    return sent;
  }
}
