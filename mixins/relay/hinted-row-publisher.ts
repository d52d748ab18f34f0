/**
 * The change stream of a sharded cluster is slow, so nodes send the relay hints: the ids of the rows that they have committed.
 * This publishes those rows ahead of the stream. It reads them from the outbox, because a hint is no proof that a row exists. If
 * anything fails here, the stream still brings the rows.
 */
import type { Backbone } from "../backbone.ts";
import { matchesAny } from "../consumer/handler.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Hint } from "../outbox/commit-hints.ts";
import { NEW, OUTBOX, type OutboxRow } from "../outbox/row.ts";

/** Rows read at once; with the largest events this is 25 MB. */
const PAGE = 100;
/** With more ids waiting for one outbox, the relay is behind anyway. */
const MAX_WAITING = 20_000;
/** At least so many ids are remembered. A row that was forgotten is published twice. */
const REMEMBERED = 100_000;

export interface HintedRowPublisherOptions {
  backbone: Backbone;
  databases: readonly string[];
  /** Waits for room. @returns whether a row of this database may be published */
  room: (database: string) => Promise<boolean>;
  publish: (database: string, row: OutboxRow) => void;
}

export class HintedRowPublisher {
  readonly #options: HintedRowPublisherOptions;
  /** The hinted ids of each database that is being read. They are kept apart, so a shard that is down holds up no other. */
  readonly #waiting = new Map<string, string[]>();
  #recent = new Set<string>();
  #earlier = new Set<string>();

  constructor(options: HintedRowPublisherOptions) {
    this.#options = options;
  }

  add({ database, ids }: Hint): void {
    if (!this.#options.databases.includes(database)) return;
    const waiting = this.#waiting.get(database);
    if (waiting) waiting.push(...ids.slice(0, MAX_WAITING - waiting.length));
    else void this.#drain(database, ids.slice(0, MAX_WAITING));
  }

  /** Both the hint and the stream bring a row, in either order. @returns true for the first caller, which must publish it */
  claim(id: string): boolean {
    if (this.#recent.delete(id) || this.#earlier.delete(id)) return false;
    if (this.#recent.size >= REMEMBERED)
      [this.#earlier, this.#recent] = [this.#recent, new Set()];
    this.#recent.add(id);
    return true;
  }

  async #drain(database: string, ids: string[]): Promise<void> {
    const { room, publish } = this.#options;
    this.#waiting.set(database, ids);
    try {
      while (ids.length > 0)
        for (const row of await this.#read(database, ids.splice(0, PAGE))) {
          if (!(await room(database))) return;
          if (this.claim(row._id)) publish(database, row);
        }
    } catch {
      // The stream and the sweep report an outage.
    } finally {
      this.#waiting.delete(database);
    }
  }

  async #read(database: string, ids: string[]): Promise<OutboxRow[]> {
    const { client, record, settings } = this.#options.backbone;
    const rows = await ownCollection<OutboxRow>(client.db(database), OUTBOX)
      .find({ _id: { $in: ids }, ...NEW })
      .toArray();
    rows.sort((a, b) => a.arrived.compare(b.arrived));
    if (settings.ordered.length === 0) return rows;
    // Events for ordered services are left to the stream, because only it knows the order of all commits. Here, an event could
    // overtake one whose hint is late or lost.
    await record.refreshIfStale();
    const inOrder = record.subscribers.flatMap(({ service, consumes }) =>
      settings.ordered.includes(service) ? consumes : [],
    );
    return rows.filter(({ eventType }) => !matchesAny(inOrder, eventType));
  }
}
