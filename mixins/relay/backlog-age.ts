/** Measures how long the oldest row of the outboxes has waited. `health/` judges it. */
import type { MongoClient } from "mongodb";
import { REQUESTED } from "../outbox/row.ts";
import { oldestWaiting } from "../outbox/waiting-rows.ts";
import type { Clock } from "../util/time/clock.ts";

/** Rows that the change stream has not shown are noticed after this long at most. Milliseconds. */
export const ALL_AFTER_MS = 60_000;

export interface BacklogAgeOptions {
  client: MongoClient;
  databases: readonly string[];
  clock: Clock;
}

export class BacklogAge {
  readonly #options: BacklogAgeOptions;
  /** The number of rows that have had an outcome. `health/` sees from it whether the relay makes progress. */
  answers = 0;
  /** `health/` sets this when rows are waiting and the relay makes no progress. */
  isStalled = false;
  /** When the oldest row began to wait. null: no row waits. undefined: no call of `look` has succeeded yet. */
  #oldest: Date | null | undefined;
  /** Outboxes in which a row was waiting at the last look, or has arrived since. */
  readonly #busy = new Set<string>();
  readonly #noticedSinceLook = new Set<string>();
  #allReadAt = Number.NEGATIVE_INFINITY;

  constructor(options: BacklogAgeOptions) {
    this.#options = options;
  }

  /** The relay has come across a row. */
  noticed(database: string): void {
    this.#busy.add(database);
    this.#noticedSinceLook.add(database);
  }

  get oldestSeconds(): number {
    const { clock } = this.#options;
    return this.#oldest
      ? Math.max(0, Math.round((clock().getTime() - this.#oldest.getTime()) / 1000))
      : 0;
  }

  /** undefined: not known yet. */
  get isEmpty(): boolean | undefined {
    return this.#oldest === undefined ? undefined : this.#oldest === null;
  }

  /**
   * Reads the oldest row of the outboxes. If one can't be read, the previous age is kept.
   * @param hasNoticedAll the change stream is up to date, so quiet outboxes are read less often
   */
  async look(hasNoticedAll = false): Promise<void> {
    const { client, databases } = this.#options;
    const isForAll =
      !hasNoticedAll || performance.now() - this.#allReadAt >= ALL_AFTER_MS;
    if (isForAll) this.#allReadAt = performance.now();
    const read = async (database: string): Promise<Date | null> => {
      // The outbox counts as busy until it proves empty, so that it is read again if this read fails or hangs.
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
      this.#oldest = times.length > 0 ? new Date(Math.min(...times)) : null;
    } catch {
      // An outage of MongoDB is already reported by the lease's renewals.
    }
  }
}
