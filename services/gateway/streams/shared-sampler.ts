/** Reads something again and again: once for all listeners, and only while there are any. */

/** After a slow read the next one waits this many times as long, so that watching never keeps slow servers busy. */
const REST = 5;
const LONGEST_REST_MS = 20_000;

export class SharedSampler {
  readonly #read: () => Promise<string>;
  readonly #everyMs: number;
  readonly #listeners = new Set<(sample: string) => void>();
  #latest: string | undefined;
  #isReading = false;
  #timer: NodeJS.Timeout | undefined;

  /** @param read must end, and must not throw: a failure is a sample too */
  constructor(read: () => Promise<string>, everyMs: number) {
    this.#read = read;
    this.#everyMs = everyMs;
  }

  /** The listener gets the latest sample at once. @returns a function that removes it */
  listen(hear: (sample: string) => void): () => void {
    this.#listeners.add(hear);
    if (this.#latest !== undefined) hear(this.#latest);
    else if (!this.#isReading) void this.#sample();
    return () => {
      this.#listeners.delete(hear);
      if (this.#listeners.size > 0) return;
      clearTimeout(this.#timer);
      this.#latest = undefined;
    };
  }

  async #sample(): Promise<void> {
    const since = performance.now();
    this.#isReading = true;
    const sample = await this.#read();
    this.#isReading = false;
    if (this.#listeners.size === 0) return;
    const restMs = Math.min(REST * (performance.now() - since), LONGEST_REST_MS);
    this.#timer = setTimeout(() => this.#sample(), Math.max(this.#everyMs, restMs));
    this.#latest = sample;
    for (const hear of this.#listeners) hear(sample);
  }
}
