/**
 * When a service's next job is due, so that its pools need not ask MongoDB before. This node tells it about its own jobs;
 * those of other nodes are found by reading again.
 */

/** How long a job of another node can go unnoticed here, in milliseconds. It matters only if that node is gone or busy. */
export const TRUSTED_MS = 10_000;
/** Pools that poll within this many milliseconds share a read. */
const SHARED_MS = 100;

export class NextDue {
  readonly #read: () => Promise<Date | undefined>;
  readonly #monotonic: () => number;
  /** By the domain's clock. It may be too early, which only costs a read. */
  #at = 0;
  #readAt = Number.NEGATIVE_INFINITY;
  #reading: Promise<void> = Promise.resolve();

  /** @param read finds the earliest due time of all jobs, including running ones */
  constructor(
    read: () => Promise<Date | undefined>,
    monotonic = () => performance.now(),
  ) {
    this.#read = read;
    this.#monotonic = monotonic;
  }

  /** A job that is due then has been stored. */
  expect(at: Date): void {
    this.#at = Math.min(this.#at, at.getTime());
  }

  /** @throws the error of the read; the next poll reads again */
  async isReached(now: Date): Promise<boolean> {
    const isReached = (): boolean => this.#at <= now.getTime();
    const age = this.#monotonic() - this.#readAt;
    if (age >= (isReached() ? SHARED_MS : TRUSTED_MS)) this.#reading = this.#readAgain();
    await this.#reading;
    return isReached();
  }

  /** What is announced during the read still counts, because the read may miss it. */
  async #readAgain(): Promise<void> {
    this.#readAt = this.#monotonic();
    this.#at = Number.POSITIVE_INFINITY;
    try {
      const at = await this.#read();
      if (at) this.expect(at);
    } catch (error) {
      this.#at = 0;
      throw error;
    }
  }
}
