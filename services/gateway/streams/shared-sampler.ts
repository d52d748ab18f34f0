/**
 * Reads a value at intervals, and passes each result (a sample) to all listeners. It reads only while there are
 * listeners.
 */

/**
 * After a slow read, the sampler pauses this many times as long as the read took, up to `MAX_PAUSE_MS`. It then adds
 * little load to a slow server. For example, a read of 3 s is followed by a pause of 15 s.
 */
const PAUSE_FACTOR = 5;
const MAX_PAUSE_MS = 20_000;

export class SharedSampler {
  readonly #read: () => Promise<string>;
  readonly #intervalMs: number;
  readonly #listeners = new Set<(sample: string) => void>();
  #latest: string | undefined;
  #isReading = false;
  #timer: NodeJS.Timeout | undefined;

  /**
   * Creates a sampler, which starts reading when it gets its first listener.
   * @param read must always finish and never throw. It should return a failure as a sample.
   */
  constructor(read: () => Promise<string>, intervalMs: number) {
    this.#read = read;
    this.#intervalMs = intervalMs;
  }

  /**
   * Adds a listener, which immediately gets the latest sample if there is one.
   * @returns a function that removes the listener
   */
  listen(listener: (sample: string) => void): () => void {
    this.#listeners.add(listener);
    if (this.#latest !== undefined) listener(this.#latest);
    else if (!this.#isReading) void this.#sample();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      clearTimeout(this.#timer);
      this.#latest = undefined;
    };
  }

  async #sample(): Promise<void> {
    const startedAt = performance.now();
    this.#isReading = true;
    const sample = await this.#read();
    this.#isReading = false;
    if (this.#listeners.size === 0) return;
    const pauseMs = Math.min(
      PAUSE_FACTOR * (performance.now() - startedAt),
      MAX_PAUSE_MS,
    );
    this.#timer = setTimeout(() => this.#sample(), Math.max(this.#intervalMs, pauseMs));
    this.#latest = sample;
    for (const listener of this.#listeners) listener(sample);
  }
}
