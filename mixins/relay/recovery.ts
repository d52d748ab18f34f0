/**
 * Sends a service the events again that it has skipped although one of its releases handles them. Nodes of 1.0.0 skip
 * whatever they have no handler for; later ones do so while the release with the handler is down. The inbox is the list of
 * what remains, so a copy that reaches the wrong node is sent again in the next run.
 */
import type { Collection, Filter } from "mongodb";
import { messageOf } from "../amqp/message.ts";
import { onOwnChannel } from "../amqp/own-channel.ts";
import type { ConfirmedPublisher } from "../amqp/publisher.ts";
import type { Backbone } from "../backbone.ts";
import { matches } from "../consumer/handler.ts";
import type { Logger } from "../contracts/tools.ts";
import { messageOfError } from "../errors/failure.ts";
import { INBOX, type InboxEntry, RECOVERABLE } from "../idempotency/inbox.ts";
import { readDatabases } from "../installation/databases.ts";
import { findHandled } from "../installation/releases.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { OUTBOX, type OutboxRow } from "../outbox/row.ts";
import { groupBy } from "../values/tables.ts";

const PAGE = 100;
/** The node that has skipped an event may have a clock that is behind by this much. */
const CLOCKS_DIFFER_MS = 60_000;

export interface RecoveryOptions {
  backbone: Backbone;
  publisher: ConfirmedPublisher;
  logger: Logger;
  mayGoOn: () => boolean;
}

/** For the index: the type itself, or what a pattern's types begin with. */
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
): AsyncGenerator<InboxEntry[]> {
  let page: InboxEntry[] = [];
  for (const [since, group] of groupBy([...handled], ([, date]) => date.getTime())) {
    const patterns = group.map(([pattern]) => pattern);
    const filter: Filter<InboxEntry> = {
      ...RECOVERABLE,
      consumer,
      eventType: { $in: patterns.map(toTypeFilter) },
      at: { $gte: new Date(since - CLOCKS_DIFFER_MS) },
    };
    for await (const entry of inbox.find(filter)) {
      if (patterns.some((pattern) => matches(pattern, entry.eventType))) page.push(entry);
      if (page.length < PAGE) continue;
      yield page;
      page = [];
    }
  }
  if (page.length > 0) yield page;
}

export class Recovery {
  readonly #options: RecoveryOptions;
  #isRunning = false;

  constructor(options: RecoveryOptions) {
    this.#options = options;
  }

  /** Never rejects. A service that fails does not hold up the others. */
  async run(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    const { backbone, logger, mayGoOn } = this.#options;
    const warn = (error: unknown): undefined => {
      if (mayGoOn())
        logger.warn(
          `Relay: skipped events are recovered later (${messageOfError(error)}).`,
        );
    };
    for (const [service, database] of (await readDatabases(backbone).catch(warn)) ?? [])
      if (mayGoOn()) await this.#recover(service, database).catch(warn);
    this.#isRunning = false;
  }

  async #recover(service: string, database: string): Promise<void> {
    const { backbone, logger, mayGoOn } = this.#options;
    const { client, record, settings } = backbone;
    const inbox = ownCollection<InboxEntry>(client.db(database), INBOX);
    const queue = settings.queues.main(service);
    let sent = 0;
    for await (const page of readSkipped(
      inbox,
      service,
      findHandled(record.releases, service),
    )) {
      if (!mayGoOn() || (sent === 0 && (await this.#hasBacklog(queue)))) break;
      const found = await this.#send(page, queue);
      sent += found.size;
      await this.#giveUp(
        inbox,
        page.filter(({ eventId }) => !found.has(eventId)),
      );
    }
    if (sent > 0)
      logger.info(`Relay: sent ${service} ${sent} events again that it had skipped.`);
  }

  /** The copies of the last run may still be in it. */
  async #hasBacklog(queue: string): Promise<boolean> {
    const { messageCount, consumerCount } = await onOwnChannel(
      this.#options.backbone.connection,
      (channel) => channel.checkQueue(queue),
    );
    return consumerCount === 0 || messageCount > PAGE;
  }

  /** @returns the ids of the events that an outbox has */
  async #send(entries: readonly InboxEntry[], queue: string): Promise<Set<string>> {
    const { backbone, publisher, mayGoOn } = this.#options;
    const these = { _id: { $in: entries.map(({ eventId }) => eventId) } };
    const databases = new Set((await readDatabases(backbone)).values());
    const found = await Promise.all(
      [...databases].map((name) =>
        ownCollection<OutboxRow>(backbone.client.db(name), OUTBOX).find(these).toArray(),
      ),
    );
    const rows = found.flat();
    const target = { queue, headers: {} };
    if (mayGoOn())
      await Promise.all(
        rows.map((row) => publisher.published(messageOf({ ...row, target }))),
      );
    return new Set(rows.map(({ _id }) => _id));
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
