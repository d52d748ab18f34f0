/**
 * Measures how long the oldest row has waited and when something was last published. A relay can hold its lease, read
 * and renew without publishing anything.
 */
import type { MongoClient } from "mongodb";
import { REQUESTED } from "../outbox/row.ts";
import { oldestWaiting } from "../outbox/waiting-rows.ts";
import type { Clock } from "../util/time/clock.ts";

/** The relay is stalled if rows have waited this long and nothing was published in that time. Milliseconds. */
export const STANDSTILL_MS = 15_000;

/** Rows that the change stream has not shown are noticed after this long at most. Milliseconds. */
export const ALL_AFTER_MS = 60_000;

/** Stored with the lease, for operators. */
export interface RelayReport {
  stalled: boolean;
  oldestWaitingSeconds: number;
  /** Routing keys of rows that wait because a queue refuses them. */
  refusedKeys?: string[];
  /** Why the change stream does not work. The sweep publishes meanwhile. */
  streamFault?: string | undefined;
}

export interface BacklogMonitorOptions {
  client: MongoClient;
  databases: readonly string[];
  clock: Clock;
}

export class BacklogMonitor {
  readonly #options: BacklogMonitorOptions;
  #progressAt = performance.now();
  #oldest: { at: Date; seenAt: number } | undefined;
  /** Outboxes in which a row was waiting at the last look, or has arrived since. */
  readonly #busy = new Set<string>();
  readonly #noticedSinceLook = new Set<string>();
  #allReadAt = Number.NEGATIVE_INFINITY;

  constructor(options: BacklogMonitorOptions) {
    this.#options = options;
  }

  /** The relay has come across a row. */
  noticed(database: string): void {
    this.#busy.add(database);
    this.#noticedSinceLook.add(database);
  }

  /** The broker has answered for a row. */
  progressed(): void {
    this.#progressAt = performance.now();
  }

  get oldestSeconds(): number {
    const { clock } = this.#options;
    return this.#oldest
      ? Math.max(0, Math.round((clock().getTime() - this.#oldest.at.getTime()) / 1000))
      : 0;
  }

  get isStalled(): boolean {
    const now = performance.now();
    const waits =
      this.#oldest !== undefined && now - this.#oldest.seenAt >= STANDSTILL_MS;
    return waits && now - this.#progressAt >= STANDSTILL_MS;
  }

  get report(): RelayReport {
    return { stalled: this.isStalled, oldestWaitingSeconds: this.oldestSeconds };
  }

  /**
   * Reads the oldest row of the outboxes. If one can't be read, the previous result is kept.
   * @param hasNoticedAll the change stream is up to date, so quiet outboxes are read less often
   */
  async look(hasNoticedAll = false): Promise<void> {
    const { client, databases } = this.#options;
    const isForAll =
      !hasNoticedAll || performance.now() - this.#allReadAt >= ALL_AFTER_MS;
    if (isForAll) this.#allReadAt = performance.now();
    const read = async (database: string): Promise<Date | null> => {
      // It stays busy if the read fails or hangs.
      this.#busy.add(database);
      const at = await oldestWaiting(client.db(database), REQUESTED);
      if (at === null && !this.#noticedSinceLook.has(database))
        this.#busy.delete(database);
      return at;
    };
    this.#noticedSinceLook.clear();
    try {
      const found = await Promise.all((isForAll ? databases : [...this.#busy]).map(read));
      const times = found.flatMap((at) => at?.getTime() ?? []);
      const at = new Date(Math.min(...times));
      const seenAt = this.#oldest?.seenAt ?? performance.now();
      this.#oldest = times.length > 0 ? { at, seenAt } : undefined;
    } catch {
      // An outage of MongoDB is already reported by the lease's renewals.
    }
  }
}
