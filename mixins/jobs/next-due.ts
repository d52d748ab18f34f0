/**
 * Caches when a service's next job is due, so that its pools needn't query MongoDB before that time. Jobs that this
 * node schedules update the cache directly. Jobs from other nodes are noticed when the cache is refreshed.
 */

/**
 * How long the cached due time of the next job is used before it is read from MongoDB again. This node can overlook a
 * job that another node has scheduled for this long. That matters only if the other node has stopped or is busy.
 */
export const MAX_CACHE_AGE_MS = 10_000;
/** Pools that poll within this time of each other share one read from MongoDB. */
const MIN_READ_INTERVAL_MS = 100;

export class NextDueCache {
  readonly #read: () => Promise<Date | undefined>;
  readonly #monotonicClock: () => number;
  /**
   * When the next job is due, according to the application's clock. It may be too early, which only causes a needless
   * read.
   */
  #nextDueAt = 0;
  #readAt = Number.NEGATIVE_INFINITY;
  #currentRead: Promise<void> = Promise.resolve();

  /** @param read reads the earliest due time of all the service's jobs, including those that are running */
  constructor(
    read: () => Promise<Date | undefined>,
    monotonic = () => performance.now(),
  ) {
    this.#read = read;
    this.#monotonicClock = monotonic;
  }

  /** Notes that a job with this due time has been stored. */
  noteDueTime(dueAt: Date): void {
    this.#nextDueAt = Math.min(this.#nextDueAt, dueAt.getTime());
  }

  /**
   * Returns whether a job may be due at `now`. It reads from MongoDB first if the cached time is too old.
   * @throws the error of that read. The next call then reads again.
   */
  async isReached(now: Date): Promise<boolean> {
    const isReached = (): boolean => this.#nextDueAt <= now.getTime();
    const age = this.#monotonicClock() - this.#readAt;
    if (age >= (isReached() ? MIN_READ_INTERVAL_MS : MAX_CACHE_AGE_MS))
      this.#currentRead = this.#refresh();
    await this.#currentRead;
    return isReached();
  }

  /**
   * Reads the earliest due time from MongoDB. If `noteDueTime` reports an earlier time during the read, that time is
   * kept, because the read may miss the new job.
   */
  async #refresh(): Promise<void> {
    this.#readAt = this.#monotonicClock();
    this.#nextDueAt = Number.POSITIVE_INFINITY;
    try {
      const dueAt = await this.#read();
      if (dueAt) this.noteDueTime(dueAt);
    } catch (error) {
      this.#nextDueAt = 0;
      throw error;
    }
  }
}
