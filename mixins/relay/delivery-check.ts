/**
 * RabbitMQ confirms an event that reaches any queue, and tells nobody that a binding or an idle queue was deleted. So a
 * receipt names the services that expect its events. Some time after a service's queue was empty, each earlier event must
 * be in its inbox or among its dead letters. The others are sent straight to its queue, once.
 */
import type { Db } from "mongodb";
import { ignoreReplies, onOwnChannel, REPLY } from "../amqp/own-channel.ts";
import type { Subscriber } from "../amqp/topology.ts";
import { matchesAny } from "../consumer/handler.ts";
import { DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { doneOf, INBOX, type InboxEntry, inboxKey } from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { type Expected, RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { DAY_MS } from "../util/time/clock.ts";
import { type Resending, resend } from "./resend.ts";

/** How long consumers get for what they have taken from the queue. A slower one gets a copy, which its inbox absorbs. */
const GRACE_LEASES = 8;
/** The same while messages wait in the service's other queues, where nobody can look for an event. */
const RETRYING_LEASES = 120;
/** Receipts read at once, of up to 1,000 events each. */
const PAGE = 20;

/** Who is bound for these events. */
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
  // Nearly always all are there, which the index alone can tell.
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

export class DeliveryCheck {
  readonly #options: Resending;
  /** By service: when its queue was empty, by the clock that dates the receipts and by the monotonic one. */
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

  /** @param db the service's */
  async check(service: string, db: Db, outboxes: readonly string[]): Promise<void> {
    const { backbone, logger } = this.#options;
    // A service that only a contract names has no inbox, or none yet.
    if (outboxes.length === 0 || !backbone.record.consumers.includes(service)) return;
    const queue = backbone.settings.queues.main(service);
    const drained = this.#drained.get(service);
    if (drained && !this.#hasRestarted(service, drained.at)) {
      if (!(await this.#isDue(service, drained.since))) return;
      let sent = 0;
      for (const outbox of outboxes)
        sent += await this.#sendMissing(service, db, outbox, drained.at);
      this.#drained.delete(service);
      if (sent > 0)
        logger.warn(
          `Relay: sent ${service} ${sent} events again that it had not finished. If ${queue} was not deleted, purged or unbound, its handlers are slow.`,
        );
    }
    const { localTime: at } = await db.command({ hello: 1 });
    if (await this.#areEmpty([queue]))
      this.#drained.set(service, { at, since: performance.now() });
  }

  /** A node that dies returns its messages to the queue. A copy of one that kills its nodes would double the crashes. */
  #hasRestarted(name: string, after: Date): boolean {
    return this.#options.backbone.record.releases.some(
      ({ service, handles, startedAt }) =>
        service === name && handles && startedAt > after,
    );
  }

  async #isDue(service: string, since: number): Promise<boolean> {
    const { settings, declarations } = this.#options.backbone;
    const { queues, relay } = settings;
    const leases = (performance.now() - since) / relay.leaseMs;
    if (leases < GRACE_LEASES) return false;
    return (
      leases >= RETRYING_LEASES ||
      this.#areEmpty([
        queues.deadLetters(service),
        ...declarations.listDelays(service).map((delay) => queues.retry(service, delay)),
      ])
    );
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

  /** @returns how many there were */
  async #sendMissing(
    service: string,
    db: Db,
    outbox: string,
    before: Date,
  ): Promise<number> {
    const { backbone, mayGoOn } = this.#options;
    const { client, connection, settings } = backbone;
    const receipts = ownCollection<Receipt>(client.db(outbox), RECEIPTS);
    // In an old backup, the inbox has forgotten events that were handled. They must not take effect again.
    const oldest = before.getTime() - (settings.retention.inboxDays * DAY_MS) / 2;
    let sent = 0;
    while (mayGoOn()) {
      const page = await receipts
        .find<Required<Pick<Receipt, "_id" | "at" | "expected">>>(
          { "expected.service": service, at: { $lt: before } },
          { projection: { at: 1, expected: { $elemMatch: { service } } } },
        )
        .limit(PAGE)
        .toArray();
      if (page.length === 0) break;
      const expected = page.flatMap((one) => (+one.at > oldest ? one.expected : []));
      const ids = new Set(expected.flatMap(({ eventIds }) => eventIds));
      const missing = await findMissing(db, service, [...ids]);
      if (missing.length > 0 && sent === 0) await connection.repair();
      const from = { ...this.#options, databases: [outbox] };
      sent += (await resend(from, missing, settings.queues.main(service))).size;
      await receipts.updateMany(
        { _id: { $in: page.map(({ _id }) => _id) } },
        { $pull: { expected: { service } } },
      );
    }
    return sent;
  }
}
