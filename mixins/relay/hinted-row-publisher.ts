/**
 * Publishes outbox rows before the change stream reports them, because the stream of a sharded cluster is slow. After a
 * commit, a node sends the relay a hint: a message with the ids of its new rows. The rows are then read from the
 * outbox, because a hint does not prove that they exist. If anything fails here, the change stream still delivers the
 * rows.
 */
import type { Backbone } from "../backbone.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { matchesAny } from "../consumer/handler.ts";
import type { Hint } from "../outbox/commit-hints.ts";
import { OUTBOX, type OutboxRow, STREAMED_ROWS } from "../outbox/row.ts";

/** The number of outbox rows that are read at once. With the largest events, this is 25 MB. */
const ROWS_PER_READ = 100;
/**
 * The maximum number of announced row ids that may wait to be read from one outbox. Further ids are dropped, which is
 * safe because the change stream also delivers those rows.
 */
const MAX_QUEUED_IDS = 20_000;
/**
 * The minimum number of published row ids that are remembered to avoid duplicates. A row whose id was forgotten is
 * published twice.
 */
const MIN_REMEMBERED_IDS = 100_000;

export interface HintedRowPublisherOptions {
  backbone: Backbone;
  databases: readonly string[];
  /** Waits until the publisher can take another row, and then returns whether rows of this database may be published. */
  waitForCapacity: (database: string) => Promise<boolean>;
  publish: (database: string, row: OutboxRow) => void;
}

export class HintedRowPublisher {
  readonly #options: HintedRowPublisherOptions;
  /**
   * The ids of the rows that are still to be read, by database. Each database has its own list, so that a shard that is
   * down delays no other shard.
   */
  readonly #queuedIds = new Map<string, string[]>();
  #recentRowIds = new Set<string>();
  #olderRowIds = new Set<string>();

  constructor(options: HintedRowPublisherOptions) {
    this.#options = options;
  }

  add({ database, ids }: Hint): void {
    if (!this.#options.databases.includes(database)) return;
    const queuedIds = this.#queuedIds.get(database);
    if (queuedIds) queuedIds.push(...ids.slice(0, MAX_QUEUED_IDS - queuedIds.length));
    else void this.#drain(database, ids.slice(0, MAX_QUEUED_IDS));
  }

  /**
   * Records that the row has been seen. Returns true if this is the first time, in which case the caller must publish
   * it. A row normally arrives twice, in either order: from the change stream, and in a message from the node that
   * committed it.
   */
  markSeen(id: string): boolean {
    if (this.#recentRowIds.delete(id) || this.#olderRowIds.delete(id)) return false;
    if (this.#recentRowIds.size >= MIN_REMEMBERED_IDS)
      [this.#olderRowIds, this.#recentRowIds] = [this.#recentRowIds, new Set()];
    this.#recentRowIds.add(id);
    return true;
  }

  async #drain(database: string, ids: string[]): Promise<void> {
    const { waitForCapacity, publish } = this.#options;
    this.#queuedIds.set(database, ids);
    try {
      while (ids.length > 0)
        for (const row of await this.#loadRows(database, ids.splice(0, ROWS_PER_READ))) {
          if (!(await waitForCapacity(database))) return;
          if (this.markSeen(row._id)) publish(database, row);
        }
    } catch {
      // Not logged, because the change stream reader already reports a MongoDB outage, and delivers these rows later.
    } finally {
      this.#queuedIds.delete(database);
    }
  }

  async #loadRows(database: string, ids: string[]): Promise<OutboxRow[]> {
    const { client, record, settings } = this.#options.backbone;
    const rows = await libraryCollection<OutboxRow>(client.db(database), OUTBOX)
      .find({ _id: { $in: ids }, ...STREAMED_ROWS })
      .toArray();
    rows.sort((a, b) => a.arrived.compare(b.arrived));
    if (settings.ordered.length === 0) return rows;
    // Events for services that need them in order are left to the change stream, because only the stream knows the
    // order of all commits. If such an event were published here, it could overtake an earlier event.
    await record.refreshIfStale();
    const orderedPatterns = record.subscribers.flatMap(({ service, consumes }) =>
      settings.ordered.includes(service) ? consumes : [],
    );
    return rows.filter(({ eventType }) => !matchesAny(orderedPatterns, eventType));
  }
}
