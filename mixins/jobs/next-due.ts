/**
 * Caches when a service's next job is due, so that its pools needn't query MongoDB before that time. Jobs that this
 * node schedules update the cache directly. Jobs from other nodes are noticed when the cache is refreshed.
 */

/**
 * How long the cached time is used before it is read again. A job from another node can go unnoticed here for this
 * long, which matters only if that node has stopped or is busy.
 */
export const MAX_CACHE_AGE_MS = 10_000;
/** Pools that poll within this time of each other share one read from MongoDB. */
const MIN_READ_INTERVAL_MS = 100;

export class NextDue {
  readonly #read: () => Promise<Date | undefined>;
  readonly #monotonic: () => number;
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
    this.#monotonic = monotonic;
  }

  /** Notes that a job with this due time has been stored. */
  expect(dueAt: Date): void {
    this.#nextDueAt = Math.min(this.#nextDueAt, dueAt.getTime());
  }

  /**
   * Returns whether a job may be due at `now`. It reads from MongoDB first if the cached time is too old.
   * @throws the error of that read. The next call then reads again.
   */
  async isReached(now: Date): Promise<boolean> {
    const isReached = (): boolean => this.#nextDueAt <= now.getTime();
    const age = this.#monotonic() - this.#readAt;
    if (age >= (isReached() ? MIN_READ_INTERVAL_MS : MAX_CACHE_AGE_MS))
      this.#currentRead = this.#refresh();
    await this.#currentRead;
    return isReached();
  }

  /**
   * Reads the earliest due time from MongoDB. A time that `expect` reports during the read is kept if it is earlier,
   * because the read may miss that job.
   */
  async #refresh(): Promise<void> {
    this.#readAt = this.#monotonic();
    this.#nextDueAt = Number.POSITIVE_INFINITY;
    try {
      const dueAt = await this.#read();
      if (dueAt) this.expect(dueAt);
    } catch (error) {
      this.#nextDueAt = 0;
      throw error;
    }
  }
}
