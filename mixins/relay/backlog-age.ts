/**
 * Measures how long the oldest unpublished outbox row has been waiting. The health check uses this age to detect a
 * stalled relay. Rows that have failed, or that RabbitMQ has returned or refused, are left out.
 */
import type { MongoClient } from "mongodb";
import type { Clock } from "../base/util/time/clock.ts";
import { REPUBLISHED_ROWS } from "../outbox/row.ts";
import { findOldestPendingTime } from "../outbox/waiting-rows.ts";

/**
 * How often every outbox is read, even if it seems idle. This finds waiting rows that the change stream has not
 * reported.
 */
export const FULL_READ_INTERVAL_MS = 60_000;

export interface BacklogAgeOptions {
  client: MongoClient;
  databases: readonly string[];
  clock: Clock;
}

export class BacklogAge {
  readonly #options: BacklogAgeOptions;
  /**
   * The number of publish attempts that have ended, successfully or not. The health check sees progress if this number
   * grows.
   */
  outcomeCount = 0;
  /** Set by the health check when rows are waiting and the relay makes no progress. */
  isStalled = false;
  /**
   * When the oldest unpublished row began to wait. It is null if no row is waiting, and undefined until `refresh` first
   * succeeds.
   */
  #oldestWaitingSince: Date | null | undefined;
  /** The databases whose outbox had a waiting row at the last `refresh`, or has received a row since then. */
  readonly #activeDatabases = new Set<string>();
  readonly #activeSinceRefresh = new Set<string>();
  #lastFullReadAt = Number.NEGATIVE_INFINITY;

  constructor(options: BacklogAgeOptions) {
    this.#options = options;
  }

  /** Records that the relay has seen a row in this database's outbox, so that the next `refresh` reads that outbox. */
  markActive(database: string): void {
    this.#activeDatabases.add(database);
    this.#activeSinceRefresh.add(database);
  }

  get oldestSeconds(): number {
    const { clock } = this.#options;
    return this.#oldestWaitingSince
      ? Math.max(
          0,
          Math.round((clock().getTime() - this.#oldestWaitingSince.getTime()) / 1000),
        )
      : 0;
  }

  /**
   * Whether no row is waiting to be published, apart from rows that RabbitMQ has returned or refused. It is undefined
   * until the outboxes have been read for the first time.
   */
  get isEmpty(): boolean | undefined {
    return this.#oldestWaitingSince === undefined
      ? undefined
      : this.#oldestWaitingSince === null;
  }

  /**
   * Finds the oldest waiting row of all outboxes. If an outbox can't be read, the previous result is kept.
   * @param isStreamCurrent true if the change stream has reported all new rows. Idle outboxes are then read only once a
   * minute.
   */
  async refresh(isStreamCurrent = false): Promise<void> {
    const { client, databases } = this.#options;
    const isFullRead =
      !isStreamCurrent ||
      performance.now() - this.#lastFullReadAt >= FULL_READ_INTERVAL_MS;
    if (isFullRead) this.#lastFullReadAt = performance.now();
    const readOldest = async (database: string): Promise<Date | null> => {
      // Keep the database in the set that the next `refresh` reads until its outbox is found empty. So it is read again
      // if this read fails or hangs.
      this.#activeDatabases.add(database);
      const waitingSince = await findOldestPendingTime(
        client.db(database),
        REPUBLISHED_ROWS,
      );
      if (waitingSince === null && !this.#activeSinceRefresh.has(database))
        this.#activeDatabases.delete(database);
      return waitingSince;
    };
    this.#activeSinceRefresh.clear();
    try {
      const dates = await Promise.all(
        (isFullRead ? databases : [...this.#activeDatabases]).map(readOldest),
      );
      const times = dates.flatMap((date) => date?.getTime() ?? []);
      this.#oldestWaitingSince = times.length > 0 ? new Date(Math.min(...times)) : null;
    } catch {
      // Not logged, because the relay already reports a MongoDB outage when it fails to renew its lease.
    }
  }
}
